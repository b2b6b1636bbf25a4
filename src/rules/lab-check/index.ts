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
  type ShortAnswer,
  type TestAnswer,
  type WayCount,
} from "./answer.ts";
export { bugKeyOf, type LabBug } from "./bugs.ts";
export {
  emptyCheck,
  harmOfBug,
  partOf,
  runsIn,
  serviceOfBug,
  shortTest,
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
export { shortScopeOf, withShortRuns, withShortTest, type ShortRuns } from "./short-test.ts";
