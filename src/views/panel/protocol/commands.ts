import type { NodeId } from "../../../raft/index.ts";

/** What the panel must know about a command. */
export interface PanelCommandProperties {
  /**
   * With `nothing`, the page may call the command while it has no run to show. `builtInNodes` means the clock,
   * the disk or the inner state of a node, which another program does not give us. `clients` means nodes that
   * take requests: with raftos, the student's script writes and reads.
   */
  readonly needs: "nothing" | "run" | "builtInNodes" | "clients";
  /** Where the toolbar puts a tool that has a label. Null if only the menu or a selection offers the command. */
  readonly button: ButtonGroup | null;
  /** When the toolbar's menu lists the tool. The lab needs none of those with `details`; their keys always work. */
  readonly menu: "always" | "details";
}

/** The `primary` buttons share the first place: a running cluster takes entries, and a stopped one can be started. */
export type ButtonGroup =
  | "primary"
  | "client"
  | "actions"
  | "detailActions"
  | "player"
  | "detailPlayer";

/** The buttons of a group get their room in the order of this table. */
const table = {
  submitEntry: { needs: "clients", button: "primary", menu: "always" },
  startCluster: { needs: "nothing", button: "primary", menu: "always" },
  startSimulation: { needs: "nothing", button: "primary", menu: "always" },
  startOwnNodes: { needs: "nothing", button: "primary", menu: "always" },
  openReplicatedLog: { needs: "builtInNodes", button: "client", menu: "always" },
  crashNode: { needs: "run", button: "actions", menu: "always" },
  partition: { needs: "run", button: "actions", menu: "always" },
  restartNode: { needs: "run", button: "actions", menu: "always" },
  runFaultSeries: { needs: "run", button: "actions", menu: "always" },
  debugMoment: { needs: "run", button: "actions", menu: "always" },
  goOnFromHere: { needs: "run", button: "detailActions", menu: "details" },
  followAccounts: { needs: "run", button: "detailActions", menu: "always" },
  writeReport: { needs: "run", button: "detailActions", menu: "always" },
  playOrPause: { needs: "run", button: "player", menu: "always" },
  stepBack: { needs: "run", button: "player", menu: "always" },
  stepForward: { needs: "run", button: "player", menu: "always" },
  setSpeed: { needs: "run", button: "player", menu: "always" },
  previousEvent: { needs: "run", button: "detailPlayer", menu: "details" },
  nextEvent: { needs: "run", button: "detailPlayer", menu: "details" },
  stopCluster: { needs: "run", button: null, menu: "always" },
  transferLeadership: { needs: "builtInNodes", button: null, menu: "always" },
  readValue: { needs: "clients", button: null, menu: "always" },
  submitEntryToNode: { needs: "clients", button: null, menu: "always" },
  pauseCluster: { needs: "builtInNodes", button: null, menu: "always" },
  resumeCluster: { needs: "builtInNodes", button: null, menu: "always" },
  openNodeAccount: { needs: "builtInNodes", button: null, menu: "details" },
  checkCluster: { needs: "builtInNodes", button: null, menu: "details" },
  showOutput: { needs: "run", button: null, menu: "always" },
  goLive: { needs: "run", button: null, menu: "always" },
  addBookmark: { needs: "run", button: null, menu: "details" },
  removeBookmark: { needs: "run", button: null, menu: "always" },
  nextBookmark: { needs: "run", button: null, menu: "details" },
  previousBookmark: { needs: "run", button: null, menu: "details" },
  goToBookmark: { needs: "run", button: null, menu: "details" },
  runUntil: { needs: "run", button: null, menu: "details" },
  startTour: { needs: "nothing", button: null, menu: "always" },
  tourNext: { needs: "run", button: null, menu: "always" },
  tourBack: { needs: "run", button: null, menu: "always" },
  endTour: { needs: "run", button: null, menu: "always" },
  playScenario: { needs: "nothing", button: null, menu: "always" },
  closeScenario: { needs: "run", button: null, menu: "always" },
  practise: { needs: "run", button: null, menu: "always" },
  closeSimulation: { needs: "run", button: null, menu: "always" },
  saveRun: { needs: "run", button: null, menu: "always" },
  exportPicture: { needs: "run", button: null, menu: "details" },
  openRun: { needs: "run", button: null, menu: "always" },
  openLastRun: { needs: "nothing", button: null, menu: "always" },
  closeRun: { needs: "run", button: null, menu: "always" },
  addNode: { needs: "builtInNodes", button: null, menu: "always" },
  removeNode: { needs: "builtInNodes", button: null, menu: "always" },
  isolateNode: { needs: "run", button: null, menu: "always" },
  healEverything: { needs: "run", button: null, menu: "always" },
  cutLink: { needs: "run", button: null, menu: "always" },
  healLink: { needs: "run", button: null, menu: "always" },
  disturbNetwork: { needs: "run", button: null, menu: "always" },
  dropMessage: { needs: "run", button: null, menu: "always" },
  duplicateMessage: { needs: "builtInNodes", button: null, menu: "always" },
  holdMessage: { needs: "run", button: null, menu: "always" },
  timeOutNode: { needs: "builtInNodes", button: null, menu: "details" },
  crashMidWrite: { needs: "builtInNodes", button: null, menu: "always" },
  goToCode: { needs: "run", button: null, menu: "always" },
  findFailure: { needs: "run", button: null, menu: "always" },
  runSeedAgain: { needs: "run", button: null, menu: "always" },
  openNodesFile: { needs: "run", button: null, menu: "always" },
} as const satisfies Record<string, PanelCommandProperties>;

/** A command that the panel may run, without its prefix `raftLab.`. It can run no others. */
export type PanelCommand = keyof typeof table;

export const panelCommandProperties: Readonly<Record<PanelCommand, PanelCommandProperties>> = table;

export const panelCommands: readonly PanelCommand[] = Object.keys(table).filter(isPanelCommand);

export function isPanelCommand(name: unknown): name is PanelCommand {
  return typeof name === "string" && Object.hasOwn(table, name);
}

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
  /** With `playOrPause`: what the button says. The run may have paused or resumed since the button was drawn. */
  readonly plays?: boolean;
  /** With `goOnFromHere`: plays the future with this key. */
  readonly future?: string;
}

/** The host plans for at most this many futures in sight. */
export const maxWatchedFutures = 8;
