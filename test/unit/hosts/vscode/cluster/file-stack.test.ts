import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { pickDifferingLogs } from "../../../../../src/hosts/vscode/cluster/node/differing-logs.ts";
import { crashed, viewOf } from "../../../commands/cluster/three-nodes.ts";
import { recordVscodeCalls } from "../vscode-calls.ts";
import { standInForVscode } from "../vscode-stand-in.ts";
import { editorWindow } from "./editor-window.ts";

standInForVscode();
const vscode = await import("vscode");
const { liveClusterCommands } = await import("../../../../../src/hosts/vscode/cluster/commands.ts");
const { fileStack } = await import("../../../../../src/hosts/vscode/cluster/file-stack.ts");

const button = { webviewSection: "button" };
const threeLogs = "8000.log | 8001.log | 8002.log";

/** A window with one editor group, and a folder with the files of some nodes. */
async function windowWith(nodes: number, context: TestContext, width = 1000) {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-"));
  const logOf = (at: number) => join(folder, `127.0.0.1_${8000 + at}.log`);
  for (let at = 0; at < nodes; at++) {
    await writeFile(logOf(at), "abc");
    await writeFile(join(folder, `node${at + 1}.log`), "");
  }
  const calls = recordVscodeCalls(vscode);
  const window = editorWindow(vscode, width);
  context.after(async () => {
    await fileStack.close();
    await rm(folder, { recursive: true });
  });
  const latest = { files: { folder, settled() {} }, watch: { isEnded: true } };
  const windowContext = { lab: { latest, latestStarted: latest }, panel: window.panel };
  const openLogs = (raw: unknown) =>
    Reflect.apply(liveClusterCommands["raftLab.openReplicatedLog"], undefined, [
      raw,
      windowContext,
    ]);
  const follow = (name: string) =>
    Reflect.apply(liveClusterCommands["raftLab.openNodeAccount"], undefined, [
      { file: `file:${join(folder, name)}` },
      windowContext,
    ]);
  return { ...window, calls, logOf, openLogs, follow };
}

for (const [from, raw] of Object.entries({
  panel: button,
  palette: undefined,
  list: { all: true },
})) {
  test(`the ${from} opens the logs above each other, to the right of the panel`, async (context) => {
    const window = await windowWith(3, context);
    assert.deepEqual(await window.openLogs(raw), { file: window.logOf(0) });
    assert.equal(await window.screen(), `panel | ${threeLogs}`);
    const stack = [{ size: 1 }, { size: 1 }, { size: 1 }];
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

test("in a narrow window, the logs go below the panel", async (context) => {
  const window = await windowWith(3, context, 480);
  await window.openLogs(button);
  assert.deepEqual([window.layout().orientation, window.layout().groups.length], [1, 4]);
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

for (const orientation of [0, 1] as const) {
  test(`closing the logs restores the user's ${["columns", "rows"][orientation]}, and a log that was open there`, async (context) => {
    const window = await windowWith(3, context);
    window.setLayout({ orientation, groups: [{ size: 3 }, { size: 7 }] });
    window.openFile(window.logOf(0), 2);
    window.openFile("notes.md", 2);
    const own = window.layout();
    await window.openLogs(button);
    assert.equal(await window.screen(), `panel | 8000.log notes.md | ${threeLogs}`);
    window.close(window.tabs().slice(3));
    assert.equal(await window.screen(), "panel | 8000.log notes.md");
    assert.deepEqual(window.layout(), own);
  });
}

test("a page gets the earlier layout back, and an unsaved log stays open", async (context) => {
  const window = await windowWith(3, context);
  await Promise.all([window.openLogs(button), window.openLogs(button)]);
  window.openFile("notes.md");
  assert.equal(await window.screen(), `panel notes.md | ${threeLogs}`);
  Object.assign(window.tabs()[3] ?? {}, { isDirty: true });
  window.open("report", new vscode.TabInputCustom(vscode.Uri.file("report"), ""), 4);
  assert.equal(await window.screen(), "panel notes.md 8001.log report");
});

test("a panel that was closed does not come back in the small group of a log", async (context) => {
  const window = await windowWith(3, context);
  await window.openLogs(button);
  window.close(window.tabs().slice(0, 1));
  assert.equal(await window.screen(), threeLogs);
  window.panel.show();
  assert.equal(await window.screen(), "8000.log panel");
});

test("logs that a reload of the window has brought back are not opened twice", async (context) => {
  const window = await windowWith(3, context);
  window.setLayout({ orientation: 0, groups: [{}, { groups: [{}, {}, {}] }] });
  window.panel.show();
  for (const at of [0, 1, 2]) window.openFile(window.logOf(at), at + 2);
  await window.openLogs({ all: true });
  assert.equal(await window.screen(), `panel | ${threeLogs}`);
});

test("the panel takes the focus once, and no log becomes the active editor", async (context) => {
  const { activated, openLogs } = await windowWith(3, context);
  await openLogs(button);
  assert.deepEqual(activated, ["panel"]);
});
