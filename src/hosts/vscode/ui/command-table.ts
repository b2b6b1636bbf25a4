// Every command, with its places in the palette, the menus and the keys. `UPDATE=1 npm run check` writes them
// into package.json and package.nls.json. The extension imports only the types of this file.

import { inMoreKey, nodesViewId, panelView } from "./manifest.ts";

/** A `when` clause of VS Code. Where a row has several, all must hold. */
type Clause = string;

const running = "raftLab.running";
const stopped = "!raftLab.running";
const hasRun = "raftLab.panel.hasRun";
const noScenario = "!raftLab.scenario";
const noSavedRun = "!raftLab.savedRun";
/** Another program does not give us the clock, the disk or the inner state of its nodes. */
const builtInNodes = "!raftLab.ownNodes";
const canAct = "raftLab.running || raftLab.scenario";
const canActOnBuiltInNode = "raftLab.hasRunning && !raftLab.ownNodes || raftLab.scenario";
const canHeal = "raftLab.hasFaults || raftLab.scenario || raftLab.running && raftLab.panel.past";
const hasNodeFiles = "raftLab.hasFiles || raftLab.hasStoredCluster";
const hasGo = "raftLab.hasGoLab || editorLangId == go";
const inMoreOrStopped = `${stopped} || ${inMoreKey}`;
const panelIsActive = `activeWebviewPanelId == '${panelView}'`;

export type CommandOwner = "main" | "goLab" | "ownNodes" | "programLogs" | "teaching";

export interface CommandRow {
  readonly title: string;
  /** The name of a codicon. */
  readonly icon: string;
  /** While this is false, VS Code ignores the command's keys and buttons. Missing: always enabled. */
  readonly enablement?: Clause;
  /** The feature that implements the command. Missing: the main path. */
  readonly feature?: Exclude<CommandOwner, "main">;
}

