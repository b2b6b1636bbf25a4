/** Prints one summary for the last `npm test` and `npm run test:all`. The exit code is 1 if a stage failed. */
import { existsSync, readFileSync } from "node:fs";
import { mergeRuns, summaryOf, timesFile } from "./summary.mjs";

const whole = mergeRuns(stored("test"), stored("all"));
console.log(`\n${summaryOf(whole, [])}`);
if (whole.outcomes.some(({ failed }) => failed > 0)) process.exitCode = 1;

/**
 * @param {string} set
 * @returns {import("./summary.mjs").WholeRun}
 */
function stored(set) {
  if (existsSync(timesFile(set))) return JSON.parse(readFileSync(timesFile(set), "utf8"));
  const note = "did not come to an end";
  const name = `the set ${set}`;
  return { outcomes: [{ name, passed: 0, failed: 1, note, began: 0, seconds: 0 }], seconds: 0 };
}
