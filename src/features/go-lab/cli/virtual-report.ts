import { oneLine } from "../../../sources/file-text/index.ts";
import {
  hasFailureOrBrokenRule,
  seedText,
  type BuildProgress,
  type RecordedTests,
  type SeedRunResult,
  type VirtualNotice,
  type VirtualOutcome,
} from "../index.ts";
import type { RecordArguments } from "./record-arguments.ts";

/** The search that is offered after a seed has passed. */
const offeredSeeds = "1000";

/** Whether a notice is about how the tests will run. The others are about the result, and end the report. */
export function isImmediateNotice({ about }: VirtualNotice): boolean {
  return about === "realTime" || about === "otherGo";
}

export function buildProgressLine({ step, fraction }: BuildProgress): string {
  return step === "tests"
    ? "Go is building the tests"
    : `Preparing virtual time, once for this Go: ${Math.round(100 * fraction)}%`;
}

/** One of several tests that run once. */
export function seedResultLine({ seed, hasFailed, endlessLoop, isJudged }: SeedRunResult): string {
  if (endlessLoop !== null) return `stuck   ${seed.test}, seed ${seedText(seed)}\n`;
  const note = hasFailed || isJudged ? "" : " (only the tester checked it to the end)";
  return `${hasFailed ? "FAILED" : "passed"}  ${seed.test}, seed ${seedText(seed)}${note}\n`;
}

/** The end of a report in virtual time: what the result means, and the command for the next step. */
export function formatVirtualReport(
  options: Pick<RecordArguments, "folder" | "group" | "isRace" | "run">,
  recorded: RecordedTests,
  virtual: VirtualOutcome,
): string {
  const lines = [
    ...virtual.notices.filter((each) => !isImmediateNotice(each)).map(({ text }) => text),
    ...nextSteps(options, recorded, virtual),
  ];
  return lines.length === 0 ? "" : `\n${lines.map((line) => `${oneLine(line)}\n`).join("")}`;
}

function nextSteps(
  { folder, group, isRace, run }: Pick<RecordArguments, "folder" | "group" | "isRace" | "run">,
  recorded: RecordedTests,
  { seed, search }: VirtualOutcome,
): readonly string[] {
  const command = (...words: readonly string[]): string => {
    const all = [folder, ...words, ...(group === undefined ? [] : ["--group", group])];
    return `  raft-lab record ${all.map(quoteForShell).join(" ")}`;
  };
  const race = (seed?.isRace ?? isRace) ? ["--race"] : [];
  if (seed === null) {
    return search === null ? [] : ["To run them in real time:", command("--run", run, ...race)];
  }
  const again = ["To run this seed again:", command("--virtual", "--seed", seedText(seed))];
  if (hasFailureOrBrokenRule(recorded)) return again;
  if (seed.script !== undefined) return ["To search:", command("--check")];
  const test = ["--run", `^${seed.test}$`, ...race];
  return ["To search:", command(...test, "--virtual", "--until-failure", offeredSeeds)];
}

/** A word as it is typed into a shell. The shells of Windows know only double quotes. */
export function quoteForShell(word: string): string {
  if (/^[\p{L}\p{N}_./:-]+$/u.test(word)) return word;
  return process.platform === "win32" ? `"${word}"` : `'${word.replaceAll("'", `'\\''`)}'`;
}
