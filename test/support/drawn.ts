const mode = process.env["RAFT_LAB_TESTS"];

/** `npm run check` sets this mode, so that it takes seconds. */
export const isQuick = mode === "quick";

/** The long run under Wine sets the mode `fewer`: it runs every test, but draws as few cases as the check. */
export const drawsFewer = isQuick || mode === "fewer";

/**
 * How many seeds or random cases a test tries: `count` in `npm test`, but only the first sixth of them in
 * `npm run check`. This is for tests that take long, and find almost every mistake with the first cases.
 */
export function drawn(count: number): number {
  return drawsFewer ? Math.ceil(count / 6) : count;
}
