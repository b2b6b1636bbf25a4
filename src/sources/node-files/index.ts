export type { NodeOutputDocument, LogDocument } from "./documents/documents.ts";
export type { FolderView } from "./documents/folder-view.ts";
export { LabFolder, walStemsOf, type GivenKind, type StoredLog } from "./lab-folder.ts";
export {
  isMembersFile,
  membersFileName,
  membersLengthLimit,
  namesByAddress,
  readMembers,
} from "./documents/members-file.ts";
export {
  condensedProblems,
  condenseInSteps,
  findRootCauses,
  type ProblemsByFile,
} from "./causes/condensed-problems.ts";
export { isBlankLastLine, isErrorOrWarning } from "./causes/cause.ts";
export { restoredTextOf } from "./causes/restored-text.ts";
export { entryMarks } from "./editor/entry-notes.ts";
export { termColoursOfFolder } from "./editor/folder-colours.ts";
export { highlightsIn } from "./editor/highlights.ts";
export { winMarksOf, type WinMark } from "./editor/win-marks.ts";
export {
  captionsOf,
  compareFolderTitle,
  logFooterOf,
  type Caption,
} from "./editor/log-captions.ts";
export { readableCommandOf } from "./editor/readable-command.ts";
export { extractFirstLookText } from "./editor/first-look.ts";
export {
  checkFolderRequest,
  compareFolderCommand,
  oneClusterFoldersNotification,
  detectedLogNotification,
  dirtyStateNotification,
  firstLookRequest,
  highlightsChangedNotification,
  highlightsRequest,
  saveRestoredFileCommand,
  staleDocumentNotification,
  type CheckFolderParameters,
  type CheckFolderResponse,
  type DirtyState,
  type FirstLookParameters,
  type Highlights,
  type HighlightsParameters,
  type StaleDocument,
  type LineInterval,
} from "./editor/requests.ts";
export { groupsOfAnalysis, printedFilesOf, type FolderAnalysis } from "./rules/folder-analysis.ts";
export { printedFilesIn } from "./pastes/printed-files.ts";
export { realFileOf } from "./documents/part-origin.ts";
export { doubtsAbout } from "./rules/doubts.ts";
export { verdictsOfFiles, type FileVerdict } from "./file-verdicts.ts";
export { accountsOf, type FileAccount } from "./rules/line-account.ts";
export { formatSkippedLines } from "./rules/skipped-lines-text.ts";
export { quickFixesAt } from "./editor/quick-fix.ts";
export {
  comparisonScopesOf,
  type ComparisonScope,
  type NamedLog,
} from "./rules/comparison-scope.ts";
export { lagsAmong } from "./rules/log-comparison.ts";
