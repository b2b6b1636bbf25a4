export { conflictOriginalOf } from "./conflict-copies.ts";
export { countWhile } from "./count-while.ts";
export { withLfEnds, withoutCr } from "./line-ends.ts";
export { Pace, paced } from "./pace.ts";
export { addToGroup, getOrInsert, grouped } from "./maps.ts";
export { sleep } from "./sleep.ts";
export { firstSentence } from "./first-sentence.ts";
