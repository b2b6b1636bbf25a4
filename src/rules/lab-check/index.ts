export {
  labAnswerOf,
  areTestsSound,
  isLabSound,
  gradedCountOf,
  openTestsOf,
  passedRunsIn,
  restrictedTo,
  sumOfCounts,
  type LabAnswer,
  type PartAnswer,
  type ShortAnswer,
  type TestAnswer,
  type WayCount,
} from "./answer.ts";
export type { LabBug } from "./bugs.ts";
export { bugKeyOf, causeKeyOf, isSameFailure } from "./causes.ts";
export { failuresToReplay, openPastBugs, requiredPasses, type FixVerdict } from "./fix-verdicts.ts";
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
  withUnjudged,
  type BugExample,
  type CheckedFailure,
  type EndedRun,
  type LabCheck,
  type PastBug,
  type RunWay,
  type UnjudgedRules,
  type UnreadSeed,
  type UnwrittenPart,
} from "./lab-check.ts";
export {
  emptyShortRecord,
  isViolation,
  withCounterexample,
  withShortRun,
  type Counterexample,
  type CounterexampleReplay,
  type FailureRate,
  type ShortFit,
  type ShortRecord,
  type ShortRun,
} from "./short-record.ts";
export { shortScopeOf } from "./short-scope.ts";
