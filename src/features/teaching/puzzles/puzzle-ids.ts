/**
 * Our puzzles, from the easiest to the hardest. Each is the file scenarios/puzzles/ID.raft. `lab.jsonc` and
 * files with answers store these ids.
 */
export const puzzleIds = [
  "second-vote",
  "two-leaders",
  "forgotten-vote",
  "hasty-leader",
  "seat-sold-twice",
  "empty-handed-leader",
  "old-leader",
  "wrong-history",
  "late-request",
  "stale-read",
  "majority-is-not-enough",
  "figure-8",
] as const;

export type PuzzleId = (typeof puzzleIds)[number];

export function isPuzzleId(text: string): text is PuzzleId {
  return puzzleIds.some((id) => id === text);
}
