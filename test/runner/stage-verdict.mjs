import { isTapComplete, testsInTap } from "../../tools/testing/tap.mjs";

/**
 * @typedef {{ title: string, millis: number }} TestTime
 *
 * @typedef {object} Report what the report of a stage says
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {readonly string[]} failures each failed test with its error
 * @property {readonly TestTime[]} times
 * @property {boolean} isComplete false if a process has ended before its last test
 * @property {string | undefined} [obstacle] why no test could run on this machine
 *
 * @typedef {object} Verdict
 * @property {number} passed
 * @property {number} failed
 * @property {string} [note]
 * @property {string} [obstacle] what this machine lacks, and what to do about it
 * @property {boolean} [isSkipped] the developer has asked to leave the stage out
 * @property {readonly string[]} [failures]
 * @property {readonly string[]} [retries] the reason for each second try
 * @property {readonly TestTime[]} [slowest]
 */

/**
 * Gives a stage its verdict by its report and by its exit code. A stage in which no test ran has failed.
 *
 * @param {Report} report
 * @param {number | string} code the exit code, or the reason why there is none
 * @returns {Verdict}
 */
export function stageVerdict({ passed, failed, skipped, isComplete, obstacle }, code) {
  if (obstacle !== undefined) return { passed: 0, failed: 1, note: "not run", obstacle };
  if (failed === 0 && passed === 0) return { passed, failed: 1, note: "no test ran" };
  if (failed === 0 && code !== 0) {
    return { passed, failed: 1, note: `all passed, yet it ended with ${code}` };
  }
  if (failed === 0 && !isComplete) return { passed, failed: 1, note: "a process ended early" };
  return { passed, failed, ...(skipped > 0 && { note: `${skipped} skipped` }) };
}

/**
 * @param {string} text TAP, or JSON with a list of tests for each of the counts
 * @returns {Report}
 */
export function parseReport(text) {
  return text.startsWith("{") ? parseJson(text) : parseTap(text);
}

/**
 * @param {readonly Report[]} reports of the processes of one stage
 * @returns {Report}
 */
export function mergeReports(reports) {
  return reports.reduce((a, b) => ({
    passed: a.passed + b.passed,
    failed: a.failed + b.failed,
    skipped: a.skipped + b.skipped,
    failures: [...a.failures, ...b.failures],
    times: [...a.times, ...b.times],
    isComplete: a.isComplete && b.isComplete,
    obstacle: a.obstacle ?? b.obstacle,
  }));
}

/** @param {string} tap */
function parseTap(tap) {
  // The counts of the run stand at the end. A test may have printed such a line before.
  const count = (/** @type {string} */ what) =>
    Number([...tap.matchAll(new RegExp(`^# ${what} (\\d+)$`, "gm"))].at(-1)?.[1] ?? 0);
  const tests = testsInTap(tap).filter(({ ending }) => ending !== "skipped");
  return {
    passed: count("pass"),
    failed: count("fail") + count("cancelled"),
    skipped: count("skipped"),
    failures: tests.flatMap(({ ending, text }) => (ending === "failed" ? text : [])),
    times: tests.map(({ name, text }) => ({
      title: name,
      millis: Number(/duration_ms: (\d+)/.exec(text)?.[1] ?? 0),
    })),
    isComplete: isTapComplete(tap),
  };
}

/** @param {string} json */
function parseJson(json) {
  /**
   * @type {{
   *   passed: readonly (string | TestTime)[],
   *   failed: readonly (string | { title: string, stack: string })[],
   *   skipped: readonly unknown[],
   *   obstacle?: string,
   * }}
   */
  const { passed, failed, skipped, obstacle } = JSON.parse(json);
  return {
    passed: passed.length,
    failed: failed.length,
    skipped: skipped.length,
    failures: failed.map((each) =>
      typeof each === "string" ? each : `${each.title}\n${each.stack}`,
    ),
    times: passed.filter((each) => typeof each !== "string"),
    isComplete: true,
    obstacle,
  };
}