export const commandTable = {
  "raftLab.startCluster": { title: "Start Raft Cluster", icon: "play" },
  "raftLab.stopCluster": { title: "Stop Raft Cluster", icon: "debug-stop" },
  "raftLab.startSimulation": { title: "Start Simulation", icon: "beaker" },
  "raftLab.leaveOutRule": { title: "Leave Out a Rule of Raft…", icon: "law" },
  "raftLab.closeSimulation": {
    title: "Close Simulation",
    icon: "close",
    enablement: "raftLab.simulation",
  },
  "raftLab.goOnFromHere": { title: "Branch From Here", icon: "git-branch", enablement: hasRun },
  "raftLab.showRun": { title: "Show Another Run…", icon: "list-selection", enablement: hasRun },
  "raftLab.backToCluster": {
    title: "Back to Your Cluster",
    icon: "discard",
    enablement: "raftLab.panel.hidesCluster",
  },
  "raftLab.crashNode": { title: "Crash Node", icon: "zap" },
  "raftLab.restartNode": { title: "Restart Node", icon: "debug-restart" },
  "raftLab.transferLeadership": {
    title: "Transfer Leadership to Node",
    icon: "arrow-swap",
    enablement: canActOnBuiltInNode,
  },
  "raftLab.takeSnapshot": {
    title: "Take Snapshot of Node",
    icon: "device-camera",
    enablement: canActOnBuiltInNode,
  },
  "raftLab.submitEntry": { title: "Submit Entry", icon: "add" },
  "raftLab.submitEntryToNode": {
    title: "Submit Entry to This Node",
    icon: "add",
    enablement: "raftLab.hasRunning || raftLab.scenario",
  },
  "raftLab.readValue": { title: "Read Value…", icon: "eye" },
  "raftLab.pauseCluster": { title: "Pause", icon: "debug-pause" },
  "raftLab.resumeCluster": { title: "Resume", icon: "debug-continue" },
  "raftLab.setSpeed": {
    title: "Set Speed",
    icon: "dashboard",
    enablement:
      "raftLab.running && !raftLab.ownNodes || raftLab.ownNodes && raftLab.panel.past || raftLab.scenario || raftLab.savedRun",
  },
  "raftLab.openNodeAccount": { title: "Open Node Output as a File", icon: "note" },
  "raftLab.openReplicatedLog": { title: "Open Replicated Log", icon: "list-ordered" },
  "raftLab.followAccounts": {
    title: "Show Node Output",
    icon: "library",
    enablement: "raftLab.panel.hadRun",
  },
  "raftLab.checkCluster": { title: "Check Cluster Now", icon: "checklist" },
  "raftLab.checkLogs": { title: "Check Raft Logs in a Folder…", icon: "checklist" },
  "raftLab.playLogs": { title: "Play These Logs", icon: "play-circle", feature: "programLogs" },
  "raftLab.teachForm": { title: "Describe My Log Format…", icon: "edit", feature: "programLogs" },
  "raftLab.goToSameEntry": {
    title: "Go to the Same Entry in the Next Node's Log",
    icon: "arrow-swap",
    enablement: "editorLangId == raft-log",
  },
  "raftLab.treatAsRaftLog": {
    title: "Treat as Raft Log",
    icon: "list-ordered",
    enablement:
      "editorLangId =~ /^(log|Log|plaintext|raft-account|raft-output)$/ || resourceScheme == untitled",
  },
  "raftLab.restartLanguageServer": { title: "Restart Language Server", icon: "refresh" },
  "raftLab.showOutput": { title: "Show Output Channel", icon: "output" },
  "raftLab.showPanel": { title: "Show Cluster Panel", icon: "type-hierarchy-sub" },
  "raftLab.playOrPause": {
    title: "Pause or Resume",
    icon: "play",
    enablement:
      "raftLab.running && !raftLab.ownNodes || raftLab.panel.past || raftLab.scenario || raftLab.savedRun",
  },
  "raftLab.stepForward": {
    title: "Step Forward",
    icon: "debug-step-over",
    enablement: "raftLab.panel.past || raftLab.paused",
  },
  "raftLab.stepBack": { title: "Step Back", icon: "debug-step-back", enablement: hasRun },
  "raftLab.nextEvent": {
    title: "Go to the Next Major Event",
    icon: "chevron-right",
    enablement: "raftLab.panel.past",
  },
  "raftLab.previousEvent": {
    title: "Go to the Previous Major Event",
    icon: "chevron-left",
    enablement: hasRun,
  },
  "raftLab.goLive": {
    title: "Return to Live",
    icon: "debug-continue",
    enablement: "raftLab.panel.past",
  },
  "raftLab.addBookmark": { title: "Set Bookmark…", icon: "bookmark", enablement: hasRun },
  "raftLab.removeBookmark": { title: "Remove Bookmark", icon: "trash", enablement: hasRun },
  "raftLab.nextBookmark": {
    title: "Go to the Next Bookmark",
    icon: "arrow-right",
    enablement: hasRun,
  },
  "raftLab.previousBookmark": {
    title: "Go to the Previous Bookmark",
    icon: "arrow-left",
    enablement: hasRun,
  },
  "raftLab.goToBookmark": { title: "Go to Bookmark…", icon: "list-unordered", enablement: hasRun },
  "raftLab.runUntil": { title: "Run Until…", icon: "target", enablement: hasRun },
  "raftLab.copyNodeState": { title: "Copy Node State", icon: "copy", enablement: hasRun },
  "raftLab.copyEntry": { title: "Copy the Entry's Command", icon: "copy", enablement: hasRun },
  "raftLab.startTour": { title: "Take the Guided Tour", icon: "mortar-board", feature: "teaching" },
  "raftLab.tourNext": {
    title: "Tour or Lesson: Next",
    icon: "arrow-right",
    enablement: "raftLab.panel.hasBeats",
    feature: "teaching",
  },
  "raftLab.tourBack": {
    title: "Tour or Lesson: Back",
    icon: "arrow-left",
    enablement: "raftLab.panel.hasBeats",
    feature: "teaching",
  },
  "raftLab.endTour": {
    title: "Guided Tour: End",
    icon: "close",
    enablement: "raftLab.tour",
    feature: "teaching",
  },
  "raftLab.practise": { title: "Practise", icon: "lightbulb", feature: "teaching" },
  "raftLab.playScenario": { title: "Play Lesson", icon: "play" },
  "raftLab.closeScenario": { title: "Close Lesson", icon: "close", enablement: "raftLab.scenario" },
  "raftLab.openWalkthrough": { title: "Getting Started", icon: "rocket", feature: "teaching" },
  "raftLab.breakFile": { title: "Break a Copy of a Log", icon: "tools", feature: "teaching" },
  "raftLab.addNode": { title: "Add Node", icon: "diff-added" },
  "raftLab.removeNode": { title: "Remove Node…", icon: "diff-removed" },
  "raftLab.partition": { title: "Partition Network…", icon: "split-horizontal" },
  "raftLab.isolateNode": { title: "Isolate Node", icon: "circle-slash", enablement: canAct },
  "raftLab.healEverything": { title: "Heal", icon: "link", enablement: canHeal },
  "raftLab.cutLink": { title: "Cut Link", icon: "debug-disconnect", enablement: canAct },
  "raftLab.healLink": { title: "Heal Link", icon: "link", enablement: canHeal },
  "raftLab.disturbNetwork": { title: "Delay or Lose Messages…", icon: "pulse", enablement: canAct },
  "raftLab.dropMessage": { title: "Drop Message", icon: "trash", enablement: canAct },
  "raftLab.duplicateMessage": {
    title: "Duplicate Message",
    icon: "copy",
    enablement: "raftLab.running && !raftLab.ownNodes || raftLab.scenario",
  },
  "raftLab.holdMessage": { title: "Hold Back Message", icon: "watch", enablement: canAct },
  "raftLab.timeOutNode": {
    title: "Force Election Timeout",
    icon: "bell",
    enablement: canActOnBuiltInNode,
  },
  "raftLab.crashMidWrite": {
    title: "Crash Node in the Middle of a Write",
    icon: "flame",
    enablement: canActOnBuiltInNode,
  },
  "raftLab.saveRun": { title: "Save Run…", icon: "save" },
  "raftLab.exportPage": { title: "Export as Web Page…", icon: "globe", enablement: hasRun },
  "raftLab.writeReport": { title: "Write Lab Report…", icon: "notebook", feature: "teaching" },
  "raftLab.exportPicture": { title: "Export Picture…", icon: "file-media", enablement: hasRun },
  "raftLab.openRun": { title: "Open Run…", icon: "folder-opened" },
  "raftLab.openLastRun": { title: "Open Last Run", icon: "history" },
  "raftLab.closeRun": { title: "Close Run", icon: "close", enablement: "raftLab.savedRun" },
  "raftLab.checkLab": { title: "Check My Lab", icon: "checklist", feature: "goLab" },
  "raftLab.recordTest": {
    title: "Record a Test of My Own Raft…",
    icon: "record",
    feature: "goLab",
  },
  "raftLab.findFailure": { title: "Find a Failure…", icon: "search", feature: "goLab" },
  "raftLab.runSeedAgain": { title: "Run This Seed Again", icon: "debug-restart", feature: "goLab" },
  "raftLab.debugSeed": {
    title: "Debug a Seed from Its Start",
    icon: "debug-alt",
    feature: "goLab",
  },
  "raftLab.debugMoment": { title: "Debug This Moment", icon: "debug-alt", feature: "goLab" },
  "raftLab.goToLastWrite": {
    title: "Go to the Last Write",
    icon: "debug-reverse-continue",
    enablement: "debugType == 'raftLab' && debugState == 'stopped'",
    feature: "goLab",
  },
  "raftLab.goToCode": { title: "Go to Message Handler", icon: "go-to-file", enablement: hasRun },
  "raftLab.showFinding": {
    title: "Show on the Cluster Panel",
    icon: "type-hierarchy-sub",
    feature: "goLab",
  },
  "raftLab.chooseGoFolder": {
    title: "Choose Go's Folder",
    icon: "folder-opened",
    feature: "goLab",
  },
  "raftLab.explainRun": {
    title: "Explain Run",
    icon: "comment-discussion",
    enablement: hasRun,
    feature: "goLab",
  },
  "raftLab.markClass": { title: "Mark a Class…", icon: "checklist", feature: "teaching" },
  "raftLab.startOwnNodes": { title: "Start My Own Nodes…", icon: "play", feature: "ownNodes" },
  "raftLab.runFaultSeries": {
    title: "Test My Nodes with Faults",
    icon: "beaker",
    enablement: "raftLab.ownNodes && raftLab.running",
    feature: "ownNodes",
  },
  "raftLab.openNodesFile": {
    title: "Open raft-nodes.jsonc",
    icon: "settings-gear",
    enablement: "raftLab.ownNodes",
    feature: "ownNodes",
  },
  "raftLab.more": { title: "More…", icon: "ellipsis" },
} as const satisfies Record<`raftLab.${string}`, CommandRow>;

