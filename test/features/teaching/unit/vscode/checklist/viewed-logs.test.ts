import assert from "node:assert/strict";
import { test } from "node:test";
import type { Memento } from "vscode";
import { standInForVscode } from "../../../../../unit/hosts/vscode/vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { ViewedLogs } =
  await import("../../../../../../src/features/teaching/vscode/checklist/viewed-logs.ts");

const logs = ["127.0.0.1_8000.log", "127.0.0.1_8001.log"] as const;

test("a log that is opened during a check stays seen when the earlier ones are forgotten", () => {
  const file = (path: string) => ({ path, fsPath: path });
  const group: { activeTab?: unknown } = {};
  const changes = new vscode.EventEmitter<void>();
  Object.assign(vscode.Uri, {
    file,
    joinPath: ({ path }: { path: string }, name: string) => file(`${path}/${name}`),
  });
  Object.assign(vscode.window, { tabGroups: { all: [group], onDidChangeTabs: changes.event } });
  const glanceAt = (name: string): void => {
    for (const input of [new vscode.TabInputText(vscode.Uri.file(`/lab/${name}`)), undefined]) {
      group.activeTab = { input };
      changes.fire();
    }
  };
  const state: Memento = { keys: () => [], get: () => undefined, update: async () => {} };
  const seen = new ViewedLogs(state, () => {});

  glanceAt(logs[0]);
  const earlier = seen.paths;
  glanceAt(logs[1]);
  assert.deepEqual(seen.among("/lab", logs), logs);
  seen.forget(earlier);
  assert.deepEqual(seen.among("/lab", logs), [logs[1]]);

  // The step's button could show nothing new for a log that is in front.
  group.activeTab = { input: new vscode.TabInputText(vscode.Uri.file(`/lab/${logs[0]}`)) };
  changes.fire();
  seen.forget(seen.paths);
  assert.deepEqual(seen.among("/lab", logs), [logs[0]], "a log that is still in sight counts");
});
