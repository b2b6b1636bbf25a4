import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { decodeCall } from "../../../../../src/commands/index.ts";
import { pickDifferingLogs } from "../../../../../src/hosts/vscode/cluster/node/differing-logs.ts";
import { until } from "../../../../support/until.ts";
import { crashed, viewOf } from "../../../commands/cluster/three-nodes.ts";
import { recordVscodeCalls } from "../vscode-calls.ts";
import { standInForVscode } from "../vscode-stand-in.ts";
import { editorWindow } from "./editor-window.ts";

standInForVscode();
const vscode = await import("vscode");
const { liveClusterCommands } = await import("../../../../../src/hosts/vscode/cluster/commands.ts");
const { fileStack } = await import("../../../../../src/hosts/vscode/cluster/file-stack.ts");
const { followClusterWithLogs } =
  await import("../../../../../src/hosts/vscode/cluster/follow-cluster-with-logs.ts");
const { columnForPage } = await import("../../../../../src/hosts/vscode/ui/tabs.ts");

const button = { webviewSection: "button" };
const threeLogs = "8000.log | 8001.log | 8002.log";

/** A window with one editor group, and a folder with the files of some nodes. */
async function windowWith(nodes: number, context: TestContext, width = 1000, height = 700) {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-"));
  const logOf = (at: number) => join(folder, `127.0.0.1_${8000 + at}.log`);
  for (let at = 0; at < nodes; at++) {
    await writeFile(logOf(at), "abc");
    await writeFile(join(folder, `node${at + 1}.log`), "");
  }
  const calls = recordVscodeCalls(vscode);
  const window = editorWindow(vscode, width, height);
  const stored = new Map<string, unknown>();
  const state = {
    keys: () => [...stored.keys()],
    get: (key: string) => stored.get(key),
    update: (key: string, value: unknown) => Promise.resolve(void stored.set(key, value)),
  };
  let following = fileStack.start(state);
  context.after(async () => {
    await fileStack.close();
    following.dispose();
    await rm(folder, { recursive: true });
  });
  const run = { description: { about: null } };
  const latest = { run, files: { folder, settled() {} }, watch: { isEnded: true } };
  const labChanges = new vscode.EventEmitter<void>();
  const lab = { latest, latestStarted: latest, onDidChange: labChanges.event };
  const windowContext = { lab, panel: window.panel, channel: { error: assert.fail } };
  Reflect.apply(followClusterWithLogs, undefined, [windowContext]);
  const reload = () => {
    following.dispose();
    following = fileStack.start(state);
  };
  /** Replaces the cluster with one whose nodes have these numbers. */
  const startOver = async (numbers: readonly number[]) => {
    for (let at = 0; at < nodes; at++) await rm(logOf(at));
    for (const at of numbers) await writeFile(logOf(at), "");
    const files = { ...latest.files, filesOf: (at: number) => ({ log: logOf(at) }) };
    const cluster = { known: numbers.map((id) => ({ id })) };
    Object.assign(lab, { latestStarted: { ...latest, files, cluster } });
    labChanges.fire();
  };
  const openLogs = (raw: unknown) =>
    Reflect.apply(liveClusterCommands["raftLab.openReplicatedLog"], undefined, [
      raw,
      { ...windowContext, caller: decodeCall([raw]).caller },
    ]);
  const follow = (name: string, more = {}) =>
    Reflect.apply(liveClusterCommands["raftLab.openNodeAccount"], undefined, [
      { file: `file:${join(folder, name)}`, ...more },
      windowContext,
    ]);
  return { ...window, calls, folder, run, logOf, openLogs, follow, reload, startOver };
}

for (const [from, raw] of Object.entries({
  panel: button,
  palette: undefined,
  program: { all: true },
})) {
  test(`the ${from} opens the logs above each other, to the right of the panel`, async (context) => {
    const window = await windowWith(3, context);
    assert.deepEqual(await window.openLogs(raw), { file: window.logOf(0) });
    assert.equal(await window.screen(), `panel | ${threeLogs}`);
    const stack = [{ size: 233 }, { size: 233 }, { size: 233 }];
    assert.deepEqual(window.layout(), {
      orientation: 0,
      groups: [{ size: 520 }, { size: 480, groups: stack }],
    });
    await window.openLogs(raw);
    assert.equal(await window.screen(), from === "panel" ? "panel" : `panel | ${threeLogs}`);
  });
}

