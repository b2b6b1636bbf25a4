import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as v from "valibot";
import { panelCommandProperties, panelCommands } from "../../../../src/views/panel/index.ts";
import { clauseHolds, type ContextValues } from "../../../../src/commands/host/when-clause.ts";
import { recordVscodeCalls } from "./vscode-calls.ts";
import { standInForVscode } from "./vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { moreItems, showMore } = await import("../../../../src/hosts/vscode/window/more-command.ts");

// Tests which commands the palette and its More… show, by the clauses of package.json.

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
        commandPalette: v.array(
          v.object({ ...conditional.item.entries, group: v.exactOptional(v.string()) }),
        ),
        "explorer/context": conditional,
        "editor/context": conditional,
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

function underMore(contexts: ContextValues): readonly string[] {
  return moreItems({ commands, menus }, contexts).flatMap(
    ({ command }) => command?.replace("raftLab.", "") ?? [],
  );
}

/** The commands in the palette or under More…. */
function offered(contexts: ContextValues): readonly string[] {
  return [...new Set([...shown(contexts), ...underMore(contexts)])];
}

/** The commands that these contexts add to those of the first screen, sorted. */
function added(contexts: ContextValues): readonly string[] {
  const first = offered({});
  return offered(contexts)
    .filter((id) => !first.includes(id))
    .toSorted();
}

function assertOffered(contexts: ContextValues, ids: readonly string[]): void {
  const all = offered(contexts);
  assert.deepEqual(
    ids.filter((id) => !all.includes(id)),
    [],
  );
}

function titleOf(id: string): string {
  return titles[`command.${id}`] ?? assert.fail(id);
}

/** The rows for "Raft", as VS Code sorts them. It adds a command for each view of the side bar. */
function rows(contexts: ContextValues): readonly string[] {
  const views = ["Your Lab", "Nodes", "Practice"];
  const focusing = views.map((view) => `Focus on ${view} View`);
  return [...shown(contexts).map(titleOf), ...focusing].toSorted();
}

/** The palette has room for this many rows in a window of 1366×768. */
const rowsInSight = 12;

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
  branch: { ...running, ...on("simulation", "panel.hidesCluster", "hasFaults") },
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

/** What a user asks a cluster by name. These are offered in any state of the cluster, and say what is missing. */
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

test("before a start, the palette has the way into the lab, and one command for each other kind of user", () => {
  assert.deepEqual(shown({}).map(titleOf).toSorted(), [
    "Crash Node",
    "Mark a Class…",
    "More…",
    "Play These Logs",
    "Practise",
    "Start My Own Nodes…",
    "Start Raft Cluster",
    "Submit Entry",
    "Take the Guided Tour",
    "Write Lab Report…",
  ]);
  assert(shown(on("hasGoLab")).includes("checkLab"));
  assertOffered({}, ["startSimulation", "playScenario", "openRun", "openWalkthrough", "checkLogs"]);
});

test("before a start, Start Raft Cluster is in sight, whatever the workspace holds and whichever file is open", () => {
  const workspace = on("hasStoredCluster", "hasLastRun", "hasGoLab", "hasRaftFiles");
  for (const language of ["markdown", "plaintext", "go", "log", "raft-log"]) {
    const all = rows({ ...workspace, ...editing("a.log", language) });
    assert(all.slice(0, rowsInSight).includes("Start Raft Cluster"), all.join());
  }
});

test("above the panel of a cluster, the commands of the main path are in sight", () => {
  const main = ["stopCluster", "crashNode", "restartNode", "openReplicatedLog"];
  for (const state of ["running", "troubled", "allDown"]) {
    const all = rows({ ...states[state], activeWebviewPanelId: "raftLab.panel" });
    // Heal adds a row while the network has a fault.
    const inSight = all.filter((title) => title !== "Heal").slice(0, rowsInSight);
    for (const id of [...main, "startCluster", "partition", "submitEntry"])
      assert(inSight.includes(titleOf(id)), `${state}: ${id}`);
  }
});

