import { join } from "node:path";
import { root } from "../../tools/setup/npm.mjs";

/**
 * @typedef {import("./stage-verdict.mjs").Verdict & { name: string, began: number, seconds: number }} Outcome
 *   `began` is in seconds since the start of the whole run
 *
 * @typedef {object} WholeRun
 * @property {readonly Outcome[]} outcomes
 * @property {number} seconds
 */

export const reportsFolder = join(root, "out", "results");

const maxTestsShown = 10;

/**
 * The failed tests, because a reader may get only the end of the output. Then the slowest tests, a line for each
 * stage in the order in which they began, the second tries, what to install, and the remarks. The last line is
 * `N passed, N failed`, with `N skipped` if the developer has left stages out.
 *
 * @param {WholeRun} run
 * @param {readonly string[]} remarks
 */
export function summaryOf({ outcomes, seconds }, remarks) {
  const passed = outcomes.reduce((sum, outcome) => sum + outcome.passed, 0);
  const failed = outcomes.reduce((sum, outcome) => sum + outcome.failed, 0);
  const skipped = outcomes.filter(({ isSkipped }) => isSkipped).length;
  const retryLines = outcomes.flatMap(({ name, retries = [] }) =>
    retries.map((reason) => `  ${name}: ${reason}`),
  );
  return [
    ...failureLines(outcomes),
    ...slowestLines(outcomes),
    row(["stage", "passed", "failed", "began", "took"]),
    ...outcomes.toSorted((a, b) => a.began - b.began).map(rowOf),
    row(["all", "", "", "", clock(seconds)]),
    `Second tries: ${retryLines.length}`,
    ...retryLines,
    ...new Set(outcomes.flatMap(({ obstacle }) => obstacle ?? [])),
    ...remarks,
    `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`,
  ].join("\n");
}

/**
 * Makes one run of two that followed each other. A stage that has passed in both counts once.
 *
 * @param {WholeRun} first
 * @param {WholeRun} second
 * @returns {WholeRun}
 */
export function mergeRuns(first, second) {
  const later = second.outcomes.map((outcome) => {
    const isRepeated = first.outcomes.some(({ name }) => name === outcome.name);
    const counts = isRepeated ? { passed: 0, note: outcome.note ?? "counted above" } : {};
    return { ...outcome, ...counts, began: first.seconds + outcome.began };
  });
  return { outcomes: [...first.outcomes, ...later], seconds: first.seconds + second.seconds };
}

/**
 * The file that keeps the `WholeRun` of a set of stages.
 *
 * @param {string} set
 */
export function timesFile(set) {
  return join(reportsFolder, `stages-${set}.json`);
}

/** @param {readonly import("./stage-verdict.mjs").TestTime[]} times */
export function slowestOf(times) {
  return times.toSorted((a, b) => b.millis - a.millis).slice(0, maxTestsShown);
}

/** @param {readonly Outcome[]} outcomes */
function failureLines(outcomes) {
  return outcomes
    .flatMap(({ name, failures = [] }) => failures.map((text) => `── failed in ${name}\n${text}\n`))
    .slice(0, maxTestsShown);
}

/** @param {readonly Outcome[]} outcomes */
function slowestLines(outcomes) {
  const times = outcomes.flatMap(({ name, slowest = [] }) =>
    slowest.map(({ title, millis }) => ({ title: `${name}: ${title}`, millis })),
  );
  const lines = slowestOf(times).map(
    ({ title, millis }) => `${(millis / 1000).toFixed(1).padStart(7)} s  ${title}`,
  );
  return lines.length === 0 ? [] : ["The slowest tests:", ...lines, ""];
}

/** @param {Outcome} outcome */
function rowOf({ name, passed, failed, began, seconds, note }) {
  const line = row([name, passed, failed, clock(began), clock(seconds)]);
  return note === undefined ? line : `${line}  ${note}`;
}

/** @param {readonly (string | number)[]} cells */
function row([name, ...cells]) {
  return String(name).padEnd(22) + cells.map((cell) => String(cell).padStart(8)).join("");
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