for (const nodes of [1, 2, 4, 9, 10]) {
  test(`the logs of a cluster of ${nodes} get a group each, and the user is told of those beyond three`, async (context) => {
    const window = await windowWith(nodes, context);
    await window.openLogs(button);
    assert.equal(
      await window.screen(),
      ["panel", ...threeLogs.split(" | ").slice(0, nodes)].join(" | "),
    );
    assert.equal(window.calls.texts.join().includes(`3 of ${nodes} logs are open`), nodes > 3);
  });
}

test("in a narrow window, the logs are tabs beside the panel's, and the first is in front", async (context) => {
  const window = await windowWith(3, context, 480);
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel 8002.log 8001.log 8000.log");
  assert.deepEqual(fileStack.logPaths, [window.logOf(0)]);
  assert.match(window.calls.texts.join(), /3 logs are open as tabs/);
  window.panel.show();
  await window.openLogs(button);
  assert.match(await window.screen(), /^[^|]* 8000\.log$/);
});

test("in a narrow window, a program that asks for all logs gets them below the panel", async (context) => {
  const window = await windowWith(3, context, 480, 300);
  await window.openLogs({ all: true });
  assert.deepEqual(
    [await window.screen(), window.layout().orientation],
    [`panel | ${threeLogs}`, 1],
  );
});

test("in a low window, the logs are tabs of one group beside the panel, and close with their button", async (context) => {
  const window = await windowWith(3, context, 1000, 300);
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel | 8002.log 8001.log 8000.log");
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel");
});

test("the logs that differ most open first, and a second press lets the user choose", async (context) => {
  const window = await windowWith(6, context);
  await writeFile(window.logOf(3), "a");
  await writeFile(window.logOf(5), "abX");
  await window.openLogs(button);
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel | 8000.log | 8003.log | 8005.log");
  window.calls.press(4);
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel | 8004.log");
  window.calls.press(1);
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel | 8001.log");
});

test("of equal logs, those of the leader and of a crashed node are chosen", async (context) => {
  const { logOf } = await windowWith(3, context);
  const logs = [...viewOf(["n3", crashed]).nodes.values()].map((node, at) => ({
    node,
    path: logOf(at),
  }));
  assert.deepEqual(await pickDifferingLogs(logs, 2), logs.slice(1));
});

test("a folder without logs is refused", async (context) => {
  const window = await windowWith(0, context);
  assert.match(
    JSON.stringify(await window.openLogs(button)),
    /"refused":.* has no replicated logs/,
  );
});

test("a link opens a node's file in front of its log, never over the panel, and no other file", async (context) => {
  const window = await windowWith(3, context);
  window.panel.show();
  await window.follow("node1.log");
  assert.equal(await window.screen(), "panel | node1.log");
  await window.openLogs(button);
  await window.follow("127.0.0.1_8001.storage");
  await window.follow("notes.md");
  assert.equal(await window.screen(), "panel | 8000.log | 8001.log 8001.storage | 8002.log");
  await window.openLogs(button);
  assert.equal(await window.screen(), `panel | ${threeLogs}`);
});

test("a file takes the focus unless it is told to leave it, with or without the panel", async (context) => {
  const window = await windowWith(3, context);
  const { activated, follow, openLogs } = window;
  await follow("127.0.0.1_8000.storage", { preserveFocus: true });
  assert.deepEqual([await window.screen(), activated], ["8000.storage", []]);
  await openLogs(button);
  await follow("127.0.0.1_8001.storage", { preserveFocus: true });
  assert.match(await window.screen(), /8001.log 8001.storage/);
  await follow("127.0.0.1_8002.storage");
  assert.deepEqual(activated, ["panel", "8002.storage"]);
});

