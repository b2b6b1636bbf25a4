import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as v from "valibot";
import { builtInNodeCommands } from "../../../../src/views/panel/cluster/available-commands.ts";
import { clauseHolds, type ContextValues } from "../../../../src/hosts/web/menus/when-clause.ts";

// Tests which commands the palette shows, by the clauses of package.json.

/** The palette's clauses also match patterns, with `=~`. */
function holds(clause: string, contexts: ContextValues): boolean {
  const matched = (_: string, name: string, pattern: string) => {
    const value = contexts[name];
    return String(new RegExp(pattern).test(typeof value === "string" ? value : ""));
  };
  return clauseHolds(clause.replaceAll(/(\w+) =~ \/([^ ]+)\//g, matched), contexts);
}

const root = join(import.meta.dirname, "../../../..");
const read = (name: string): unknown => JSON.parse(readFileSync(join(root, name), "utf8"));
const titles = v.parse(v.record(v.string(), v.string()), read("package.nls.json"));
const conditional = v.array(v.object({ command: v.string(), when: v.string() }));
const { commands, menus, keybindings } = v.parse(
  v.object({
    contributes: v.object({
      commands: v.array(
        v.object({
          command: v.string(),
          title: v.string(),
          enablement: v.optional(v.string(), "true"),
        }),
      ),
      menus: v.object({
        commandPalette: conditional,
        "explorer/context": conditional,
        "view/title": conditional,
        "view/item/context": conditional,
        "editor/title": conditional,
        "webview/context": conditional,
      }),
      keybindings: conditional,
    }),
  }),
  read("package.json"),
).contributes;

/** The commands in the palette, without `raftLab.` before their ids. */
function shown(contexts: ContextValues): readonly string[] {
  return commands
    .filter(({ command, enablement }) => {
      const item = menus.commandPalette.find((each) => each.command === command);
      return holds(enablement, contexts) && holds(item?.when ?? "true", contexts);
    })
    .map(({ command }) => command.replace("raftLab.", ""));
}

/** The commands that these contexts add to those of the first screen, sorted. */
function added(contexts: ContextValues): readonly string[] {
  const first = shown({});
  return shown(contexts)
    .filter((id) => !first.includes(id))
    .toSorted();
}

function assertShown(contexts: ContextValues, ids: readonly string[]): void {
  const all = shown(contexts);
  assert.deepEqual(
    ids.filter((id) => !all.includes(id)),
    [],
  );
}

function on(...names: readonly string[]): ContextValues {
  return Object.fromEntries(names.map((name) => [`raftLab.${name}`, true]));
}

function editing(resourceFilename: string, language: string): ContextValues {
  const resourceExtname = resourceFilename.slice(resourceFilename.lastIndexOf("."));
  return { resourceFilename, resourceExtname, resourceLangId: language, editorLangId: language };
}

const onPanel = on("panel.hasRun", "panel.hadRun");
const stopped = { ...onPanel, ...on("hasFiles", "hasStoredCluster", "hasLastRun") };
const running = { ...stopped, ...on("running", "hasRunning") };
const states: Readonly<Record<string, ContextValues>> = {
  first: {},
  starting: on("busy"),
  running,
  troubled: {
    ...running,
    ...on("paused", "hasCrashed", "hasFaults", "panel.past", "panel.hasBookmarks"),
  },
  allDown: { ...stopped, ...on("running", "hasCrashed") },
  stopped,
  nextDay: on("hasStoredCluster", "hasLastRun"),
  simulation: { ...onPanel, ...on("running", "hasRunning", "hasFiles", "simulation") },
  tour: { ...onPanel, ...on("tour", "panel.hasBeats") },
  scenario: { ...onPanel, ...on("scenario") },
  savedRun: { ...onPanel, ...on("savedRun", "panel.hasBookmarks") },
  ownNodes: { ...running, ...on("ownNodes") },
  goLab: on("hasGoLab"),
  debugging: {
    ...onPanel,
    ...on("hasGoLab", "savedRun"),
    debugType: "raftLab",
    debugState: "stopped",
  },
  log: editing("127.0.0.1_8000.log", "raft-log"),
  otherLog: editing("etcd.log", "log"),
};

/**
 * What a user asks a cluster by name. If the palette hides a command, it offers a similar one in its place,
 * and Enter runs that: "Restart Node" would crash a node. So these stay while there is a cluster to harm.
 */
const askedByName = [
  "startCluster",
  "stopCluster",
  "crashNode",
  "restartNode",
  "submitEntry",
  "readValue",
  "playOrPause",
  "followAccounts",
  "openReplicatedLog",
  "checkCluster",
  "addNode",
  "removeNode",
  "partition",
  "saveRun",
];

test("the first screen has at most 15 commands, with the ways to begin and to hand in", () => {
  assert(shown({}).length <= 15, shown({}).join());
  assertShown({}, ["startCluster", "startSimulation", "startTour", "playScenario", "openRun"]);
  assertShown({}, ["openWalkthrough", "checkLogs", "writeReport", "markClass", "startOwnNodes"]);
  assertShown({}, ["practise"]);
});

test("with a cluster the palette has at most 21 commands, and 2 more to heal and to close; only one of them pauses", () => {
  const troubledSimulation = { ...states["troubled"], ...states["simulation"] };
  for (const [state, contexts] of Object.entries({ ...states, troubledSimulation })) {
    const max = contexts["raftLab.running"] === true ? 23 : 30;
    assert(shown(contexts).length <= max, `${state}: ${shown(contexts).join()}`);
  }
  assert(shown(running).length <= 21, shown(running).join());
  assert.deepEqual(
    shown(running).filter((id) => /pause|resume/i.test(id)),
    ["playOrPause"],
  );
});

test("what the palette hides while a cluster runs has a key, a button or a menu that the keyboard reaches", () => {
  const panel = join(root, "src/views/panel");
  const buttons = readdirSync(panel, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts") && !name.startsWith("protocol"))
    .map((name) => readFileSync(join(panel, name), "utf8"))
    .join();
  // The context menus of the panel do not count: a Mac has no key that opens them.
  const items = [
    ...keybindings,
    ...menus["view/title"],
    ...menus["view/item/context"],
    ...menus["editor/title"],
  ];
  const isReached = (id: string) =>
    items.some(({ command }) => command === `raftLab.${id}`) ||
    ["command: ", "kind: ", "tool("].some((start) => buttons.includes(`${start}"${id}"`)) ||
    Object.values(titles).some((text) => text.includes(`(command:raftLab.${id})`));
  const never = menus.commandPalette.filter(({ when }) => when === "false");
  const hidden = [
    ...never.map(({ command }) => command.replace("raftLab.", "")),
    ...shown(stopped),
  ];
  assert.deepEqual(
    hidden.filter((id) => !shown(running).includes(id) && !isReached(id)),
    // The quick fix of a problem runs this one.
    ["showFinding"],
  );
});

test("the Explorer's menu has our items only in a workspace with Raft files, but the palette in any", () => {
  const items = (contexts: ContextValues) =>
    menus["explorer/context"].filter(({ when }) =>
      holds(when, { resourceScheme: "file", ...contexts }),
    );
  assert.deepEqual(items({ explorerResourceIsFolder: true }), []);
  assert.deepEqual(items(editing("127.0.0.1_8080.log", "raft-log")), []);
  assert.equal(items({ explorerResourceIsFolder: true, ...on("hasRaftFiles") }).length, 3);
  assertShown({}, ["checkLogs", "playLogs", "markClass"]);
});

test("a teacher can mark a class while a cluster runs", () => {
  assertShown(running, ["markClass"]);
});

test("an open file that is no log adds no command", () => {
  assert.deepEqual(added(editing("README.md", "markdown")), []);
});

test("Start Raft Cluster is always shown, and no other title has its words", () => {
  for (const [state, contexts] of Object.entries(states)) {
    assert(shown(contexts).includes("startCluster"), state);
  }
  const matching = commands.filter(({ title }) =>
    /start.*raft.*cluster/i.test(`Raft Lab: ${titles[title.slice(1, -1)]}`),
  );
  assert.deepEqual(
    matching.map(({ command }) => command),
    ["raftLab.startCluster"],
  );
});

test("whatever state a cluster is in, the commands that are asked by name are shown", () => {
  for (const contexts of Object.values(states)) {
    if (contexts["raftLab.running"] !== true || contexts["raftLab.ownNodes"] === true) continue;
    assertShown(contexts, askedByName);
  }
});

test("no palette, menu or key offers what a student's own nodes cannot do", () => {
  const contexts = { ...running, ...on("ownNodes", "hasCrashed", "hasFaults") };
  const impossible = [
    ...builtInNodeCommands,
    "takeSnapshot",
    "setSpeed",
    "playOrPause",
    "breakFile",
  ];
  const offered = (ids: readonly string[]) => ids.filter((id) => impossible.includes(id));
  assert.deepEqual(offered(shown(contexts)), []);
  assertShown(contexts, [
    ...askedByName.filter((id) => !impossible.includes(id)),
    "runFaultSeries",
  ]);
  const sections = ["node", "entry", "message"].map((webviewSection) => ({
    ...contexts,
    ...on("panel.focused"),
    webviewSection,
    webviewId: "raftLab.panel",
    activeWebviewPanelId: "raftLab.panel",
    view: "raftLab.nodes",
    viewItem: "running",
    nodeState: "running",
  }));
  const items = [
    ...keybindings,
    ...menus["view/title"],
    ...menus["view/item/context"],
    ...menus["webview/context"],
  ];
  const active = items.filter(({ when }) => sections.some((section) => holds(when, section)));
  assert(active.length > 40, `only ${active.length} items`);
  assert.deepEqual(offered(active.map(({ command }) => command.replace("raftLab.", ""))), []);
});

test("the past of a student's own nodes can be played at any speed", () => {
  assertShown({ ...running, ...on("ownNodes", "panel.past") }, ["playOrPause", "setSpeed"]);
});

test("without a cluster, no command that acts on one is shown but Crash Node, which offers to start one", () => {
  const readers = ["startCluster", "playOrPause", "followAccounts", "openReplicatedLog", "saveRun"];
  const acting = askedByName.filter((id) => !readers.includes(id));
  for (const [state, contexts] of Object.entries(states)) {
    if (contexts["raftLab.running"] === true) continue;
    assert.deepEqual(
      shown(contexts).filter((id) => acting.includes(id)),
      contexts["raftLab.savedRun"] === true ? [] : ["crashNode"],
      state,
    );
  }
});

test("the files and the run of a cluster can be opened after it has stopped, and the next day", () => {
  const opening = ["breakFile", "openLastRun", "openNodeAccount", "openReplicatedLog"];
  assertShown(stopped, [...opening, "saveRun"]);
  assert.deepEqual(added(on("hasStoredCluster", "hasLastRun")), opening);
});

test("any run on the panel can be saved, branched and drawn", () => {
  assertShown(onPanel, ["saveRun", "goOnFromHere", "exportPicture", "followAccounts"]);
});

test("Go to Bookmark appears with the first bookmark", () => {
  const ofBookmarks = (contexts: ContextValues) =>
    shown(contexts).filter((id) => id.endsWith("Bookmark"));
  assert.deepEqual(ofBookmarks(onPanel), []);
  assert.deepEqual(ofBookmarks({ ...onPanel, ...on("panel.hasBookmarks") }), ["goToBookmark"]);
});

test("a log brings the commands that read it", () => {
  assertShown(editing("127.0.0.1_8000.log", "raft-log"), ["goToSameEntry", "showOutput"]);
  assertShown(editing("etcd.log", "log"), ["playLogs", "teachForm", "treatAsRaftLog"]);
  assertShown(editing("test.out", "raft-output"), ["playLogs", "restartLanguageServer"]);
  assertShown({ ...running, ...editing("Untitled-1", "plaintext") }, ["playLogs"]);
  assertShown({ ...running, ...editing("mongod.json", "json") }, ["playLogs"]);
});

test("a Go lab brings the commands that record it", () => {
  assertShown(on("hasGoLab"), [
    "checkLab",
    "recordTest",
    "findFailure",
    "runSeedAgain",
    "teachForm",
  ]);
});

test("every command is shown in some state, except those that the palette always hides", () => {
  const ever = new Set(Object.values(states).flatMap(shown));
  assert.deepEqual(
    commands
      .map(({ command }) => command)
      .filter((id) => !ever.has(id.replace("raftLab.", "")))
      .filter((id) => menus.commandPalette.find((each) => each.command === id)?.when !== "false"),
    [],
  );
});

test("a command that the first screen hides still answers its key", () => {
  const answering = keybindings.filter(({ command, when }) => {
    const { enablement = "false" } = commands.find((each) => each.command === command) ?? {};
    return holds(when, {}) && holds(enablement, {});
  });
  for (const id of ["stopCluster", "restartNode", "submitEntry", "openNodeAccount", "saveRun"]) {
    assert(!shown({}).includes(id), id);
    assert(
      answering.some(({ command }) => command === `raftLab.${id}`),
      id,
    );
  }
});
