import type { NodeId } from "../../../raft/index.ts";

/** The commands that the panel may run, without their prefix `raftLab.`. It can run no others. */
export const panelCommands = [
  "startCluster",
  "stopCluster",
  "crashNode",
  "restartNode",
  "transferLeadership",
  "readValue",
  "submitEntry",
  "submitEntryToNode",
  "pauseCluster",
  "resumeCluster",
  "setSpeed",
  "openNodeAccount",
  "openReplicatedLog",
  "followAccounts",
  "checkCluster",
  "showOutput",
  "playOrPause",
  "stepForward",
  "stepBack",
  "nextEvent",
  "previousEvent",
  "goLive",
  "addBookmark",
  "removeBookmark",
  "nextBookmark",
  "previousBookmark",
  "goToBookmark",
  "runUntil",
  "startTour",
  "tourNext",
  "tourBack",
  "endTour",
  "playScenario",
  "closeScenario",
  "practise",
  "startSimulation",
  "closeSimulation",
  "goOnFromHere",
  "saveRun",
  "exportPicture",
  "writeReport",
  "openRun",
  "openLastRun",
  "closeRun",
  "addNode",
  "removeNode",
  "partition",
  "isolateNode",
  "healEverything",
  "cutLink",
  "healLink",
  "disturbNetwork",
  "dropMessage",
  "duplicateMessage",
  "holdMessage",
  "timeOutNode",
  "crashMidWrite",
  "goToCode",
  "findFailure",
  "runSeedAgain",
  "debugMoment",
  "startOwnNodes",
  "runFaultSeries",
  "openNodesFile",
] as const;

export type PanelCommand = (typeof panelCommands)[number];

/** What the program around the panel cannot do. The panel leaves out all that needs a lacking command. */
export interface HostLimits {
  /** Missing if the host has every command, as VS Code does. */
  readonly lacking?: readonly PanelCommand[];
}

export function hostSupports({ lacking }: HostLimits, command: PanelCommand): boolean {
  return lacking?.includes(command) !== true;
}

/**
 * The node, message or link that a command acts on. If the target is empty, the command asks the
 * user, or needs no target.
 */
export interface CommandTarget {
  readonly node?: NodeId;
  /** One side of a partition. */
  readonly nodes?: readonly NodeId[];
  readonly message?: number;
  /** A moment, or the event, print or change that leads to it: the `seq` of its line. */
  readonly seq?: number;
  /** The diagnosis of the test with this name. */
  readonly diagnosis?: string;
  /** With `to`: the link between two nodes. */
  readonly from?: NodeId;
  readonly to?: NodeId;
  /** A method of the student's program. */
  readonly method?: string;
  /** With `line`: a location in that program. The path begins at the folder of its tests. */
  readonly file?: string;
  readonly line?: number;
  /** The entry to submit, as it was typed. With `isObject`, it is a JSON object. */
  readonly text?: string;
  readonly isObject?: boolean;
  /** Acts only on the direction from `from` to `to`. */
  readonly isOneWay?: boolean;
  /** Starts the own nodes that ran last, and does not ask which. With `startCluster`, it means Start Over…. */
  readonly isAgain?: boolean;
  /** Starts the lesson in the paper's words, and not the tour. */
  readonly inPapersWords?: boolean;
}
