// These names also stand in package.json. A test compares the two. The commands are in command-table.ts.

/** The view of the lab as a list. */
export const checklistViewId = "raftLab.checklist";

/** The view of the nodes. */
export const nodesViewId = "raftLab.nodes";

/** The view of the lessons, questions and puzzles. */
export const courseViewId = "raftLab.course";

/** This context is true while that view is open. The view of the nodes then hides, unless a cluster runs. */
export const practisingKey = "raftLab.practising";

/** The view that follows the output of all nodes. */
export const nodeOutputViewId = "raftLab.accounts";

/** The webview of the cluster. */
export const panelView = "raftLab.panel";

/** The webview of puzzles and questions. */
export const practiceViewType = "raftLab.practice";

/** The webview with the result of Check My Lab. */
export const labResultViewType = "raftLab.answer";

/** The editor of saved runs, which hands them to the panel. */
export const runEditorViewType = "raftLab.run";

/** The editor of lab reports. */
export const reportEditorViewType = "raftLab.report";

/** The debugger for a seed. It names no language and offers no configuration, so F5 never chooses it. */
export const debuggerType = "raftLab";

/** A test's message with this context has the button Debug This Moment. */
export const seedMessageContext = "raftLabSeed";

/** The ending of the files of saved runs. */
export const runFileExtension = ".rafttrace";

/** The language of scenarios. */
export const scenarioLanguage = "raft-scenario";

/** The states of a node. Menus in the tree and on the panel depend on them. */
export const nodeStates = ["running", "crashed", "failed"] as const;

export type NodeState = (typeof nodeStates)[number];

/** The contexts from which VS Code decides which commands to show. */
export const contextKeys = [
  "raftLab.busy",
  "raftLab.running",
  "raftLab.paused",
  "raftLab.hasRunning",
  "raftLab.hasCrashed",
  "raftLab.hasFaults",
  "raftLab.hasFiles",
  "raftLab.panel.focused",
  "raftLab.panel.hasRun",
  "raftLab.panel.hadRun",
  "raftLab.panel.hasBookmarks",
  "raftLab.panel.hasBeats",
  "raftLab.panel.hidesCluster",
  "raftLab.panel.past",
  "raftLab.panel.nodeIsDown",
  "raftLab.tour",
  "raftLab.scenario",
  "raftLab.simulation",
  "raftLab.savedRun",
  "raftLab.ownNodes",
  "raftLab.raftos",
] as const;

export type ContextKey = (typeof contextKeys)[number];

/** The contexts that say what the workspace holds. The commands that can open it are offered. */
export const workspaceContextKeys = [
  "raftLab.hasLastRun",
  "raftLab.hasStoredCluster",
  "raftLab.hasGoLab",
  "raftLab.hasRaftFiles",
] as const;

export type WorkspaceContextKey = (typeof workspaceContextKeys)[number];

/** VS Code never gets this context. So a command whose entry in the palette needs it appears only under More…. */
export const inMoreKey = "raftLab.inMore";

/** A folder with one of these files holds the Raft lab of MIT 6.5840. VS Code then starts the extension. */
export const goLabFiles = ["src/labrpc/labrpc.go", "labrpc/labrpc.go"] as const;

/** The context that ticks each step of the walkthrough. All but `extra` are steps of the lab's list. */
export const walkthroughStepKeys = {
  tour: "raftLab.tourEnded",
  leader: "raftLab.hasLeader",
  crash: "raftLab.nextLeads",
  // The name is that of a released step, whose place this one has taken.
  majority: "raftLab.rulesHold",
  entries: "raftLab.entryRead",
  agree: "raftLab.filesAgree",
  report: "raftLab.reportDone",
  extra: "raftLab.findingSeen",
} as const;

export const progressKeys = Object.values(walkthroughStepKeys);

/** The source that the language server gives to its diagnostics. */
export const diagnosticSource = "Raft Lab";

/** The walkthrough. */
export const walkthroughId = "raftLab.start";

/** `npm start` leaves this file in the lab that it opens. If VS Code finds it, it starts the extension. */
export const startMarkerFileName = ".raft-lab-start";

/** Every setting, with its default. */
export const settingDefaults = {
  "raftLab.folder": "raft-lab",
  "raftLab.timing": "watch",
  "raftLab.preVote": false,
  "raftLab.quickElections": false,
  "raftLab.snapshotAfterEntries": 10_000,
  "raftLab.detectLogs": "ask",
  "raftLab.panel.openWithCluster": true,
  "raftLab.goFolder": "",
} as const;

/** Every value of the setting `raftLab.detectLogs`. */
export const logDetectionModes = ["never", "ask", "always"] as const;

export type LogDetectionMode = (typeof logDetectionModes)[number];

export function isLogDetectionMode(value: unknown): value is LogDetectionMode {
  return logDetectionModes.some((each) => each === value);
}

/** Whether a value fits the setting `raftLab.snapshotAfterEntries`. */
export function isEntryCount(value: unknown): value is number {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0;
}
