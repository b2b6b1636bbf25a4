export type {
  Call,
  Fact,
  Happened,
  NodeNumber,
  PlacedLog,
  Reply,
  Request,
  SavedState,
  ServiceHappened,
  SnapshotDigest,
  TesterComplaint,
} from "./model/facts.ts";
export {
  firstCause,
  isOnlyEffect,
  isPanicOnIndex,
  repeatsIn,
  type Repeats,
} from "./first-cause.ts";
export { messageRules } from "./message-rules.ts";
export { ObservedChecker, observedRules } from "./observed-checker.ts";
export type {
  Access,
  Blockage,
  BlockedService,
  CodeLine,
  EndlessLoop,
  Hang,
  HiddenFields,
  LockLeak,
  Misfit,
  Panic,
  ProgramFault,
  RestartFlaw,
  Wait,
} from "./model/program-faults.ts";
export type { LogOf } from "./model/rule.ts";
export { isAboutSafety } from "./safety.ts";