test("the palette never has more than 13 of our commands, and only one command pauses", () => {
  for (const [state, contexts] of Object.entries(states)) {
    assert(shown(contexts).length <= 13, `${state}: ${shown(contexts).join()}`);
  }
  assert.deepEqual(
    offered(running).filter((id) => /pause|resume/i.test(id)),
    ["playOrPause"],
  );
});

test("the palette has Heal and Back to Your Cluster only while they apply", () => {
  const extra = (...names: readonly string[]) =>
    shown({ ...running, ...on(...names) }).filter((id) => !shown(running).includes(id));
  assert.deepEqual(extra("hasFaults"), ["healEverything"]);
  assert.deepEqual(extra("simulation", "panel.hidesCluster"), ["backToCluster"]);
  assert.deepEqual(extra("panel.past", "simulation"), []);
});

test("the palette pauses our own cluster, and opens the logs of raftos", () => {
  const own = { ...running, ...on("ownNodes") };
  assert(shown(running).includes("playOrPause"));
  assert(!shown(own).includes("playOrPause") && !shown(own).includes("openReplicatedLog"));
  assert(shown({ ...own, ...on("raftos") }).includes("openReplicatedLog"));
});

test("More… lists its commands under headings, and runs the chosen one without an argument", async () => {
  const calls = recordVscodeCalls(vscode);
  const executed: unknown[] = [];
  Object.assign(vscode.commands, { executeCommand: (...call: unknown[]) => executed.push(call) });
  const translated = commands.map((each) => {
    return { ...each, title: { value: titles[each.title.slice(1, -1)] ?? "" } };
  });
  await showMore({ commands: translated, menus }, {});
  assert.deepEqual(executed, []);
  calls.press(1);
  await showMore({ commands: translated, menus }, on("scenario"));
  assert.deepEqual(calls.shown.at(-1)?.choices.slice(0, 2), ["On the panel", "Close Lesson"]);
  assert.deepEqual(executed, [["raftLab.closeScenario", undefined, { calledBy: "more" }]]);
});

test("More… offers Start Over… only while our own cluster runs", () => {
  const offering = Object.entries(states).filter(([, contexts]) =>
    moreItems({ commands, menus }, contexts).some(({ label }) => label === "Start Over…"),
  );
  assert.deepEqual(
    offering.map(([state]) => state),
    ["running", "troubled", "allDown"],
  );
});

test("the conditions under More… name only contexts that it knows", () => {
  for (const { command, when, group } of menus.commandPalette) {
    assert(group !== undefined || !when.includes("raftLab.inMore"), command);
    if (group === undefined) continue;
    const { enablement } = commands.find((each) => each.command === command) ?? assert.fail();
    // Under More…, such a condition holds whatever else it names.
    const condition = when.endsWith("|| raftLab.inMore") ? "" : when;
    const names = `${condition} ${enablement}`.replaceAll(/[=!]= \S+/g, "").match(/[\w.]+/g) ?? [];
    for (const name of names) assert.match(name, /^(?:raftLab\..+|editorLangId|debugType|true)$/);
  }
});

test("what neither the palette nor More… offers while a cluster runs has a key, a button or a menu that the keyboard reaches", () => {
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
    ...offered(stopped),
  ];
  assert.deepEqual(
    hidden.filter((id) => !offered(running).includes(id) && !isReached(id)),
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
  assertOffered({}, ["checkLogs", "playLogs", "markClass"]);
});

test("the editor's menu has no item of ours for a text in an unrelated workspace", () => {
  const count = (contexts: ContextValues) =>
    menus["editor/context"].filter(({ when }) => holds(when, contexts)).length;
  const notes = { resourceExtname: ".txt", resourceLangId: "plaintext" };
  assert.equal(count(notes), 0);
  assert.equal(count({ ...notes, ...on("hasRaftFiles") }), 1);
  assert.equal(count({ ...notes, resourceLangId: "raft-output" }), 1);
});

