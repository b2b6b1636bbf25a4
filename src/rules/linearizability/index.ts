export { ClientHistoryChecker, type ClientsSummary } from "./client-history-checker.ts";
export { checkHistory, type HistoryVerdict } from "./check-history.ts";
export { UnreplicatedWriteDetector } from "./unreplicated-write-detector.ts";
export type { Operation } from "./operation.ts";
export { findVersionedViolation, type VersionedOperation } from "./versioned.ts";
export { truncateMiddle } from "./violation.ts";
