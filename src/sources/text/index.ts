export type { Fold, Hover, HoverPart, OutlineItem, Token, TokenKind } from "./editor-results.ts";
export {
  addressOf,
  exampleNames,
  guessFileKindFromText,
  hasOnlyNodeName,
  isLabTerminalText,
  kindOf,
  mayBePrinted,
  nodeOf,
  taskNumberOfOutputFile,
  type FileKind,
} from "./file-kind.ts";
export { Findings, type Details, type ProblemKind } from "./findings.ts";
export { boundsOf, firstColumn, noLines, readLines, type Lines } from "./lines.ts";
export {
  beginsAsLog,
  isArchive,
  isNamedAsLog,
  maxBytesWithoutLogName,
  mayBeLog,
  parseRotatedLogName,
} from "./log-names.ts";
export {
  copiesAmong,
  isHidden,
  isPassedOver,
  isSameOriginal,
  originalName,
  conflictCopiesAmong,
} from "./original-name.ts";
export {
  byStart,
  rangeInLine,
  type Position,
  type TextLocation,
  type TextRange,
} from "./location.ts";
export {
  explainedFact,
  problemLimit,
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
  listed,
  sanitizeForDisplay,
  toTerminalSafeJson,
} from "./display-text.ts";
