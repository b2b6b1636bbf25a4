export type {
  Call,
  ClusterFact,
  IndexedLog,
  NodeNumber,
  PersistedState,
  ReadVariables,
  Reply,
  Request,
  ServiceFact,
  SnapshotDigest,
  TesterComplaint,
  UntimedFact,
} from "./model/facts.ts";
export type {
  AssumptionName,
  ClusterAssumption,
  Coverage,
  EvidenceGap,
  Exercised,
  FactSubject,
  TranslationFact,
  UnreadMessage,
} from "./model/assumptions.ts";
export { joinCoverage, noCoverage } from "./coverage.ts";
export {
  formatCauseParts,
  rewordedFinding,
  withoutExcludedCauses,
  withParts,
  withRemark,
} from "./finding-parts.ts";
export {
  endingFault,
  firstCause,
  isOnlyEffect,
  isPanic,
  isPanicOnIndex,
  leadsToPanic,
  repeatsIn,
} from "./first-cause.ts";
export { Highest } from "./model/highest.ts";
export { messageDetectors } from "./message-detectors.ts";
export { ObservedChecker, observedDetectors } from "./observed-checker.ts";
export type {
  Blockage,
  BlockedService,
  CallWait,
  EndlessLoop,
  Hang,
  HiddenFields,
  LockLeak,
  Panic,
  ProgramFault,
  ProgramLine,
  RacingAccess,
  RestartFlaw,
  RpcTypeMismatch,
  Wait,
} from "./model/program-faults.ts";
export type { LogOf } from "./model/observed-cluster.ts";
export { harshFaults, isAboutSafety } from "./safety.ts";
export { selectFailureCauses } from "./failure-causes.ts";
export { isSameCommand } from "./model/log-mistakes.ts";
export { selectViolationCauses } from "./violation-causes.ts";
export { isHeartbeatExcess } from "./progress/traffic.ts";
