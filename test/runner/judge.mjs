import { testsInTap } from "../../tools/tap.mjs";

/**
 * @typedef {object} Counts what the report of a stage says
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {number} repeated how many tests ran a second time; see second-tries.mjs
 * @property {string | undefined} [obstacle] why no test could run on this machine
 *
 * @typedef {object} Verdict
 * @property {number} passed
 * @property {number} failed
 * @property {string} [note]
 *
 * @typedef {Verdict & { name: string, began: number, seconds: number }} Outcome `began` is in seconds
 *   since the start of the whole run
 */

/**
 * Judges a stage by its report and by its exit code. A stage in which no test ran has failed.
 *
 * @param {Counts} counts
 * @param {number | string} code the exit code, or the reason why there is none
 * @param {boolean} isCi
 * @returns {Verdict}
 */
export function judged({ passed, failed, skipped, repeated, obstacle }, code, isCi) {
  if (obstacle !== undefined) return unableToRun(obstacle, isCi);
  if (failed === 0 && passed === 0) return { passed, failed: 1, note: "no test ran" };
  if (failed === 0 && code !== 0) {
    return { passed, failed: 1, note: `all passed, yet it ended with ${code}` };
  }
  const notes = [
    ...(skipped > 0 ? [`${skipped} skipped`] : []),
    ...(repeated > 0 ? [`${repeated} ran a second time`] : []),
  ];
  return { passed, failed, ...(notes.length === 0 ? {} : { note: notes.join(", ") }) };
}

/**
 * Judges a stage that this machine cannot run. In CI it fails, because nobody reads a summary that is green.
 *
 * @param {string} obstacle
 * @param {boolean} isCi
 * @returns {Verdict}
 */
export function unableToRun(obstacle, isCi) {
  return { passed: 0, failed: isCi ? 1 : 0, note: `not run: ${obstacle}` };
}

/**
 * Counts the tests in a report. It is TAP, or JSON with a list of tests for each of the counts.
 *
 * @param {string} report
 * @returns {Counts}
 */
export function countsIn(report) {
  if (report.startsWith("{")) {
    const { passed, failed, skipped, repeated = [], obstacle } = JSON.parse(report);
    return {
      passed: passed.length,
      failed: failed.length,
      skipped: skipped.length,
      repeated: repeated.length,
      obstacle,
    };
  }
  // The counts of the run stand at the end. A test may have printed such a line before.
  const count = (/** @type {string} */ what) =>
    Number([...report.matchAll(new RegExp(`^# ${what} (\\d+)$`, "gm"))].at(-1)?.[1] ?? 0);
  const failed = count("fail") + count("cancelled");
  return { passed: count("pass"), failed, skipped: count("skipped"), repeated: 0 };
}

/**
 * The failed tests of a report, each with its error. A long run prints them again at its end, because a
 * reader may get only the end of the output.
 *
 * @param {string} report TAP or JSON
 * @returns {readonly string[]}
 */
export function failuresIn(report) {
  if (!report.startsWith("{")) {
    return testsInTap(report).flatMap(({ ending, text }) => (ending === "failed" ? text : []));
  }
  /** @type {{ failed: readonly (string | { title: string, stack: string })[] }} */
  const { failed } = JSON.parse(report);
  return failed.map((each) => (typeof each === "string" ? each : `${each.title}\n${each.stack}`));
}

/**
 * A line for each stage, in the order in which they began. The last line is `N passed, N failed`.
 *
 * @param {readonly Outcome[]} outcomes
 * @param {number} seconds of the whole run
 */
export function summaryOf(outcomes, seconds) {
  const row = (/** @type {readonly (string | number)[]} */ [name, ...cells]) =>
    String(name).padEnd(20) + cells.map((cell) => String(cell).padStart(8)).join("");
  const passed = outcomes.reduce((sum, outcome) => sum + outcome.passed, 0);
  const failed = outcomes.reduce((sum, outcome) => sum + outcome.failed, 0);
  return [
    row(["stage", "passed", "failed", "began", "took"]),
    ...outcomes
      .toSorted((a, b) => a.began - b.began)
      .map((each) => {
        const line = row([
          each.name,
          each.passed,
          each.failed,
          clock(each.began),
          clock(each.seconds),
        ]);
        return each.note === undefined ? line : `${line}  ${each.note}`;
      }),
    row(["all", "", "", "", clock(seconds)]),
    `${passed} passed, ${failed} failed`,
  ].join("\n");
}

/**
 * Writes a time as minutes and seconds: `12:05`.
 *
 * @param {number} seconds
 */
function clock(seconds) {
  const whole = Math.round(seconds);
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, "0")}`;
}
