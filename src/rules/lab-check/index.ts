export {
  labAnswerOf,
  isLabSound,
  type LabAnswer,
  type PartAnswer,
  type TestAnswer,
  type WayCount,
} from "./answer.ts";
export { bugKeyOf, type LabBug } from "./bugs.ts";
export {
  partOf,
  runsIn,
  untriedTest,
  unwrittenFor,
  withRun,
  type CheckedFailure,
  type EndedRun,
  type LabCheck,
  type PastBug,
  type RunWay,
  type UnwrittenPart,
} from "./lab-check.ts";
export { bugsToFollow } from "./past-bugs.ts";
