export {
  labAnswerOf,
  areTestsSound,
  isLabSound,
  gradedCountOf,
  openTestsOf,
  passedRunsIn,
  sumOfCounts,
  type LabAnswer,
  type PartAnswer,
  type TestAnswer,
  type WayCount,
} from "./answer.ts";
export { bugKeyOf, type LabBug } from "./bugs.ts";
export {
  emptyCheck,
  partOf,
  runsIn,
  serviceOfBug,
  undecidedTests,
  unwrittenFor,
  withNotes,
  withoutCause,
  withRun,
  type CheckedFailure,
  type EndedRun,
  type LabCheck,
  type PastBug,
  type RunWay,
  type UnjudgedRules,
  type UnreadSeed,
  type UnwrittenPart,
} from "./lab-check.ts";
export { bugsToFollow } from "./past-bugs.ts";
