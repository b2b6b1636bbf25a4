export { ClientJudge, type ClientsSummary } from "./client-judge.ts";
export { judgeHistory, type HistoryVerdict } from "./judge-history.ts";
export { LoneWrites } from "./lone-writes.ts";
export type { Operation } from "./operation.ts";
export { versionedViolation, type VersionedOperation } from "./versioned.ts";
export { shortText } from "./violation.ts";
