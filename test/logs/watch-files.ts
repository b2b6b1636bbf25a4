/**
 * Runs inside a copy of the source, and prints what the log language finds in the files of the nodes.
 *
 *     node watch-files.ts LIMIT [SCENARIO …]
 *
 * Plays the scenarios first. Then runs at least `atLeast` seeds, and goes on until there is an error, but
 * runs at most LIMIT seeds. Prints one line of JSON: see Seen in sabotage.ts.
 */
import { checkFiles, isAboveInformation, type ReportedProblem } from "./check-files.ts";
import { momentsOf, scenarioByHand } from "./scenarios-by-hand.ts";
import type { Files } from "./written-cluster.ts";
import { writeRun } from "./written-runs.ts";

/** One seed shows only some of the problems, so at least this many are run. */
const atLeast = 30;

const [limit = "0", ...names] = process.argv.slice(2);
/** For each error, the first seed that showed it; 0 for a scenario. */
const errors: Record<string, number> = {};
/** Only warnings at the end of a run count: in the middle, logs may differ. */
const warnings: Record<string, number> = {};
const examples: Record<string, string> = {};

for (const name of names) play(name);
let seed = 0;
while (seed < Number(limit) && (seed < atLeast || Object.keys(errors).length === 0)) {
  seed++;
  const { middles, end } = writeRun(seed);
  for (const files of middles) take(files, seed, false);
  if (end !== null) take(end, seed, true);
}
console.log(JSON.stringify({ errors, warnings, examples, seeds: seed }));

/**
 * Checks the files after every event of a scenario. A scenario is short, and all of it is meant to be
 * looked at.
 */
function play(name: string): void {
  const scenario = scenarioByHand(name);
  if (scenario === null) throw new Error(`${name} is not played by hand`);
  for (const files of momentsOf(scenario)) take(files, 0, false);
}

function take(files: Files, at: number, isEnd: boolean): void {
  for (const reported of checkFiles(files)) {
    const { severity, code } = reported.problem;
    if (severity === "error") errors[code] ??= note(reported, at);
    else if (isEnd && isAboveInformation(reported)) warnings[code] ??= note(reported, at);
  }
}

function note({ file, problem: { code, text } }: ReportedProblem, at: number): number {
  examples[code] ??= `${file}: ${text}`;
  return at;
}
