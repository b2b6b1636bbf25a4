export { ClientHistoryChecker, type ClientsSummary } from "./client-history-checker.ts";
export { checkHistory, type HistoryVerdict } from "./check-history.ts";
export { LoneWrites } from "./lone-writes.ts";
export type { Operation } from "./operation.ts";
export { versionedViolation, type VersionedOperation } from "./versioned.ts";
export { truncateMiddle } from "./violation.ts";
