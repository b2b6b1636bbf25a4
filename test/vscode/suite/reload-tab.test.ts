import assert from "node:assert/strict";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { setup, suite, teardown, test } from "mocha";
import * as vscode from "vscode";
import { reloadIfVisible } from "../../../src/hosts/vscode/logs/node/reload-tab.ts";
import { folderWith } from "../../support/logs-in-editor.ts";

/** The labels of the tabs, as the window has them now. The one in front has a star. */
async function tabs(): Promise<readonly string[]> {
  await vscode.commands.executeCommand("vscode.getEditorLayout");
  const { tabs: all } = vscode.window.tabGroups.activeTabGroup;
  return all.map(({ label, isActive }) => (isActive ? `*${label}` : label));
}

suite("the reload of a tab", () => {
  let stale = "";

  setup(async () => {
    const folder = await folderWith({ "first.txt": "", "second.txt": "", "stale.txt": "" });
    for (const name of ["first.txt", "second.txt", "stale.txt"]) {
      const uri = vscode.Uri.file(join(folder, name));
      await vscode.window.showTextDocument(uri, { preview: false });
      stale = uri.toString();
    }
  });

  teardown(() => vscode.commands.executeCommand("workbench.action.closeAllEditors"));

  /** The extension host stalls while the window runs the user's command, and so learns of it too late. */
  async function reloadJustAfter(command: string): Promise<void> {
    const running = vscode.commands.executeCommand(command);
    // The request leaves in a later turn of the event loop.
    await setTimeout(2);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
    await Promise.all([running, reloadIfVisible(stale)]);
  }

  test("leaves the tabs as they are", async () => {
    await reloadIfVisible(stale);
    assert.deepEqual(await tabs(), ["first.txt", "second.txt", "*stale.txt"]);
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
