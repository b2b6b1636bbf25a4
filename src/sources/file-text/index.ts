export type {
  Fold,
  Hover,
  HoverPart,
  OutlineItem,
  SemanticToken,
  SemanticTokenKind,
} from "./editor-results.ts";
export {
  addressFromFileStem,
  entryFormAdvice,
  exampleFileNames,
  fileKindOfName,
  isLogInNameOnly,
  isNamedAfterAddress,
  nodeOfFileName,
  taskNumberOfOutputFile,
  type FileKind,
} from "./file-kind.ts";
export {
  identifyFile,
  isLogByText,
  looksLikeStoredEntries,
  maxSampleLength,
  mayBeProgramOutput,
} from "./identify-file.ts";
export { findNodeInPath, maxNodeFolderDepth, nodeInName } from "./node-in-path.ts";
export { ProblemCollector, type ProblemDetails, type ProblemKind } from "./problem-collector.ts";
export {
  firstColumn,
  lineBoundsOf,
  noLines,
  readLines,
  withLineFeeds,
  withPlainSpaces,
  type ParsedLines,
} from "./lines.ts";
export {
  beginsAsLog,
  expectsLogIn,
  isArchive,
  isDotLog,
  isNamedAsLog,
  isOwnBackup,
  maxBytesWithoutLogName,
  mayBeEntryLog,
  mayBeLog,
  parseRotatedLogName,
} from "./log-names.ts";
export {
  conflictCopiesAmong,
  findDuplicateCopies,
  isHidden,
  isIgnoredName,
  isSameOriginal,
  originalName,
} from "./original-name.ts";
export {
  readOutputLine,
  type ColumnSpan,
  type OutputLineContent,
  type ParsedOutputLine,
} from "./output-line.ts";
export {
  byStart,
  rangeInLine,
  type Position,
  type TextLocation,
  type TextRange,
} from "./location.ts";
export {
  explainedFact,
  isAllowedDivergence,
  maxProblemsPerFile,
  type Problem,
  type RelatedLocation,
  type Severity,
} from "./problem.ts";
export {
  detectReportFormat,
  formatDetectionBytes,
  pageInMhtml,
  type SavedReportFormat,
} from "./report-format.ts";
export {
  escapeJsonForTerminal,
  formatLimitedList,
  sanitizeForDisplay,
  toTerminalSafeJson,
} from "./display-text.ts";
export { groupLogs, mayNameNode, withoutLabels, type LogGroup } from "./log-groups.ts";
export { isNamedAsBackup, possibleRuns, runNamesIn } from "./run-names.ts";
export { isDeletedWith } from "./shell-command.ts";
export {
  grepPrefix,
  isComment,
  isPrompt,
  maxPastedTextLength,
  promptLength,
} from "./pasted-text.ts";
export {
  findEntryMarker,
  findEntries,
  isEntryText,
  isPrintedEvent,
  namesSeveralNodes,
  outputWeightOf,
  quotesEntry,
} from "./find-entries.ts";
export {
  elementsOf,
  isRecordOfLines,
  readJsonBlock,
  type SnapshotEnd,
  type StatedProgress,
} from "./json-blocks.ts";
export { nameInTitle, readPartHeading, unknownOutput, type PartHeading } from "./part-heading.ts";
export { folderAtPrompt, resolvePath, withoutCommonFolder } from "./working-folder.ts";
export { findUndecodedBytes, type UndecodedBytes } from "./undecoded-bytes.ts";
export { recordIn } from "./entry-record.ts";
export { isEmptyStore, mayHoldEntriesOfNode, mayHoldStoredEntries } from "./stored-content.ts";
export { inputLimits } from "./input-limits.ts";
export {
  withoutOverlap,
  spanOfMatch,
  termKey,
  withLabel,
  iconStyleCount,
  type EntryMark,
  type HighlightSpan,
  type LineHighlight,
  type NodeNameIcon,
  type EntrySign,
} from "./line-highlight.ts";
export { oneLine, formatProblemMessage, formatPaperSection } from "./message-text.ts";
export {
  isLimitExceededNotice,
  fileNoticeText,
  noticeCodes,
  joinedNotices,
  type FileNotice,
  type OmittedFile,
} from "./notice.ts";