test("a teacher can mark a class while a cluster runs", () => {
  assertOffered(running, ["markClass"]);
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

test("whatever state a cluster is in, the commands that are asked by name are offered", () => {
  for (const contexts of Object.values(states)) {
    if (contexts["raftLab.running"] !== true || contexts["raftLab.ownNodes"] === true) continue;
    assertOffered(contexts, askedByName);
  }
});

test("no palette, menu or key offers what a student's own nodes cannot do", () => {
  const contexts = { ...running, ...on("ownNodes", "hasCrashed", "hasFaults") };
  const impossible = [
    ...panelCommands.filter((name) => panelCommandProperties[name].needs === "builtInNodes"),
    "takeSnapshot",
    "setSpeed",
    "playOrPause",
    "breakFile",
  ];
  const impossibleIn = (ids: readonly string[]) => ids.filter((id) => impossible.includes(id));
  assert.deepEqual(impossibleIn(offered(contexts)), []);
  assertOffered(contexts, [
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
  assert.deepEqual(impossibleIn(active.map(({ command }) => command.replace("raftLab.", ""))), []);
});

test("the past of a student's own nodes can be played at any speed", () => {
  assertOffered({ ...running, ...on("ownNodes", "panel.past") }, ["playOrPause", "setSpeed"]);
});

test("without a cluster, no command that acts on one is offered but Crash Node and Submit Entry, which offer to start one", () => {
  const readers = ["startCluster", "playOrPause", "followAccounts", "openReplicatedLog", "saveRun"];
  const acting = askedByName.filter((id) => !readers.includes(id));
  for (const [state, contexts] of Object.entries(states)) {
    if (contexts["raftLab.running"] === true) continue;
    assert.deepEqual(
      offered(contexts).filter((id) => acting.includes(id)),
      contexts["raftLab.savedRun"] === true ? ["submitEntry"] : ["crashNode", "submitEntry"],
      state,
    );
  }
});

test("the files and the run of a cluster can be opened after it has stopped, and the next day", () => {
  const opening = ["breakFile", "openLastRun", "openNodeAccount", "openReplicatedLog"];
  assertOffered(stopped, [...opening, "saveRun"]);
  assert.deepEqual(added(on("hasStoredCluster", "hasLastRun")), opening);
});

test("any run on the panel can be saved, branched and drawn", () => {
  assertOffered(onPanel, ["saveRun", "goOnFromHere", "exportPicture", "followAccounts"]);
});

test("Go to Bookmark appears with the first bookmark", () => {
  const ofBookmarks = (contexts: ContextValues) =>
    offered(contexts).filter((id) => id.endsWith("Bookmark"));
  assert.deepEqual(ofBookmarks(onPanel), []);
  assert.deepEqual(ofBookmarks({ ...onPanel, ...on("panel.hasBookmarks") }), ["goToBookmark"]);
});

test("a log brings the commands that read it", () => {
  assertOffered(editing("127.0.0.1_8000.log", "raft-log"), ["goToSameEntry", "showOutput"]);
  assertOffered(editing("etcd.log", "log"), ["playLogs", "teachForm", "treatAsRaftLog"]);
  assertOffered(editing("test.out", "raft-output"), ["playLogs", "restartLanguageServer"]);
  assertOffered({ ...running, ...editing("Untitled-1", "plaintext") }, ["playLogs"]);
  assertOffered({ ...running, ...editing("mongod.json", "json") }, ["playLogs"]);
});

test("a Go lab brings the commands that record it", () => {
  assertOffered(on("hasGoLab"), [
    "checkLab",
    "recordTest",
    "findFailure",
    "runSeedAgain",
    "teachForm",
  ]);
});

test("every command is offered in some state, except those that the palette always hides", () => {
  const ever = new Set(Object.values(states).flatMap(offered));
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
  for (const id of ["stopCluster", "restartNode", "openNodeAccount", "saveRun"]) {
    assert(!shown({}).includes(id), id);
    assert(
      answering.some(({ command }) => command === `raftLab.${id}`),
      id,
    );
  }
});
