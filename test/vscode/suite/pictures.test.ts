import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { suite, suiteTeardown, test } from "mocha";
import * as vscode from "vscode";
import type { PictureExported } from "../../../src/hosts/vscode/ui/api.ts";
import { choose, click, hasWindow, rightClick, saveAs } from "../../support/window-control.ts";
import { until } from "../../support/until.ts";

const { executeCommand } = vscode.commands;

function folder(): string {
  return vscode.workspace.workspaceFolders?.[0]?.uri.fsPath ?? assert.fail();
}

suite("Export Picture", function () {
  this.timeout(60_000);

  suiteTeardown(async () => {
    await executeCommand("raftLab.closeSimulation");
    await executeCommand("workbench.action.closeAllEditors");
    await executeCommand("notifications.clearAll");
  });

  test("what the panel shows is saved as an SVG, or painted by its page as a PNG", async () => {
    const exported = (name: string, picture: string) => {
      const uri = vscode.Uri.file(join(folder(), name));
      return executeCommand<PictureExported>("raftLab.exportPicture", { uri, picture });
    };
    await executeCommand("raftLab.startSimulation", { size: 3, seed: 7, speed: 10 });
    await executeCommand("raftLab.runUntil", { until: "leader" });
    const { file } = await exported("an election.svg", "time");
    assert.match(await readFile(file, "utf8"), /^<svg .*<title>What happened .*>leader, term 1</s);

    await executeCommand("workbench.action.closeAllEditors");
    const painted = await exported("cluster.png", "cluster");
    const png = await readFile(painted.file);
    assert.equal(png.toString("latin1", 1, 4), "PNG");
    const size = [png.readUInt32BE(16), png.readUInt32BE(20)];
    assert.deepEqual(size, [2 * painted.width, 2 * painted.height]);

    const answer = await executeCommand("raftLab.exportPicture", join(folder(), "cluster.txt"));
    assert.deepEqual(answer, { refused: "The file name must end in .svg or .png." });
  });

  test("the menu of the logs exports the logs, and Open shows them", async function () {
    if (!hasWindow) this.skip();
    await executeCommand("notifications.clearAll");
    await executeCommand("raftLab.showPanel");
    await rightClick(".log-table-caption");
    await click(".monaco-menu .action-label:has-text('Export Picture')");
    await choose("PNG");
    await saveAs(join(folder(), "the logs"));
    await until("the picture", () => existsSync(join(folder(), "the logs.png")) || undefined);
    await executeCommand("notifications.showList");
    await click(".notifications-center .monaco-button:has-text('Open')");
    await until("the picture to be shown", () => {
      const { label } = vscode.window.tabGroups.activeTabGroup.activeTab ?? {};
      return Promise.resolve(label === "the logs.png" ? true : undefined);
    });
  });
});
