import { testsInTap } from "../../tools/tap.mjs";

/**
 * @typedef {object} Counts what the report of a stage says
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {number} repeated how many tests ran a second time; see retried-tests.mjs
 * @property {string | undefined} [obstacle] why no test could run on this machine
 *
 * @typedef {object} Verdict
 * @property {number} passed
 * @property {number} failed
 * @property {string} [note]
 * @property {string} [obstacle] what this machine lacks, and what to do about it
 * @property {boolean} [isSkipped] the developer has asked to leave the stage out
 */

/**
 * Gives a stage its verdict by its report and by its exit code. A stage in which no test ran has failed.
 *
 * @param {Counts} counts
 * @param {number | string} code the exit code, or the reason why there is none
 * @returns {Verdict}
 */
export function stageVerdict({ passed, failed, skipped, repeated, obstacle }, code) {
  if (obstacle !== undefined) return { passed: 0, failed: 1, note: "not run", obstacle };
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
 * Counts the tests in a report. It is TAP, or JSON with a list of tests for each of the counts.
 *
 * @param {string} report
 * @returns {Counts}
 */
export function parseTestCounts(report) {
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
export function parseTestFailures(report) {
  if (!report.startsWith("{")) {
    return testsInTap(report).flatMap(({ ending, text }) => (ending === "failed" ? text : []));
  }
  /** @type {{ failed: readonly (string | { title: string, stack: string })[] }} */
  const { failed } = JSON.parse(report);
  return failed.map((each) => (typeof each === "string" ? each : `${each.title}\n${each.stack}`));
}
