export type {
  Call,
  ClusterFact,
  IndexedLog,
  NodeNumber,
  ObservedVariables,
  PersistedState,
  Reply,
  Request,
  ShownRequest,
  ServiceFact,
  SnapshotDigest,
  TesterComplaint,
  UntimedFact,
} from "./model/facts.ts";
export type {
  ActivityCounts,
  AssumptionName,
  ClusterAssumption,
  Coverage,
  EvidenceGap,
  FactSubject,
  TranslationFact,
  UnreadMessage,
} from "./model/assumptions.ts";
export { joinCoverage, noCoverage } from "./coverage.ts";
export {
  formatCauseParts,
  mapFindingText,
  withoutExcludedCauses,
  withDetails,
  withParts,
  withRemark,
} from "./finding-parts.ts";
export {
  findFatalFault,
  firstCause,
  groupRepeatedFindings,
  isAboutIdleEntry,
  isOnlySymptom,
  isPanic,
  isPanicOnIndex,
  leadsToPanic,
} from "./first-cause.ts";
export { mayCarryEntries } from "./model/calls.ts";
export { MaxByKey } from "./model/max-by-key.ts";
export { messageDetectors } from "./message-detectors.ts";
export { ObservedChecker, observedDetectors } from "./observed-checker.ts";
export type {
  BlockedService,
  EndlessLoop,
  GoroutineWait,
  Hang,
  HangCause,
  LockLeak,
  Panic,
  ProgramFault,
  ProgramLine,
  RacingAccess,
  RestartFlaw,
  RpcTypeMismatch,
  RpcWaitFault,
  UnexportedFields,
} from "./model/program-faults.ts";
export type { NodeLogLookup } from "./model/observed-cluster.ts";
export { harshFaultsUncheckedReason, isAboutSafety } from "./safety.ts";
export { selectFailureCauses } from "./failure-causes.ts";
export { isSameCommand } from "./model/log-mistakes.ts";
export { selectViolationCauses } from "./violation-causes.ts";
export { isHeartbeatExcess } from "./progress/traffic.ts";
