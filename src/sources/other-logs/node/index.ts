export { readArchiveLogs } from "./archive-logs.ts";
export { mayHoldLogs, detectExportFormat } from "./exports/export-format.ts";
export { gunzipped } from "./gunzipped.ts";
export {
  minStatementsPerLog,
  readFileChunks,
  withFile,
  readErrorNotice,
  readLogFromChunks,
  smallChunkBytes,
  withBudget,
  readLabLog,
  type ShouldContinueReading,
  type PartialReadResult,
  type ReadLimits,
  type WithLineBudget,
} from "./lab-log-file.ts";
export { LineBudget, heapBytesOfEntries } from "./line-budget.ts";
export { LogDecoder } from "./log-decoder.ts";
export type { LogReadResult } from "./log-read-result.ts";
export { tarMembers } from "./tar-members.ts";
export { zipMembers, type ArchiveMember } from "./zip-members.ts";
