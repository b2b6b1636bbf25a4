/**
 * `npm run trial -- logs:sabotage [--only WORDS] [--json FILE]`: plants each bug in a copy of the source, writes
 * the files of the nodes in its simulated runs, and prints what the log language finds in them.
 *
 * The exit code is 1 if the log language misses a bug and `undetectable-bugs.ts` does not explain why, or if it finds
 * something in runs without a bug.
 */
import { writeFile } from "node:fs/promises";
import { figuresLine } from "../../tools/fuzz/figures.ts";
import type { Bug } from "../sabotage/bug.ts";
import { scenarioByHand } from "./scenarios-by-hand.ts";
import { SourceCopy } from "../sabotage/source-copy.ts";
import { inParallel, readArguments } from "../sabotage/run-bugs.ts";
import { undetectableBugs } from "./undetectable-bugs.ts";

/** The findings in the files of one bug. The numbers are the first seeds that showed them. */
interface Seen {
  readonly errors: Readonly<Record<string, number>>;
  readonly warnings: Readonly<Record<string, number>>;
  readonly examples: Readonly<Record<string, string>>;
  readonly seeds: number;
}

/** The result of one copy. */
interface Outcome {
  readonly seen: Seen | undefined;
  /** The reason if `seen` is missing; otherwise empty. */
  readonly note: string;
  readonly seconds: string;
}

interface Row extends Outcome {
  readonly bug: Bug;
}

const seedLimit = 200;
/** The number of seeds for a bug that `undetectable-bugs.ts` explains. */
const unseenLimit = 40;
const controlSeeds = 60;

const { chosen, json } = readArguments("trial -- logs:sabotage");
const started = performance.now();
const control = await inCopy(undefined);
const rows = await inParallel(chosen, async (bug): Promise<Row> => {
  const outcome = await inCopy(bug);
  const { seen, seconds } = outcome;
  console.error(`${isShown(seen) ? "seen  " : "unseen"} ${seconds.padStart(5)} s  ${bug.name}`);
  return { bug, ...outcome };
});

console.log(rows.map(rowText).join("\n"));
const shown = rows.filter(({ seen }) => isShown(seen));
const unexplained = rows.filter((row) => !isShown(row.seen) && !(row.bug.name in undetectableBugs));
const isClean = control.seen !== undefined && !isShown(control.seen);
const figures = {
  bugs: rows.length,
  seen: shown.length,
  byError: shown.filter(({ seen }) => Object.keys(seen?.errors ?? {}).length > 0).length,
  explained: rows.length - shown.length - unexplained.length,
  unexplained: unexplained.length,
  control: isClean ? "clean" : "failed",
  seconds: ((performance.now() - started) / 1000).toFixed(1),
};
if (!isClean) console.log(`without a bug: ${control.note} ${JSON.stringify(control.seen)}`);
if (json !== undefined) {
  const table = rows.map(({ bug, ...row }) => {
    return { bug: bug.name, id: bug.id, ...row, reason: undetectableBugs[bug.name] ?? "" };
  });
  await writeFile(json, `${JSON.stringify({ ...figures, bugs: table }, undefined, 2)}\n`);
}
console.log(figuresLine(figures));
process.exitCode = unexplained.length === 0 && isClean ? 0 : 1;

async function inCopy(bug: Bug | undefined): Promise<Outcome> {
  const begin = performance.now();
  const secondsNow = (): string => ((performance.now() - begin) / 1000).toFixed(1);
  const copy = await SourceCopy.make();
  try {
    if (bug !== undefined) await copy.plant(bug);
    const scenarios = (bug?.caughtBy ?? []).flatMap((catcher) =>
      catcher.kind === "file" && scenarioByHand(catcher.name) !== null ? [catcher.name] : [],
    );
    const limit = bug === undefined ? controlSeeds : limitFor(bug);
    const printed = await copy.run("test/logs/watch-files.ts", `${limit}`, ...scenarios);
    const seen: unknown = JSON.parse(printed);
    if (!isSeen(seen)) throw new Error(`not what was asked for: ${printed.slice(0, 300)}`);
    return { seen, note: "", seconds: secondsNow() };
  } catch (error) {
    const note = error instanceof Error ? error.message : String(error);
    return { seen: undefined, note, seconds: secondsNow() };
  } finally {
    await copy.remove();
  }
}

function limitFor({ name }: Bug): number {
  return name in undetectableBugs ? unseenLimit : seedLimit;
}

function isShown(seen: Seen | undefined): boolean {
  return Object.keys({ ...seen?.errors, ...seen?.warnings }).length > 0;
}

function rowText({ bug, seen, note }: Row): string {
  const head = `${bug.id.padEnd(4)} ${bug.name}`;
  if (seen === undefined) return `UNSEEN  ${head}\n          ${note}`;
  if (!isShown(seen)) {
    const reason = undetectableBugs[bug.name];
    return `${reason === undefined ? "UNSEEN" : "unseen"}  ${head}\n          ${reason ?? `in ${seen.seeds} seeds, and nobody says why`}`;
  }
  const codes = [
    ...Object.entries(seen.errors),
    ...Object.entries(seen.warnings).map(([code, seed]) => [`${code} (warning at the end)`, seed]),
  ];
  const reported = codes.map(
    ([code, seed]) => `${code} ${seed === 0 ? "in its scenario" : `by seed ${seed}`}`,
  );
  return `seen    ${head}\n          ${reported.join(", ")}`;
}

function isSeen(value: unknown): value is Seen {
  if (typeof value !== "object" || value === null) return false;
  if (!("errors" in value && "warnings" in value && "examples" in value && "seeds" in value)) {
    return false;
  }
  const { errors, warnings, examples, seeds } = value;
  return [errors, warnings, examples].every(isRecord) && typeof seeds === "number";
}

function isRecord(value: unknown): boolean {
  return typeof value === "object" && value !== null;
}