type Table = typeof commandTable;
type OwnerOf<Row> = Row extends { readonly feature: infer Feature } ? Feature : "main";

export type CommandId<Owner extends CommandOwner = CommandOwner> = {
  [Id in keyof Table]: OwnerOf<Table[Id]> extends Owner ? Id : never;
}[keyof Table];

export const commandIds = Object.keys(commandTable).filter(
  (id): id is CommandId => id in commandTable,
);

type PaletteRow = readonly [command: CommandId, ...when: Clause[]];

interface Palette {
  readonly conditional: readonly PaletteRow[];
  /** The groups of More…, each in its order. A row that needs `inMoreKey` is listed only there. */
  readonly more: Readonly<Record<string, readonly PaletteRow[]>>;
  readonly hidden: readonly CommandId[];
}

/** A command without a row here is in the palette whenever it is enabled. */
export const paletteTable: Palette = {
  conditional: [
    ["raftLab.stopCluster", running],
    ["raftLab.crashNode", "raftLab.running || !raftLab.savedRun"],
    ["raftLab.restartNode", running],
    ["raftLab.openReplicatedLog", hasNodeFiles, "!raftLab.ownNodes || raftLab.raftos"],
    ["raftLab.checkLab", "raftLab.hasGoLab || resourceLangId == go"],
    ["raftLab.startOwnNodes", stopped],
  ],
  more: {
    shown: [
      ["raftLab.tourNext", inMoreKey],
      ["raftLab.tourBack", inMoreKey],
      ["raftLab.endTour", inMoreKey],
      ["raftLab.closeScenario", inMoreKey],
      ["raftLab.closeRun", inMoreKey],
      ["raftLab.closeSimulation", inMoreKey],
    ],
    cluster: [
      ["raftLab.playOrPause", "raftLab.inMore || raftLab.running && !raftLab.ownNodes"],
      ["raftLab.setSpeed", inMoreKey],
      ["raftLab.readValue", inMoreKey, running],
      ["raftLab.partition", running],
      ["raftLab.healEverything", `raftLab.hasFaults || ${inMoreKey}`],
      ["raftLab.timeOutNode", inMoreKey],
      ["raftLab.addNode", inMoreKey, running, builtInNodes],
      ["raftLab.removeNode", inMoreKey, running, builtInNodes],
      ["raftLab.takeSnapshot", inMoreKey],
      ["raftLab.checkCluster", inMoreKey, running, builtInNodes],
      ["raftLab.followAccounts", inMoreKey],
      ["raftLab.openNodeAccount", inMoreKey, hasNodeFiles, builtInNodes],
      [
        "raftLab.showPanel",
        "raftLab.panel.hasRun && activeWebviewPanelId != 'raftLab.panel' || raftLab.inMore",
      ],
    ],
    go: [
      ["raftLab.recordTest", inMoreKey, hasGo],
      ["raftLab.findFailure", inMoreKey, hasGo],
      ["raftLab.runSeedAgain", inMoreKey, hasGo],
      ["raftLab.debugSeed", inMoreKey, hasGo, "debugType != 'raftLab'"],
      ["raftLab.debugMoment", inMoreKey, "raftLab.hasGoLab", "raftLab.savedRun"],
      ["raftLab.goToCode", inMoreKey, "raftLab.savedRun"],
    ],
    learn: [
      ["raftLab.openWalkthrough", inMoreKey],
      ["raftLab.startTour", inMoreOrStopped],
      ["raftLab.playScenario", inMoreKey],
      ["raftLab.practise", inMoreOrStopped],
      ["raftLab.startSimulation", inMoreKey],
      ["raftLab.leaveOutRule", inMoreKey],
      ["raftLab.breakFile", inMoreKey, hasNodeFiles, builtInNodes],
      ["raftLab.markClass", inMoreOrStopped],
    ],
    run: [
      ["raftLab.saveRun", inMoreKey, hasRun],
      ["raftLab.openRun", inMoreKey],
      ["raftLab.openLastRun", inMoreKey, "raftLab.hasLastRun"],
      ["raftLab.goOnFromHere", inMoreKey],
      ["raftLab.goToBookmark", inMoreKey, "raftLab.panel.hasBookmarks"],
      ["raftLab.explainRun", inMoreKey],
      ["raftLab.exportPicture", inMoreKey],
      ["raftLab.exportPage", inMoreKey],
    ],
    logs: [
      ["raftLab.playLogs", inMoreOrStopped],
      ["raftLab.checkLogs", inMoreKey],
      ["raftLab.teachForm", inMoreKey],
      ["raftLab.goToSameEntry", inMoreKey],
    ],
    ownNodes: [
      ["raftLab.runFaultSeries", inMoreKey],
      ["raftLab.openNodesFile", inMoreKey],
    ],
    help: [
      ["raftLab.showOutput", inMoreKey],
      ["raftLab.restartLanguageServer", inMoreKey],
    ],
  },
  hidden: [
    "raftLab.chooseGoFolder",
    "raftLab.showFinding",
    "raftLab.submitEntryToNode",
    "raftLab.pauseCluster",
    "raftLab.resumeCluster",
    "raftLab.removeBookmark",
    "raftLab.nextBookmark",
    "raftLab.previousBookmark",
    "raftLab.stepForward",
    "raftLab.stepBack",
    "raftLab.nextEvent",
    "raftLab.previousEvent",
    "raftLab.goLive",
    "raftLab.runUntil",
    "raftLab.addBookmark",
    "raftLab.showRun",
    "raftLab.transferLeadership",
    "raftLab.isolateNode",
    "raftLab.crashMidWrite",
    "raftLab.cutLink",
    "raftLab.healLink",
    "raftLab.disturbNetwork",
    "raftLab.dropMessage",
    "raftLab.duplicateMessage",
    "raftLab.holdMessage",
    "raftLab.copyNodeState",
    "raftLab.copyEntry",
  ],
};

