import type { TermColours } from "../../../trace/index.ts";
import type { LogReadStatistics } from "../../other-logs/index.ts";
import type { LineHighlight } from "../../file-text/index.ts";
import type { LogFooter } from "./log-captions.ts";
import type { WinMark } from "./win-marks.ts";

// Messages between the extension and its language server that the protocol does not have. Each side checks the
// data that it receives.

/** Checks all files of a folder, also those that are not open. From then on their problems are shown. */
export const checkFolderRequest = "raftLab/checkFolder";

export interface CheckFolderParameters {
  /** The URI of the folder. */
  readonly folder: string;
}

/** The response to `checkFolderRequest`. */
export interface CheckFolderResponse {
  /** The number of files that Raft Lab can check. */
  readonly files: number;
  readonly errors: number;
  readonly warnings: number;
  /** Missing if the folder has no printed logs. */
  readonly read?: LogReadStatistics;
  /** The files that seem to be logs, but in which too little is understood. Missing if there are none. */
  readonly skipped?: readonly string[];
  /** Set if all skipped files are of supported programs, whose wording nobody needs to describe. */
  readonly skipsOnlySupported?: true;
}

/** Checks the beginning and the last test of a long log, before the editor sends the whole log. */
export const firstLookRequest = "raftLab/firstLook";

export interface FirstLookParameters {
  readonly uri: string;
  readonly languageId: string;
  /** The text that `extractFirstLookText` makes; null if the log was closed before the editor sent all of it. */
  readonly text: string | null;
}

/** From the extension: whether a document has unsaved edits. Without them, its file on disk counts. */
export const dirtyStateNotification = "raftLab/dirtyState";

export interface DirtyState {
  readonly uri: string;
  readonly isDirty: boolean;
}

/**
 * To the server, with a `uri`, before the document opens: Raft Lab has taken it for a log, and the user has not chosen
 * that. So only its path says with which logs it is compared.
 */
export const detectedLogNotification = "raftLab/detectedLog";

/** From the server: the file of a document has changed, and VS Code has missed the change. */
export const staleDocumentNotification = "raftLab/staleDocument";

export interface StaleDocument {
  readonly uri: string;
  /** The version of the document that lags behind. VS Code may have loaded a newer one since. */
  readonly version: number;
}

/** A command of the extension. It saves the document with a URI, if that has a given version. */
export const saveRestoredFileCommand = "raftLab.saveRestoredFile";

/** How to draw some lines of an open document. The response is null if the server does not know the document. */
export const highlightsRequest = "raftLab/highlights";

export interface HighlightsParameters {
  readonly uri: string;
  readonly intervals: readonly LineInterval[];
}

/** The lines from `from` up to `to`, without line `to` itself. */
export interface LineInterval {
  readonly from: number;
  readonly to: number;
}

export interface Highlights {
  /** The version of the document that they describe. */
  readonly version: number;
  readonly lines: readonly LineHighlight[];
  /** For the scroll bar, so they are those of the whole document. */
  readonly wins: readonly WinMark[];
  readonly termColours: TermColours;
  readonly footer: LogFooter | null;
  readonly appended: AppendedLines | null;
}

/** The end of a log that is on disk, but not yet in the editor. When it arrives, it is drawn without a request. */
export interface AppendedLines {
  readonly from: number;
  readonly text: string;
  readonly lines: readonly LineHighlight[];
}

/** From the server: a file has changed, so the highlights of any document may be out of date. */
export const highlightsChangedNotification = "raftLab/highlightsChanged";

/**
 * A command of the extension, with the URI of a folder and a boolean. It remembers whether the user wants all logs of
 * that folder compared.
 */
export const compareFolderCommand = "raftLab.compareLogsOfFolder";

/** To the server, with `folders`: the URIs of all folders whose logs the user wants compared. */
export const oneClusterFoldersNotification = "raftLab/oneClusterFolders";
