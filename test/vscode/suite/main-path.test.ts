import assert from "node:assert/strict";
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite, suiteTeardown, test } from "mocha";
import * as vscode from "vscode";
import type { Stored } from "../../../src/hosts/vscode/ui/api.ts";
import { until } from "../../support/until.ts";
import {
  logFileNames,
  show,
  threeLogs,
  validLogText,
  waitForDiagnostics,
} from "../../support/logs-in-editor.ts";
import { hastenElection, startCluster } from "../../support/host-cluster.ts";

const { executeCommand } = vscode.commands;

// This uses only VS Code's API, so that a desktop runs all of it, with the file events of its own system.
suite("the main path", () => {
  suiteTeardown(async () => {
    await executeCommand("raftLab.stopCluster");
    await executeCommand("workbench.action.closeAllEditors");
    await executeCommand("workbench.action.editorLayoutSingle");
  });

  test("an entry arrives in logs that were open before the leader crashed, and causes no error", async () => {
    const { folder } = await startCluster(3);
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
      await hastenElection(first.node);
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

  test("an entry that differs from the other logs gets a diagnostic", async () => {
    const log = join(await threeLogs(), logFileNames[0] ?? "");
    await writeFile(log, validLogText.replace('"y": 2', '"y": 7'));
    await show(log);
    const [found] = await waitForDiagnostics(log, 1);
    assert.equal(found?.code, "log-matching");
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
