import type { Event } from "vscode";
import type { Member } from "../../../cluster/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";

/**
 * `activate` returns this to other extensions and to the tests. With it, they can watch the cluster of this
 * window. To change the cluster, they call commands.
 */
export interface RaftLabApi {
  /** Fires for every event of every cluster that is started from now on, in order. */
  readonly onEvent: Event<TraceEvent>;
  /** The members of the cluster that runs now; empty while no cluster runs. */
  readonly members: readonly Member[];
}

// The results of the commands to the program that calls them. A command may also return `Refused`, if it
// did nothing and has told the user why, or `undefined`, if the user cancelled it. The result of a recorded Go
// test needs the types of its feature, which declares it as `TestRecorded`.

export type {
  Branched,
  Checked,
  Confirmed,
  MessageChanged,
  NetworkStanding,
  NodeChanged,
  Played,
  Practised,
  Reached,
  RunShown,
  Simulated,
  SpeedSet,
  Stored,
  TourStanding,
  ValueRead,
} from "../../../commands/index.ts";

/** `raftLab.startCluster`, called with `{ size?, sizeIfNew?, startAnew? }`. */
export interface Started {
  readonly members: readonly Member[];
  /** The absolute path of the folder with the cluster's files. */
  readonly folder: string;
}

/**
 * `raftLab.startOwnNodes`, called with a `raft-nodes.jsonc`, or with `{ isAgain: true }` for the last one.
 * `task` chooses one of its tasks.
 */
export interface OwnNodesStarted {
  readonly members: readonly Member[];
  /** The absolute path of that file. */
  readonly file: string;
}

/** `raftLab.runFaultSeries`. `findings` has the code of each finding of the run so far. */
export interface SeriesRun {
  readonly ending: "done" | "noLeader" | "nodesEnded";
  readonly findings: readonly string[];
}

/**
 * The commands for bookmarks return the bookmark. `raftLab.addBookmark`, called with the note or
 * `{ text, seq? }`, sets one after `seq` events, or else at the moment shown. `raftLab.removeBookmark` and
 * `raftLab.goToBookmark` are called with `seq` or `{ seq }`, `raftLab.nextBookmark` and
 * `raftLab.previousBookmark` without an argument.
 */
export type { Bookmark } from "../../../run/index.ts";

/**
 * `raftLab.openNodeAccount` and `raftLab.openReplicatedLog`, called with a node's id, name or address.
 * `raftLab.openReplicatedLog` also takes `{ node, index }`, to show an entry. With `{ all: true, folder? }` it
 * opens every log of the lab, or of the folder at this path, beside the panel, and returns the first. With only
 * `{ folder }`, it opens the three logs that differ most.
 */
export interface Opened {
  /** An absolute path. */
  readonly file: string;
}

/** `raftLab.checkLogs`, called with the URI of a folder or of a file in it. */
export interface LogsChecked {
  /** An absolute path. */
  readonly folder: string;
  readonly files: number;
  readonly errors: number;
  readonly warnings: number;
}

/** `raftLab.goToSameEntry`. */
export interface SameEntry {
  /** The absolute path of the log that is shown now. */
  readonly file: string;
  readonly line: number;
}

/** `raftLab.saveRun` and `raftLab.exportPage`, called with the URI or the path of a file, or with `{ uri }`. */
export interface RunSaved {
  /** An absolute path. */
  readonly file: string;
  readonly events: number;
}

/**
 * `raftLab.writeReport`, called with `{ out, from?, title?, name?, replaces? }`. `out` is the file to
 * write, `.html`, `.pdf` or `.md`. `from` is a saved run, an HTML report or a folder with the files of nodes;
 * without it, the report is about the run on the panel. An existing file is replaced only if `replaces` is true.
 *
 * `{ lab: true }` writes `lab-report.html` about the lab's cluster, and opens it. `{ lab: false }` asks the user.
 */
export interface ReportWritten {
  /** An absolute path. */
  readonly file: string;
  readonly figures: number;
}

/**
 * `raftLab.exportPicture`, called with the URI or the path of a file that ends with `.svg` or `.png`, or
 * with `{ uri, picture? }`: `cluster`, `logs` or `time`.
 */
export interface PictureExported {
  /** An absolute path. */
  readonly file: string;
  /** In CSS pixels; a PNG has twice as many. */
  readonly width: number;
  readonly height: number;
}

/**
 * `raftLab.openRun`, called with the URI or the path of a file, or with `{ uri }`, and
 * `raftLab.openLastRun`, called without an argument. If earlier parts of a long run are kept,
 * `raftLab.openLastRun` asks the user to choose a part.
 */
export interface RunOpened {
  /** An absolute path. */
  readonly file: string;
  readonly events: number;
  /** What the checks found. */
  readonly findings: readonly { readonly check: string; readonly text: string }[];
  /** Why the rest of the file could not be read; null if the file is whole. */
  readonly problem: string | null;
}

/** `raftLab.playLogs`, called with the URI of a log, or of a folder with logs. */
export interface LogsPlayed {
  /** The absolute paths of the logs. */
  readonly files: readonly string[];
  readonly events: number;
  readonly findings: readonly { readonly check: string; readonly text: string }[];
}

/** `raftLab.teachForm`, called with the URI of the folder that holds the logs, or the Go source. */
export interface FormTaught {
  /** The absolute path of the file that was written. */
  readonly file: string;
  /** How many forms of line were added. */
  readonly lines: number;
}

/**
 * `raftLab.checkLab`, called with `{ folder?, way?, minutes?, isShown? }`. `way` is `own`, `race` or `real`. With
 * `isShown`, it only shows the saved result.
 */
export interface LabChecked {
  /** Null if the lab has no result, because Go has never built its tests. */
  readonly sentence: string | null;
  /** Whether all parts of today's code hold, and no bug was found. */
  readonly isSound: boolean;
  /** Whether the code has changed since the check. */
  readonly isOld: boolean;
}

/** `raftLab.debugMoment`, called with `{ seq }`, `{ message }`, `{ diagnosis }` or `{ problem }`. */
export interface DebuggerStarted {
  /** The whole text of the seed that the debugger runs. */
  readonly seed: string;
}

/** `raftLab.goToCode`, called with `{ message }`, `{ method }` or `{ file, line }`. */
export interface HandlerShown {
  /** The absolute path of the file. */
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
}

/** `raftLab.showFinding`, called with the number of a problem. The problem's quick fix passes it. */
export interface FindingShown {
  /** The number of events up to the moment that the panel shows. */
  readonly event: number;
}

/** `raftLab.explainRun`. */
export interface RunExplained {
  /** Markdown. */
  readonly text: string;
}

/** `raftLab.chooseGoFolder`. */
export interface GoChosen {
  readonly folder: string;
  /** Such as `1.22.4`. */
  readonly version: string;
}

/** `raftLab.markClass`, called with the folder of a class: its path or URI, or `{ uri }`. */
export interface ClassMarked {
  readonly submissions: readonly {
    /** The name of the person, or of the folder if the person is not known. */
    readonly name: string;
    readonly folder: string;
    readonly points: number;
    readonly most: number;
    /** Why the submission could not be marked; null if it could. */
    readonly problem: string | null;
  }[];
  /** The folders of the submissions that a person must mark, such as a PDF. Their `points` mean nothing. */
  readonly byHand: readonly string[];
}
