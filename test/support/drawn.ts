const mode = process.env["RAFT_LAB_TESTS"];

/** `npm run check` sets this mode, so that it takes seconds. */
export const isQuick = mode === "quick";

/** `npm test`, `npm run test:all` and the long run under Wine set the mode `fewer`: every test runs, with a short series. */
export const drawsFewer = isQuick || mode === "fewer";

/**
 * How many seeds or random cases a test tries: `count` in `npm run test:release` and when the file runs
 * alone, but only the first sixth of them in the other test runs. This is for tests that take
 * long, and find almost every mistake with the first cases.
 */
export function drawn(count: number): number {
  return drawsFewer ? Math.ceil(count / 6) : count;
}
