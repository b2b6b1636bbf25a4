import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import type { CodeLens } from "vscode";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { StaleLogs } = await import("../../../../../src/hosts/vscode/logs/node/stale-logs.ts");

/** A window with a log in front of its only group. */
function windowWithLog(t: TestContext, isActive: boolean) {
  t.mock.timers.enable({ apis: ["setTimeout", "Date"] });
  t.after(() => Object.assign(vscode.window, { activeTextEditor: undefined }));
  const uri = { toString: () => "file:log" };
  const document = { uri, version: 1, isDirty: false, lineCount: 4 };
  const group = { viewColumn: 1, isActive, activeTab: {} };
  group.activeTab = { input: Reflect.construct(vscode.TabInputText, [uri]), group };
  const groupChanges = new vscode.EventEmitter<void>();
  const ignore = () => ({ dispose() {} });
  const executed: string[] = [];
  const item = { text: "", show() {}, dispose: () => (item.text = "") };
  const handlers = {
    click: () => Promise.resolve(),
    lenses: (_document: object): readonly CodeLens[] => [],
  };
  Object.assign(vscode.workspace, {
    textDocuments: [document],
    onDidCloseTextDocument: ignore,
    onDidChangeTextDocument: ignore,
    onDidOpenTextDocument: ignore,
  });
  Object.assign(vscode.window, {
    activeTextEditor: isActive ? { document } : undefined,
    onDidChangeActiveTextEditor: ignore,
    createStatusBarItem: () => item,
    tabGroups: { all: [group], onDidChangeTabs: ignore, onDidChangeTabGroups: groupChanges.event },
  });
  Object.assign(vscode.commands, {
    registerCommand: (_id: string, click: () => Promise<void>) => (handlers.click = click),
    executeCommand: (id: string) => id !== "vscode.getEditorLayout" && executed.push(id),
  });
  Object.assign(vscode.languages, {
    registerCodeLensProvider: (_selector: string, provider: { provideCodeLenses: () => [] }) =>
      (handlers.lenses = provider.provideCodeLenses),
  });
  const logs = new StaleLogs(
    (each) => Object.is(each, document),
    (error) => assert.fail(String(error)),
  );
  return {
    document,
    click: () => handlers.click(),
    status: () => item.text,
    offeredLines: () => handlers.lenses(document).map(({ range }) => Reflect.get(range, "line")),
    report: (version: number) => logs.add({ uri: uri.toString(), version }),
    leave() {
      group.isActive = false;
      Object.assign(vscode.window, { activeTextEditor: undefined });
      groupChanges.fire();
    },
    async executed(afterMillis = 2_500) {
      await setImmediate();
      t.mock.timers.tick(afterMillis);
      await setImmediate();
      return executed;
    },
  };
}

test("a stale log in another group is reloaded once", async (t) => {
  const window = windowWithLog(t, false);
  window.report(1);
  await window.executed();
  window.leave();
  assert.deepEqual(await window.executed(), ["_workbench.open"]);
});

test("a log that VS Code has loaded meanwhile is not reloaded", async (t) => {
  const window = windowWithLog(t, false);
  window.report(1);
  window.document.version = 2;
  assert.deepEqual(await window.executed(), []);
});

test("the active log gets an offer at its end, and is reloaded when the user leaves it", async (t) => {
  const window = windowWithLog(t, true);
  window.report(1);
  assert.deepEqual([await window.executed(), window.offeredLines()], [[], [3]]);
  window.leave();
  assert.deepEqual(await window.executed(500), [], "the user may come back at once");
  assert.deepEqual([await window.executed(), window.offeredLines()], [["_workbench.open"], []]);
});

for (const isDirty of [false, true]) {
  test(`a click on the offer ${isDirty ? "drops no edit" : "reverts the log"}`, async (t) => {
    const window = windowWithLog(t, true);
    window.report(1);
    await window.executed();
    window.document.isDirty = isDirty;
    await window.click();
    assert.deepEqual(await window.executed(), isDirty ? [] : ["workbench.action.files.revert"]);
    assert.deepEqual(window.offeredLines(), []);
  });
}

test("the status bar offers the reload, too, because a large file gets no lens", async (t) => {
  const shown = windowWithLog(t, true);
  shown.report(1);
  await shown.executed();
  assert.match(shown.status(), /The file has changed\. Reload/);
  await shown.click();
  assert.equal(shown.status(), "");
});
