export {
  areTestsPassing,
  countPassedRuns,
  gradedRunCounts,
  isLabPassing,
  labResultOf,
  restrictCheckToTests,
  sumOfCounts,
  testsWithoutResult,
  type LabCheckResult,
  type LabPartResult,
  type LabTestResult,
  type RunCounts,
  type ShortTestResult,
} from "./lab-check-result.ts";
export type { LabBug } from "./bugs.ts";
export type { FoundItem, ResultItem } from "./result-items.ts";
export { bugKeyOf, causeKeyOf, isSameCause, isSameFailure, mistakeKeyOf } from "./causes.ts";
export {
  failuresToReplay,
  requiredPasses,
  unresolvedPastBugs,
  type FixVerdict,
} from "./fix-verdicts.ts";
export {
  causeOfBug,
  countFailedRuns,
  diagnosisWithoutCause,
  emptyCheck,
  findBlockingUnwrittenPart,
  labPartOfTest,
  serviceDiagnosisOfBug,
  shortTestName,
  undecidedTests,
  violationOfBug,
  withNotes,
  withRun,
  withUncheckedRules,
  type BugExample,
  type CheckedFailure,
  type EndedRun,
  type LabCheck,
  type RunMode,
  type UncheckedRules,
  type UndiagnosedSeed,
  type UnwrittenPart,
  type WaitingTests,
} from "./lab-check.ts";
export {
  emptyShortTestRecord,
  isViolation,
  withCounterexample,
  withShortTestRun,
  type Counterexample,
  type CounterexampleReplay,
  type FailureRate,
  type ShortTestCompatibility,
  type ShortTestRecord,
  type ShortTestRun,
} from "./short-test-record.ts";
export { shortTestScopeOf } from "./short-test-scope.ts";
