export { PuzzleAttempt } from "./attempt.ts";
export { builtInLevel } from "./catalogue.ts";
export { explainDeadEnd } from "./dead-end.ts";
export { failureOfSolution, isWonBy, readLevel, type Level } from "./level.ts";
export { isPuzzleId, puzzleIds, type PuzzleId } from "./puzzle-ids.ts";