test("the link to the output opens the view only if that shows the run of the file's folder", async (context) => {
  const window = await windowWith(3, context);
  const executed = context.mock.method(vscode.commands, "executeCommand");
  const opens = async (shown: object, name: string, more: object = { preferView: true }) => {
    Object.assign(window.panel, { run: shown });
    executed.mock.resetCalls();
    const result: unknown = await window.follow(name, more);
    const isView = executed.mock.calls.some(
      (call) => call.arguments[0] === "raftLab.followAccounts",
    );
    assert.deepEqual(result, isView ? undefined : { file: join(window.folder, name) });
    return isView ? "view" : "file";
  };
  assert.equal(await opens(window.run, "node1.log"), "view");
  assert.equal(await opens(window.run, "node1.log", {}), "file");
  assert.equal(await opens(window.run, "127.0.0.1_8000.storage"), "file");
  assert.equal(await opens(window.run, "older/node1.log"), "file");
  assert.equal(await opens({}, "node1.log"), "file");
});

for (const nodes of [5, 9]) {
  test(`a program that asks for all logs gets each of ${nodes} in a group of its own`, async (context) => {
    const window = await windowWith(nodes, context);
    await window.openLogs(button);
    assert.deepEqual(await window.openLogs({ all: true }), { file: window.logOf(0) });
    const logs = Array.from({ length: nodes }, (_, at) => `${8000 + at}.log`);
    assert.equal(await window.screen(), ["panel", ...logs].join(" | "));
  });
}

test("a folder without `all` gets three logs, as the list asks for", async (context) => {
  const window = await windowWith(5, context);
  await window.openLogs({ folder: window.folder });
  assert.equal(await window.screen(), `panel | ${threeLogs}`);
});

for (const orientation of [0, 1] as const) {
  test(`the logs use the second of the user's ${["columns", "rows"][orientation]}, and leave a log that was open there`, async (context) => {
    const window = await windowWith(3, context);
    window.setLayout({ orientation, groups: [{ size: 3 }, { size: 7 }] });
    window.openFile(window.logOf(0), 2);
    window.openFile("notes.md", 2);
    await window.openLogs(button);
    assert.equal(await window.screen(), `panel | notes.md ${threeLogs}`);
    assert.equal(window.layout().orientation, orientation);
    await window.openLogs(button);
    assert.equal(await window.screen(), "panel | notes.md 8000.log");
    assert.match(window.calls.texts.join(), /stay open/);
  });
}

test("the user's column before the panel keeps its tab and its width", async (context) => {
  const window = await windowWith(3, context, 1600);
  window.setLayout({ orientation: 0, groups: [{ size: 600 }, { size: 1000 }] });
  window.openFile("notes.md");
  window.panel.show();
  window.move("panel", 2);
  await window.openLogs(button);
  assert.equal(await window.screen(), `notes.md | panel | ${threeLogs}`);
  assert.deepEqual(
    window.layout().groups.map(({ size }) => size),
    [600, 520, 480],
  );
});

test("a double click opens the logs once, and an unsaved log stays open", async (context) => {
  const window = await windowWith(3, context);
  await Promise.all([window.openLogs(button), window.openLogs(button)]);
  assert.equal(await window.screen(), `panel | ${threeLogs}`);
  window.tab("8001.log").isDirty = true;
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel | 8001.log");
});

test("a log that was ever pinned stays open", async (context) => {
  const window = await windowWith(3, context);
  await window.openLogs(button);
  window.pin("8000.log", true);
  window.pin("8002.log", true);
  window.pin("8002.log", false);
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel | 8000.log | 8002.log");
});

test("a log that was moved stays open, even if its group has the old number", async (context) => {
  const window = await windowWith(3, context);
  await window.openLogs(button);
  window.move("8000.log", 3);
  await fileStack.close();
  assert.equal(await window.screen(), "panel | 8000.log");
});

test("a log stays open if the user has moved a tab of the same file onto it", async (context) => {
  const window = await windowWith(3, context);
  await window.openLogs(button);
  window.openFile(window.logOf(0), 4);
  window.move("8000.log", 2);
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel | 8000.log");
});

