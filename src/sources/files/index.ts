export type { NodeOutputDocument, LogDocument } from "./documents/documents.ts";
export type { FolderView } from "./documents/folder-view.ts";
export { isReplicatedLog } from "./documents/is-replicated-log.ts";
export { runIn, type LoggedRun } from "./logged-run.ts";
export { LabFolder, type StoredLog } from "./lab-folder.ts";
export {
  isMembersFile,
  membersFileName,
  membersLengthLimit,
  namesByAddress,
  readMembers,
} from "./documents/members-file.ts";
export {
  causesIn,
  condensedProblems,
  condenseInSteps,
  type ProblemsByFile,
} from "./causes/condensed-problems.ts";
export { isSerious } from "./causes/cause.ts";
export { entryMarks, type EntryMark } from "./editor/entry-notes.ts";
export { highlightsIn, type LineHighlight } from "./editor/highlights.ts";
export { logCaptionsOf, logFooterOf, type LogCaption } from "./editor/log-captions.ts";
export { firstLookAt } from "./editor/first-look.ts";
export {
  checkFolderRequest,
  dirtyStateNotification,
  firstLookRequest,
  highlightsChangedNotification,
  highlightsRequest,
  staleDocumentNotification,
  type CheckFolderParameters,
  type DirtyState,
  type FirstLook,
  type FolderChecked,
  type Highlights,
  type HighlightsParameters,
  type LineInterval,
} from "./editor/requests.ts";
export { checksOn, type TraceCheckResult } from "./trace-checks.ts";
export { logsSource } from "./logs-source.ts";
