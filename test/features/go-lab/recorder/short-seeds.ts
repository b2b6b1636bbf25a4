/**
 * `npm run trial -- recorder:short [FOLDER…]` plays seeds of our own short test, on the stand-in lab unless folders
 * are named. It shrinks each kind of violation, and prints its counterexample. The exit code is 1 unless all seeds pass.
 *
 *   --seeds N       for each lab (1000)
 *   --planted FILE  plants the mistakes that the tests of `recorder:planted --out FILE` have passed, and counts
 *                   those that show a violation. A solution that shows a violation without a mistake is left out.
 *
 * This trial plays only random scripts. The figures about real solutions come from hand-written scripts first and
 * random ones after them, up to each solution's first violation.
 */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { findGo, recordTests } from "../../../../src/features/go-lab/index.ts";
import { requireLab } from "../../../../src/features/go-lab/lab/lab.ts";
import { scriptText } from "../../../../src/features/go-lab/request/script.ts";
import { shortTestSeed } from "../../../../src/features/go-lab/request/seed.ts";
import { generateScript } from "../../../../src/features/go-lab/short/generate-script.ts";
import {
  createRoundPlayer,
  maxRoundsPerProcess,
  type PlayedRound,
} from "../../../../src/features/go-lab/short/play-rounds.ts";
import { exampleScriptsIn } from "../../../../src/features/go-lab/short/example-scripts.ts";
import { shrinkRound } from "../../../../src/features/go-lab/short/shrink-round.ts";
import { formatRoundSteps } from "../../../../src/features/go-lab/short/round-trace.ts";
import { counterexampleLines, formatCounterexample } from "../../../../src/views/wording/index.ts";
import type { PlantedResult } from "./planted/plant.ts";
import { withBuild, withCopyOf, withMistake, type BuiltSolution } from "./planted/solution-copy.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seeds: { type: "string", default: "1000" }, planted: { type: "string" } },
});
const seeds = Number(values.seeds);
if (!Number.isInteger(seeds) || seeds < 1) throw new Error("--seeds takes a number, such as 1000");
const { path: go = "go" } = (await findGo()) ?? {};
const { signal } = new AbortController();

if (values.planted === undefined) {
  for (const folder of positionals.length > 0
    ? positionals
    : [join(import.meta.dirname, "lab/raft")]) {
    const failed = await withBuild(await requireLab(resolve(folder)), go, printFailures);
    console.log(
      `${folder}: ${failed === undefined ? "not built" : `${failed} of ${seeds} seeds failed`}`,
    );
    if (failed !== 0) process.exitCode = 1;
  }
} else await countViolations(values.planted);

function scopeOf({ program: { short } }: BuiltSolution) {
  if (short?.kind !== "built") throw new Error(`this lab has no short test: ${short?.why}`);
  return { hasCrashes: true, hasSnapshots: short.hasSnapshots };
}

async function* failuresOf(built: BuiltSolution): AsyncGenerator<PlayedRound, undefined> {
  for (let first = 0; first < seeds;) {
    const numbers = Array.from(
      { length: Math.min(maxRoundsPerProcess, seeds - first) },
      (_, at) => first + at,
    );
    const played = await createRoundPlayer(
      built,
      signal,
    )(numbers.map((number) => ({ number, script: generateScript(number, scopeOf(built)) })));
    first += played.length;
    yield* played.filter(({ trace }) => trace.end !== "passed");
  }
}

function kindOf({ violation, mismatch, trace }: PlayedRound): string {
  return violation || mismatch || trace.end;
}

async function printFailures(built: BuiltSolution): Promise<number> {
  const failures: PlayedRound[] = [];
  for await (const each of failuresOf(built)) failures.push(each);
  for (const [kind, [first, ...others]] of Map.groupBy(failures, kindOf)) {
    const told = first?.violation
      ? await shrinkRound(
          first,
          createRoundPlayer(built, signal),
          8000,
          exampleScriptsIn(scopeOf(built)),
        )
      : first;
    const trace = told && (await counterexampleOf(told, built));
    console.log(`${others.length + 1} × ${kind}: ${trace ?? "it does not come again"}`);
  }
  return failures.length;
}

async function counterexampleOf(round: PlayedRound, built: BuiltSolution): Promise<string> {
  const { number, trace } = round;
  const script = scriptText(round.script);
  const head = `${number}:${script}, ${trace.faults} faults, ${trace.requests} requests.`;
  if (round.violation === "") return `${head} ${formatRoundSteps(trace).join(" ")}`;
  const { lab, program, environment } = built;
  const { diagnoses } = await recordTests(
    { folder: lab.folder, go, environment, run: "", seed: shortTestSeed(number, script) },
    {
      virtualFor: () => Promise.resolve({ kind: "ready", program, notices: [] }),
      programFor: () => Promise.resolve(undefined),
    },
  );
  const [diagnosis] = diagnoses;
  if (diagnosis?.harm === undefined) return `${head} Its recorded run does not fail.`;
  return [head, ...counterexampleLines(formatCounterexample(diagnosis.harm, diagnosis))].join("\n");
}

/** A mistake that stalls the cluster makes each round long, so three such rounds end its seeds. */
async function outcomeOf(built: BuiltSolution): Promise<string> {
  let others = 0;
  for await (const { violation } of failuresOf(built)) {
    if (violation !== "") return "harm";
    if (++others === 3) break;
  }
  return others === 0 ? "nothing" : "no progress, or no fit";
}

async function countViolations(file: string): Promise<void> {
  const results = readFileSync(file, "utf8")
    .trim()
    .split("\n")
    .map((line): PlantedResult => JSON.parse(line));
  const passed = results.filter(({ verdicts }) =>
    Object.values(verdicts).every((each) => each === "passed"),
  );
  const counts: Record<string, number> = {};
  for (const [folder, own] of Map.groupBy(passed, (each) => each.folder)) {
    await withCopyOf(folder, async (lab) => {
      if ((await withBuild(lab, go, outcomeOf)) === "harm")
        return console.log(`${folder} is left out`);
      for (const { mistake } of own) {
        const outcome =
          (await withMistake(lab, mistake, () => withBuild(lab, go, outcomeOf))) ?? "not built";
        counts[outcome] = (counts[outcome] ?? 0) + 1;
        console.log(
          `${outcome}: ${folder}/${mistake.file}:${mistake.line} ${mistake.before} → ${mistake.after}`,
        );
      }
    });
  }
  console.table(counts);
}