test("a log in a floating window stays there, and is not opened again", async (context) => {
  const window = await windowWith(3, context);
  await window.openLogs(button);
  window.move("8001.log", window.addWindow());
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel | 8001.log");
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel | 8000.log | 8002.log | 8001.log");
});

test("a log that the user has closed and opened again stays open", async (context) => {
  const window = await windowWith(3, context);
  await window.openLogs(button);
  window.openFile("notes.md", 3);
  window.close("8001.log");
  window.openFile(window.logOf(1), 3);
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel | notes.md 8001.log");
});

test("our logs stay ours when the user closes a group before them", async (context) => {
  const window = await windowWith(3, context);
  await window.openLogs(button);
  window.close("8000.log");
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel | 8001.log | 8002.log | 8000.log");
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel");
});

test("dragging the panel onto a log closes nothing, and that log then opens in a group that is there", async (context) => {
  const window = await windowWith(3, context);
  window.openFile("notes.md");
  await window.openLogs(button);
  window.move("panel", 3);
  assert.equal(await window.screen(), "notes.md | 8000.log | 8001.log panel | 8002.log");
  await window.openLogs(undefined);
  assert.equal(await window.screen(), "notes.md 8001.log | 8000.log | panel | 8002.log");
});

test("a panel that was closed comes back beside the logs, and not in the small group of one", async (context) => {
  const window = await windowWith(3, context);
  await window.openLogs(button);
  window.close("panel");
  assert.equal(await window.screen(), threeLogs);
  window.panel.show();
  assert.equal(await window.screen(), `panel | ${threeLogs}`);
  assert.deepEqual(
    window.layout().groups.map(({ size }) => size),
    [520, 480],
  );
});

test("a page opens in the panel's group instead of a log's", async (context) => {
  const window = await windowWith(3, context);
  await window.openLogs(button);
  Object.assign(vscode.window.tabGroups, { activeTabGroup: window.tab("8002.log").group });
  assert.equal(columnForPage(), 1);
});

test("after a reload of the window, the logs are not opened twice, and are still ours", async (context) => {
  const window = await windowWith(3, context);
  await window.openLogs(button);
  window.reload();
  await window.openLogs({ all: true });
  assert.equal(await window.screen(), `panel | ${threeLogs}`);
  await window.openLogs(button);
  assert.equal(await window.screen(), "panel");
});

test("the logs of a new cluster replace ours of the old one, and take no focus", async (context) => {
  const window = await windowWith(3, context);
  await window.openLogs(button);
  window.pin("8002.log", true);
  await window.startOver([3, 4]);
  await until("the new logs", async () => (await window.screen()).includes("8004") || undefined);
  assert.equal(await window.screen(), "panel | 8003.log | 8004.log | 8002.log");
  assert.deepEqual(window.activated, ["panel"]);
});

test("the panel takes the focus once, and no log becomes the active editor", async (context) => {
  const { activated, openFile, openLogs } = await windowWith(3, context);
  await openLogs(button);
  assert.deepEqual(activated, ["panel"]);
  openFile("notes.md", 3);
  await openLogs(button);
  assert.deepEqual(activated, ["panel", "notes.md", "panel"]);
});

test("our logs make room for a lesson and come back after it, and a pinned one stays", async (context) => {
  const window = await windowWith(3, context);
  await window.openLogs(button);
  window.pin("8000.log", true);
  window.showLesson(true);
  assert.equal(await window.screen(), "panel | 8000.log");
  window.showLesson(false);
  assert.equal(await window.screen(), `panel | ${threeLogs}`);
});

test("logs that were tabs beside the panel's do not come back to cover it after a lesson", async (context) => {
  const window = await windowWith(3, context, 400);
  await window.openLogs(button);
  window.showLesson(true);
  assert.equal(await window.screen(), "panel");
  window.showLesson(false);
  assert.equal(await window.screen(), "panel");
});

test("the logs of an old cluster do not come back after a lesson", async (context) => {
  const window = await windowWith(3, context);
  await window.openLogs(button);
  window.showLesson(true);
  await window.screen();
  await window.startOver([3, 4]);
  window.showLesson(false);
  assert.equal(await window.screen(), "panel");
});
