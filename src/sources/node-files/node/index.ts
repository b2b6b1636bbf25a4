/**
 * The command line uses these functions, too, so it finds and reads the files of labs like the language
 * server.
 */
export {
  isLabFileName,
  labFilesIn,
  listOtherProgramLogs,
  maxLabFileBytes,
  maxLabFiles,
  mayBeOtherProgramLog,
  readFileStart,
  readLabFile,
  type LabFileReadResult,
} from "./lab-files.ts";
export { findInArchives } from "./find-in-archives.ts";
export { findInFolder, findInFolders, folderWithFiles, logsOfNodeFolders } from "./find-files.ts";
export { readNamedFiles, standardInput } from "./named-files.ts";
export type { FoundFiles, SkippedFile, UncomparedFile } from "./found-files.ts";
export {
  entryLogsIn,
  entryLogsOfNodeFolders,
  entryLogTest,
  hasOwnCluster,
} from "./node-folder-search.ts";
export {
  classifyUnreadFiles,
  findUnreadLogs,
  type CheckedPaths,
  type UnreadLogs,
} from "./unread-logs.ts";
export { examineFile } from "./examine-file.ts";
export { readFilesConsistently } from "./consistent-read.ts";
export { FileVersions, timeResolutionMillis, type FileVersion } from "./file-versions.ts";
export { zipMembers, type ArchiveMember } from "./zip-members.ts";
export { tarMembers } from "./tar-members.ts";
export { LineBudget } from "./line-budget.ts";
export { detectExportFormat, mayHoldLogs } from "./exports/export-format.ts";
export { gunzipped } from "./gunzipped.ts";
export {
  findLinesFile,
  isWithin,
  linesFileName,
  linesProblemCode,
  readLineForms,
  readLinesFile,
  type FoundLinesFile,
  type LinesFileProblem,
} from "./lines-file.ts";
export { findProjectLinesFile } from "./project-lines-file.ts";
export {
  minStatementsPerLog,
  readErrorNotice,
  readFileChunks,
  readLabLog,
  readLogFromChunks,
  smallChunkBytes,
  withFile,
  type PartialReadResult,
  type ShouldContinueReading,
} from "./lab-log-file.ts";
export { fileNoticeText, isLimitExceededNotice, noticeCodes, type FileNotice } from "./notice.ts";
export { formatPaperSection, formatProblemMessage, oneLine } from "./message-text.ts";
export { inputDoubtsIn, isHarmlessNotice, withInputDoubts } from "./input-doubts.ts";
export { LogDecoder } from "./log-decoder.ts";
