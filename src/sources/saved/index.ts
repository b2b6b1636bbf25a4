// The lab's list, the report and the marks all read the same history: all runs in the cluster's folder.
// The code for it is in `cluster-history/`.
// No sentence may depend on what a gap in the history hides.
//
// A report or an exported page that is opened as a run is only searched as text. The web host imports only
// `codec/`, `reading/`, `writing/` and `packed/`, which need no Node.

export {
  countLineEnds,
  embeddedFiles,
  embeddedRunName,
  embeddedTaskRunName,
  embedFileAsHtml,
  embedLimits,
  hasOmittedFiles,
  htmlOfReport,
  isEmbeddedRun,
  omittedFilesMarkerHtml,
  parseEmbeddedTaskNumber,
  reportTooLargeMessage,
  type EmbeddedFile,
} from "./packed/embedded-files.ts";
export { listRunBackups } from "./node/run-backups.ts";
export { isReportAt, mayHoldRunAt, openRun } from "./node/open-run.ts";
export { embedInPage, TooLargeForPage, type PageContent } from "./node/pack.ts";
export { RunStorage } from "./node/run-storage.ts";
export { saveRun } from "./node/save-run.ts";
export { listClusterHistoryFiles, readClusterId } from "./node/cluster-history-folder.ts";
export { ClusterHistoryStorage } from "./node/cluster-history-storage.ts";
export {
  filesOfTasksWithoutRun,
  newestTaskRuns,
  runsOfLab,
  type TaskRun,
} from "./node/task-runs.ts";
export { plainPageName, writePage } from "./node/write-page.ts";
export { CannotUnpack, type CourseTexts } from "./packed/index.ts";
export { isNamedAsPage } from "./packed/open-file.ts";
export { openRunFromBytes, type OpenedRun } from "./reading/index.ts";
export {
  runMetadataOf,
  serializeWholeRun,
  withWriteProgress,
  type RunMetadata,
} from "./writing/index.ts";
export {
  openClusterHistory,
  readClusterHistory,
  type OpenedClusterHistory,
  type OpenedHistoryPart,
} from "./cluster-history/open-cluster-history.ts";
export {
  clusterHistoryLimits,
  milestonesIn,
  parseClusterId,
  parsePartFileName,
  partsToDrop,
  selectClusterHistoryFiles,
  type ClusterHistoryFile,
  type HistoryPartId,
  type StoredFile,
} from "./cluster-history/history-files.ts";
export type { TraceMetadata } from "./codec/codec.ts";