interface Menu {
  /** All items need this, besides their own clauses. */
  readonly when?: Clause;
  readonly items: readonly (readonly [
    command: CommandId,
    group: string | null,
    ...when: Clause[],
  ])[];
}

const inNodesView = `view == ${nodesViewId}`;
const itemIsUp = "viewItem == running";
const itemIsDown = "viewItem =~ /^(crashed|failed)$/";
const inPanel = `webviewId == '${panelView}'`;
const onNode = "webviewSection == 'node'";
const onLink = "webviewSection == 'link'";
const onMessage = "webviewSection == 'message'";
const nodeIsUp = "nodeState == 'running'";

export const menuTable: Readonly<Record<string, Menu>> = {
  "explorer/context": {
    items: [
      [
        "raftLab.checkLogs",
        "7_raftLab@1",
        "raftLab.hasRaftFiles",
        "resourceScheme == file",
        "explorerResourceIsFolder",
      ],
      [
        "raftLab.checkLogs",
        "7_raftLab@1",
        "raftLab.hasRaftFiles",
        "resourceScheme == file",
        "resourceLangId =~ /^raft-(?:log|account)$/",
      ],
      [
        "raftLab.playLogs",
        "7_raftLab@2",
        "raftLab.hasRaftFiles && explorerResourceIsFolder || raftLab.hasRaftFiles && resourceExtname =~ /^\\.(log|txt|out|csv|jsonl|gz|tgz|tar|zip)$/",
      ],
      [
        "raftLab.markClass",
        "7_raftLab@3",
        "raftLab.hasRaftFiles",
        "resourceScheme == file",
        "explorerResourceIsFolder",
      ],
      ["raftLab.playScenario", "7_raftLab@1", "resourceLangId == raft-scenario"],
      ["raftLab.openRun", "7_raftLab@1", "resourceExtname == .rafttrace"],
    ],
  },
  "editor/context": {
    items: [
      [
        "raftLab.playLogs",
        "7_raftLab@2",
        "raftLab.hasRaftFiles && resourceExtname =~ /^\\.(log|txt|out)$/ || resourceLangId =~ /^raft-(?:log|account|output)$/",
      ],
      ["raftLab.goToSameEntry", "navigation@5", "editorLangId == raft-log"],
      ["raftLab.goToLastWrite", "debug@9", "debugType == 'raftLab'", "editorLangId == go"],
    ],
  },
  "view/title": {
    when: inNodesView,
    items: [
      ["raftLab.startCluster", "navigation@1", stopped],
      ["raftLab.showPanel", "navigation@0", running],
      ["raftLab.followAccounts", "0_cluster@1", running],
      ["raftLab.submitEntry", "navigation@1", running],
      ["raftLab.pauseCluster", "navigation@2", running, "!raftLab.paused", builtInNodes],
      ["raftLab.resumeCluster", "navigation@2", "raftLab.paused", builtInNodes],
      ["raftLab.checkCluster", "0_cluster@2", running, builtInNodes],
      ["raftLab.stopCluster", "navigation@4", running],
      ["raftLab.setSpeed", "1_clock@1", running, builtInNodes],
      ["raftLab.showOutput", "2_output@1"],
      ["raftLab.addNode", "0_members@1", running, builtInNodes],
      ["raftLab.removeNode", "0_members@2", running, builtInNodes],
      ["raftLab.startSimulation", "1_simulation@1"],
      ["raftLab.leaveOutRule", "1_simulation@2"],
      ["raftLab.partition", "0_network@1", running],
      ["raftLab.disturbNetwork", "0_network@2", running],
      ["raftLab.healEverything", "0_network@3", "raftLab.hasFaults"],
      ["raftLab.saveRun", "1_run@1", hasRun],
      ["raftLab.exportPage", "1_run@1.5", hasRun],
      ["raftLab.openRun", "1_run@2"],
      ["raftLab.openLastRun", "1_run@3"],
      ["raftLab.writeReport", "1_run@4"],
      ["raftLab.startOwnNodes", "0_cluster@0", stopped],
      ["raftLab.runFaultSeries", "0_network@4", running, "raftLab.ownNodes"],
      ["raftLab.checkLogs", "2_output@3", running],
      ["raftLab.playLogs", "2_output@4", running],
    ],
  },
  "view/item/context": {
    when: inNodesView,
    items: [
      ["raftLab.openNodeAccount", "inline@1", "viewItem", builtInNodes],
      ["raftLab.openReplicatedLog", "inline@2", "viewItem", builtInNodes],
      ["raftLab.crashNode", "inline@3", itemIsUp],
      ["raftLab.restartNode", "inline@3", itemIsDown],
      ["raftLab.submitEntryToNode", "1_entry@1", itemIsUp],
      ["raftLab.transferLeadership", "1_entry@2", itemIsUp, builtInNodes],
      ["raftLab.readValue", "1_entry@3", itemIsUp],
      ["raftLab.takeSnapshot", "1_entry@4", itemIsUp, builtInNodes],
      ["raftLab.crashNode", "2_life@1", itemIsUp],
      ["raftLab.restartNode", "2_life@1", itemIsDown],
      ["raftLab.openNodeAccount", "3_files@1", "viewItem", builtInNodes],
      ["raftLab.openReplicatedLog", "3_files@2", "viewItem", builtInNodes],
      ["raftLab.followAccounts", "3_files@3", "viewItem"],
      ["raftLab.removeNode", "2_life@2", "viewItem", builtInNodes],
      ["raftLab.isolateNode", "2_network@1", "viewItem"],
      ["raftLab.timeOutNode", "2_network@2", itemIsUp, builtInNodes],
      ["raftLab.crashMidWrite", "2_life@3", itemIsUp, builtInNodes],
    ],
  },
  "editor/title/run": {
    items: [
      ["raftLab.playScenario", "navigation@1", "resourceLangId == raft-scenario"],
      ["raftLab.startOwnNodes", "navigation@1", "resourceFilename == raft-nodes.jsonc"],
    ],
  },
  "editor/title": {
    items: [
      ["raftLab.showPanel", "navigation@1", "resourceLangId == raft-log", hasRun],
      ["raftLab.playLogs", "navigation@1", "resourceLangId == raft-output"],
      [
        "raftLab.startCluster",
        "navigation@1",
        panelIsActive,
        stopped,
        noScenario,
        noSavedRun,
        builtInNodes,
      ],
      ["raftLab.submitEntry", "navigation@1", panelIsActive, running, noScenario, noSavedRun],
      ["raftLab.goLive", "navigation@2", panelIsActive, "raftLab.panel.past"],
      ["raftLab.saveRun", "1_run@1", panelIsActive, hasRun],
      ["raftLab.exportPage", "1_run@1.5", panelIsActive, hasRun],
      ["raftLab.explainRun", "1_run@2", panelIsActive, hasRun],
      ["raftLab.writeReport", "1_run@3", panelIsActive, hasRun],
      ["raftLab.exportPicture", "1_run@4", panelIsActive, hasRun],
      ["raftLab.copyNodeState", "2_copy@1", panelIsActive, hasRun],
      ["raftLab.copyEntry", "2_copy@2", panelIsActive, hasRun],
    ],
  },
  "webview/context": {
    when: inPanel,
    items: [
      ["raftLab.crashNode", "1_life@1", onNode, nodeIsUp, canAct],
      ["raftLab.restartNode", "1_life@1", onNode, "nodeState != 'running'", canAct],
      ["raftLab.submitEntryToNode", "1_life@2", onNode, nodeIsUp, canAct],
      ["raftLab.transferLeadership", "1_life@3", onNode, nodeIsUp, canAct, builtInNodes],
      ["raftLab.readValue", "1_life@4", onNode, nodeIsUp, canAct],
      ["raftLab.takeSnapshot", "1_life@5", onNode, nodeIsUp, canAct, builtInNodes],
      ["raftLab.openNodeAccount", "2_files@1", onNode, "raftLab.hasFiles", builtInNodes],
      ["raftLab.openReplicatedLog", "2_files@2", onNode, "raftLab.hasFiles", builtInNodes],
      ["raftLab.followAccounts", "2_files@3", onNode],
      ["raftLab.copyNodeState", "3_copy@1", onNode],
      [
        "raftLab.openReplicatedLog",
        "2_files@1",
        "webviewSection == 'entry'",
        "raftLab.hasFiles",
        builtInNodes,
      ],
      ["raftLab.copyEntry", "3_copy@1", "webviewSection == 'entry'"],
      ["raftLab.removeNode", "1_life@9", onNode, canAct, builtInNodes],
      ["raftLab.crashMidWrite", "1_life@6", onNode, nodeIsUp, canAct, builtInNodes],
      ["raftLab.isolateNode", "1_network@1", onNode, canAct],
      ["raftLab.timeOutNode", "1_network@2", onNode, nodeIsUp, canAct, builtInNodes],
      ["raftLab.cutLink", "1_network@1", onLink, "linkState != 'cut'", canAct],
      ["raftLab.healLink", "1_network@2", onLink, "linkState != 'whole'", canAct],
      ["raftLab.disturbNetwork", "1_network@3", onLink, canAct],
      ["raftLab.healEverything", "2_heal@1", onLink, "raftLab.hasFaults"],
      ["raftLab.dropMessage", "1_message@1", onMessage, canAct],
      ["raftLab.duplicateMessage", "1_message@2", onMessage, canAct, builtInNodes],
      ["raftLab.holdMessage", "1_message@3", onMessage, canAct],
      ["raftLab.addBookmark", "1_bookmark@1", "webviewSection == 'bookmark'"],
      ["raftLab.removeBookmark", "1_bookmark@2", "webviewSection == 'bookmark'"],
      ["raftLab.exportPicture", "1_picture@1", "webviewSection == 'picture'"],
    ],
  },
  "debug/variables/context": {
    items: [["raftLab.goToLastWrite", "1_view@1", "debugType == 'raftLab'"]],
  },
  "testing/message/content": {
    items: [["raftLab.debugMoment", null, "testMessage == 'raftLabSeed'"]],
  },
};

