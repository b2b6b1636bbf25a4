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
} from "./facts.ts";
export { ObservedChecker, observedRules } from "./observed-checker.ts";
