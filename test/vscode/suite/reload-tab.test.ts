import assert from "node:assert/strict";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { setup, suite, teardown, test } from "mocha";
import * as vscode from "vscode";
import { reloadIfInactive } from "../../../src/hosts/vscode/logs/node/reload-tab.ts";
import { folderWith } from "../../support/logs-in-editor.ts";
import { hasWindow, press } from "../../support/window-control.ts";
import { until } from "../../support/until.ts";

const { executeCommand } = vscode.commands;
const { One, Two } = vscode.ViewColumn;

/** The labels of the first group's tabs, as the window has them now. The one in front has a star. */
async function tabs(): Promise<readonly string[]> {
  await executeCommand("vscode.getEditorLayout");
  const group = vscode.window.tabGroups.all.find(({ viewColumn }) => viewColumn === One);
  return group?.tabs.map(({ label, isActive }) => (isActive ? `*${label}` : label)) ?? [];
}

suite("the reload of a tab", () => {
  let stale = vscode.Uri.file("");

  setup(async () => {
    const folder = await folderWith({ "first.txt": "", "second.txt": "", "stale.txt": "" });
    for (const name of ["first.txt", "second.txt", "stale.txt"]) {
      stale = vscode.Uri.file(join(folder, name));
      await vscode.window.showTextDocument(stale, { preview: false, viewColumn: One });
    }
    await vscode.window.showTextDocument(vscode.Uri.file(join(folder, "first.txt")), {
      viewColumn: Two,
    });
  });

  teardown(async () => {
    await vscode.workspace.saveAll();
    await executeCommand("workbench.action.closeAllEditors");
  });

  /** The extension host stalls while the user goes to the tab's group, and so learns of it too late. */
  async function reloadJustAfter(...commands: readonly string[]): Promise<void> {
    const running = ["workbench.action.focusFirstEditorGroup", ...commands].map((command) =>
      executeCommand(command),
    );
    // The request leaves in a later turn of the event loop.
    await setTimeout(2);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
    await Promise.all([...running, reloadIfInactive(stale)]);
  }

  test("leaves the tabs and the active group as they are", async () => {
    assert(await reloadIfInactive(stale));
    assert.deepEqual(await tabs(), ["first.txt", "second.txt", "*stale.txt"]);
    assert.equal(vscode.window.tabGroups.activeTabGroup.viewColumn, Two);
  });

  test("leaves the active editor alone", async () => {
    await vscode.window.showTextDocument(stale, { viewColumn: One });
    assert.equal(await reloadIfInactive(stale), false);
  });

  test("does not take the keyboard from a user who enters the tab at the same moment", async function () {
    if (!hasWindow) this.skip();
    await reloadJustAfter();
    await press("7");
    const document = await vscode.workspace.openTextDocument(stale);
    await until("the key", () => document.getText() === "7" || undefined, 10);
  });

  test("does not undo a switch to another tab at the same moment", async () => {
    await reloadJustAfter("workbench.action.firstEditorInGroup");
    assert.deepEqual(await tabs(), ["*first.txt", "second.txt", "stale.txt"]);
  });

  test("does not reopen a tab that is closed at the same moment", async () => {
    await reloadJustAfter("workbench.action.closeActiveEditor");
    assert.deepEqual(await tabs(), ["first.txt", "*second.txt"]);
  });
});