/** Where a key works. In the terminal, Ctrl+Alt+R has another meaning. */
export const keyScopes = {
  /** In the Explorer of desktop Linux, Ctrl+Alt+R is Open Containing Folder. */
  window: ["!(isLinux && !isWeb && filesExplorerFocus)", "!terminalFocus"],
  editor: ["editorTextFocus", "!terminalFocus"],
  /** A letter that is typed elsewhere must crash no node. */
  panel: ["raftLab.panel.focused", panelIsActive, "!inputFocus", "!listFocus"],
} as const;

type KeyRow = readonly [
  command: CommandId,
  scope: keyof typeof keyScopes,
  key: string,
  more?: { readonly when?: readonly Clause[]; readonly args?: object },
];

/** The command acts on the node that is selected on the panel. */
const selected = { selected: true };
/** The command acts as if its button on the panel was clicked. */
const likeButton = { webviewSection: "button" };

/** A key also needs the `enablement` of its command. */
export const keyTable: readonly KeyRow[] = [
  ["raftLab.goToSameEntry", "editor", "ctrl+alt+r g"],
  ["raftLab.startCluster", "window", "ctrl+alt+r s"],
  ["raftLab.stopCluster", "window", "ctrl+alt+r x"],
  ["raftLab.submitEntry", "window", "ctrl+alt+r e"],
  ["raftLab.crashNode", "window", "ctrl+alt+r c"],
  ["raftLab.restartNode", "window", "ctrl+alt+r r"],
  ["raftLab.pauseCluster", "window", "ctrl+alt+r p", { when: ["!raftLab.paused", builtInNodes] }],
  ["raftLab.resumeCluster", "window", "ctrl+alt+r p", { when: ["raftLab.paused", builtInNodes] }],
  ["raftLab.openNodeAccount", "window", "ctrl+alt+r a", { when: [builtInNodes] }],
  ["raftLab.openReplicatedLog", "window", "ctrl+alt+r l", { when: [builtInNodes] }],
  ["raftLab.followAccounts", "window", "ctrl+alt+r f"],
  ["raftLab.checkCluster", "window", "ctrl+alt+r k", { when: [builtInNodes] }],
  ["raftLab.setSpeed", "window", "ctrl+alt+r v"],
  ["raftLab.playOrPause", "panel", "space"],
  ["raftLab.stepForward", "panel", ".", { args: likeButton }],
  ["raftLab.stepBack", "panel", ",", { args: likeButton }],
  ["raftLab.nextEvent", "panel", ";"],
  ["raftLab.nextEvent", "panel", "e"],
  ["raftLab.previousEvent", "panel", "shift+;"],
  ["raftLab.previousEvent", "panel", "shift+e"],
  ["raftLab.goLive", "panel", "l"],
  ["raftLab.goOnFromHere", "panel", "h", { args: likeButton }],
  [
    "raftLab.submitEntry",
    "panel",
    "c",
    { when: ["raftLab.hasRunning", noScenario, noSavedRun], args: likeButton },
  ],
  [
    "raftLab.crashNode",
    "panel",
    "x",
    { when: ["raftLab.hasRunning", "!raftLab.panel.nodeIsDown"], args: selected },
  ],
  [
    "raftLab.restartNode",
    "panel",
    "x",
    { when: ["raftLab.hasCrashed", "raftLab.panel.nodeIsDown"], args: selected },
  ],
  [
    "raftLab.openNodeAccount",
    "panel",
    "a",
    { when: ["raftLab.hasFiles", builtInNodes], args: selected },
  ],
  [
    "raftLab.openReplicatedLog",
    "panel",
    "g",
    { when: ["raftLab.hasFiles", builtInNodes], args: selected },
  ],
  ["raftLab.followAccounts", "panel", "f"],
  ["raftLab.checkCluster", "panel", "k", { when: [running, noScenario, noSavedRun, builtInNodes] }],
  ["raftLab.setSpeed", "panel", "s"],
  ["raftLab.addBookmark", "panel", "m"],
  ["raftLab.nextBookmark", "panel", "j"],
  ["raftLab.previousBookmark", "panel", "shift+j"],
  ["raftLab.runUntil", "panel", "u"],
  ["raftLab.tourNext", "panel", "n"],
  ["raftLab.tourNext", "panel", "right"],
  ["raftLab.tourNext", "panel", "down"],
  ["raftLab.tourNext", "panel", "pagedown"],
  ["raftLab.tourBack", "panel", "b"],
  ["raftLab.tourBack", "panel", "left"],
  ["raftLab.tourBack", "panel", "up"],
  ["raftLab.tourBack", "panel", "pageup"],
  ["raftLab.showPanel", "window", "ctrl+alt+r w"],
  ["raftLab.healEverything", "panel", "shift+h", { when: [noScenario], args: likeButton }],
  ["raftLab.partition", "panel", "p", { when: [running, noScenario], args: likeButton }],
  ["raftLab.isolateNode", "panel", "i", { when: [noScenario], args: selected }],
  ["raftLab.timeOutNode", "panel", "t", { when: [noScenario], args: selected }],
  ["raftLab.dropMessage", "panel", "d", { when: [noScenario], args: likeButton }],
  ["raftLab.healEverything", "window", "ctrl+alt+r h", { args: likeButton }],
  ["raftLab.saveRun", "window", "ctrl+alt+r shift+s"],
  ["raftLab.openRun", "window", "ctrl+alt+r o"],
];
