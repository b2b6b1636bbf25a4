const mode = process.env["RAFT_LAB_TESTS"];

/** `npm run check` sets this mode, so that it takes seconds. */
export const isQuick = mode === "quick";

/** `npm test`, `npm run test:all` and the run under Wine set the mode `fewer`: short series, and no repetitions. */
export const runsFewerCases = isQuick || mode === "fewer";

/**
 * How many seeds or random cases a test tries: `count` in `npm run test:release` and when the file runs
 * alone, but only the first sixth of them in the other test runs. This is for tests that take
 * long, and find almost every mistake with the first cases.
 */
export function caseCount(count: number): number {
  return runsFewerCases ? Math.ceil(count / 6) : count;
}

/**
 * The options of a test that repeats another one, for example with another size, theme or origin. It runs in
 * `npm run test:release`, and when its file runs alone. The other runs count it as skipped.
 */
export function repeatedTestOptions(isRepeated = true): { readonly skip: string | false } {
  return { skip: runsFewerCases && isRepeated && "a repetition; the release runs it" };
}
