import assert from "node:assert/strict";
import { access, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { suite, teardown, test } from "mocha";
import * as vscode from "vscode";
import type { FormTaught, LogsPlayed } from "../../../../src/hosts/vscode/ui/api.ts";
import { until } from "../../../support/until.ts";

const source = `package raft

func (rf *Raft) win() {
	DPrintf("peer %d 成为本届领导 term=%d", rf.me, rf.currentTerm)
}
`;

/** On Windows, VS Code writes the drive letter in lower case. */
const temporaryFolder = vscode.Uri.file(tmpdir()).fsPath;

suite("the form of the user's own logs", () => {
  teardown(async () => {
    await vscode.commands.executeCommand("raftLab.closeRun");
    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
    await vscode.commands.executeCommand("notifications.clearAll");
  });

  test("is taken from the Go source; then the log is checked and played, and leads to its print", async function () {
    this.timeout(60_000);
    const folder = await mkdtemp(join(temporaryFolder, "raft-lab-teach-"));
    const [code, log] = [join(folder, "raft.go"), join(folder, "output.log")];
    await writeFile(code, source);
    await writeFile(log, "peer 1 成为本届领导 term=2\npeer 2 成为本届领导 term=2\n");
    const taught = await vscode.commands.executeCommand<FormTaught>(
      "raftLab.teachForm",
      vscode.Uri.file(folder),
    );
    assert.deepEqual(taught, { file: join(folder, "raft-lines.json"), lines: 1 });
    const shown = vscode.window.activeTextEditor?.document;
    assert.equal(shown?.languageId, "jsonc");
    assert.match(
      shown?.getText() ?? "",
      /"peer \{node\} 成为本届领导 term=\{term\}", "says": "leads"/,
    );

    const uri = vscode.Uri.file(log);
    await vscode.window.showTextDocument(uri);
    await vscode.commands.executeCommand("raftLab.treatAsRaftLog");
    const [told] = await until("the problem in the editor", () => {
      const found = vscode.languages.getDiagnostics(uri);
      return found.length > 0 ? found : undefined;
    });
    assert.deepEqual([told?.code, told?.range.start.line], ["election-safety", 1]);
    const locations = await vscode.commands.executeCommand<vscode.Location[]>(
      "vscode.executeDefinitionProvider",
      uri,
      new vscode.Position(1, 2),
    );
    assert.deepEqual(
      locations.map((location) => [location.uri.fsPath, location.range.start.line]),
      [[code, 3]],
    );
    const played = await vscode.commands.executeCommand<LogsPlayed>("raftLab.playLogs");
    assert.deepEqual(
      played.findings.map(({ check }) => check),
      ["election-safety"],
    );
  });

  test("is learned from the open log if there is no Go source", async function () {
    this.timeout(60_000);
    const folder = await mkdtemp(join(temporaryFolder, "raft-lab-teach-"));
    const log = join(folder, "output.log");
    await writeFile(log, "nodo 1 ganó, mandato 1\nnodo 2 ganó, mandato 2\n");
    await vscode.window.showTextDocument(vscode.Uri.file(log));
    const taught = await vscode.commands.executeCommand<FormTaught>(
      "raftLab.teachForm",
      vscode.Uri.file(log),
    );
    assert.deepEqual(taught, { file: join(folder, "raft-lines.json"), lines: 1 });
    const text = vscode.window.activeTextEditor?.document.getText() ?? "";
    assert.match(text, /2 such lines[^]*"nodo \{node\} ganó, mandato \{term\}", "says": "leads"/);
  });

  test("is written by hand from an example if there is no Go source, and counts when it is saved", async function () {
    this.timeout(60_000);
    const top = vscode.workspace.workspaceFolders?.[0]?.uri.fsPath;
    const folder = await mkdtemp(join(top ?? temporaryFolder, "raft-lab-teach-"));
    await writeFile(join(folder, "output.log"), "x\n");
    await vscode.window.showTextDocument(vscode.Uri.file(join(folder, "output.log")));
    const taught = await vscode.commands.executeCommand<FormTaught>("raftLab.teachForm");
    const document = vscode.window.activeTextEditor?.document;
    assert.deepEqual([taught.lines, document?.isDirty], [0, true]);
    assert.equal(document?.uri.fsPath, taught.file);
    assert.match(document?.getText() ?? "", /"says": "leads"/);
    await assert.rejects(access(taught.file));
    await vscode.commands.executeCommand("workbench.action.revertAndCloseActiveEditor");
    await rm(folder, { recursive: true });
  });
});
