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
export { inputDoubtsIn, isHarmlessNotice, withInputDoubts } from "./input-doubts.ts";
