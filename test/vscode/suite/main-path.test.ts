import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { suite, suiteTeardown, test } from "mocha";
import * as vscode from "vscode";
import type { Started, Stored } from "../../../src/hosts/vscode/ui/api.ts";
import { runsFewerCases } from "../../support/case-count.ts";
import { hasWindow } from "../../support/window-control.ts";
import { until } from "../../support/until.ts";

const { executeCommand } = vscode.commands;

// This uses only VS Code's API, so that a desktop runs all of it, with the file events of its own system.
suite("the main path", () => {
  suiteTeardown(async () => {
    await executeCommand("raftLab.stopCluster");
    await executeCommand("workbench.action.closeAllEditors");
    await executeCommand("workbench.action.editorLayoutSingle");
  });

  test("an entry arrives in logs that were open before the leader crashed, and causes no error", async function () {
    // Where tests can click, test/window/new-user.test.ts takes the same steps.
    if (hasWindow && runsFewerCases) this.skip();
    const { folder } = await executeCommand<Started>("raftLab.startCluster", {
      size: 3,
      startAnew: true,
    });
    const errors: string[] = [];
    const listening = vscode.languages.onDidChangeDiagnostics(({ uris }) => {
      for (const uri of uris.filter(({ fsPath }) => isIn(folder, fsPath))) {
        const found = vscode.languages.getDiagnostics(uri);
        errors.push(...found.filter(isError).map(({ message }) => message));
      }
    });
    try {
      const first = await executeCommand<Stored>("raftLab.submitEntry", "x=1");
      await executeCommand("raftLab.openReplicatedLog", { all: true });
      await logsShow(3, '{"x": 1}');
      await executeCommand("raftLab.crashNode", first.node);
      const second = await executeCommand<Stored>("raftLab.submitEntry", "x=4711");
      assert(second.term > first.term, JSON.stringify(second));
      await logsShow(2, '{"x": 4711}');
      await executeCommand("raftLab.restartNode", first.node);
      await logsShow(3, '{"x": 4711}');
      for (const name of (await readdir(folder)).filter((each) => /_\d+\.log$/.test(each))) {
        await isShownAsCommitted(vscode.Uri.file(join(folder, name)));
      }
      assert.deepEqual(errors, []);
    } finally {
      listening.dispose();
    }
  });
});

function isIn(folder: string, path: string): boolean {
  return path.startsWith(vscode.Uri.file(folder).fsPath);
}

function isError({ severity }: vscode.Diagnostic): boolean {
  return severity === vscode.DiagnosticSeverity.Error;
}

function logsShow(count: number, text: string): Promise<true> {
  return until(`${count} open logs with ${text}`, () => {
    const logs = vscode.window.visibleTextEditors.filter(
      ({ document }) => document.languageId === "raft-log" && document.getText().includes(text),
    );
    return logs.length === count || undefined;
  });
}

/** This needs the node's newest `.state_machine`, so the language server has compared the files by then. */
function isShownAsCommitted(log: vscode.Uri): Promise<true> {
  return until(`${log.path} to be shown as committed`, async () => {
    // The API cannot read decorations. The hover of the last entry says the same as its mark.
    const { lineCount } = await vscode.workspace.openTextDocument(log);
    const last = new vscode.Position(lineCount - 2, 1);
    const hovers = await executeCommand<vscode.Hover[]>("vscode.executeHoverProvider", log, last);
    const parts = hovers.flatMap(({ contents }) => contents);
    return (
      parts.some((part) => typeof part !== "string" && part.value.includes("Committed")) ||
      undefined
    );
  });
}
