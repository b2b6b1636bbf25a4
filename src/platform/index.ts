export { conflictOriginalOf } from "./conflict-copies.ts";
export { countWhile } from "./count-while.ts";
export { withLfEnds, withoutCr } from "./line-ends.ts";
export { runInTimeSlices, TimeSlicer } from "./time-slicer.ts";
export { addToGroup, getOrInsert } from "./maps.ts";
export { sleep } from "./sleep.ts";
export { firstSentence } from "./first-sentence.ts";
export { encodingOf, notUtf8, strictTextOfBytes, textOfBytes } from "./text-of-bytes.ts";
