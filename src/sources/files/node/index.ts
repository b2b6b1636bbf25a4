/**
 * The command line uses these functions, too, so it finds and reads the files of labs like the language
 * server.
 */
export {
  isOfLab,
  isOtherLog,
  labFilesIn,
  maxLabFileBytes,
  maxLabFiles,
  otherLogsIn,
  readLabFile,
  type LabFile,
} from "./lab-files.ts";
export {
  findInArchives,
  findInFolder,
  findInFolders,
  findNamed,
  folderWithFiles,
  logsOfNodeFolders,
  standardInput,
  startOf,
  type FoundFiles,
  type SkippedFile,
} from "./find-files.ts";
export { readAtOneMoment } from "./at-one-moment.ts";
export { FileVersions, type FileVersion } from "./file-versions.ts";
export { zipMembers, type ArchiveMember } from "./zip-members.ts";
export { LineBudget } from "./line-budget.ts";
export { detectExportFormat, mayHoldLogs } from "./exports/export-format.ts";
export { gunzipped } from "./gunzipped.ts";
export { logsToPlay, maxBytesToPlay } from "./logs-to-play.ts";
export { printsBelow } from "./go-files.ts";
export {
  findLines,
  isWithin,
  linesAt,
  linesFileName,
  readLineForms,
  type FoundLines,
  type LinesProblem,
  linesProblemCode,
} from "./lines-file.ts";
export { taughtLines } from "./taught-lines.ts";
export { suggestLines, type SuggestedLine } from "./suggest-lines.ts";
export { logsToLearnFrom, sampledLogs } from "./sampled-logs.ts";
export { addLines, newLinesFile } from "./write-lines.ts";
export {
  damageOf,
  minStatementsPerLog,
  readFileChunks,
  readLabLog,
  readLogFromChunks,
  smallChunkBytes,
  withFile,
  type ReadSoFar,
} from "./lab-log-file.ts";
export { fileNoticeText, isLimitExceededNotice, noticeCodes, type FileNotice } from "./notice.ts";
export { formatPaperSection, messageOf, oneLine } from "./texts.ts";
export { inSlices, Slices } from "./slices.ts";
export { printOfLine } from "./print-of-line.ts";
export { updateWalEnds } from "./wal-end.ts";
export { inputDoubtsIn, isHarmlessNotice, withInputDoubts } from "./input-doubts.ts";
