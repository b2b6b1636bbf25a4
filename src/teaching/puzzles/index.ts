export { Attempt } from "./attempt.ts";
export { levelOf } from "./catalogue.ts";
export { deadEndOf } from "./dead-end.ts";
export { isWonBy, readLevel, type Level } from "./level.ts";
export { isPuzzleId, puzzleIds, type PuzzleId } from "./puzzle-ids.ts";
