import assert from "node:assert/strict";
import { join } from "node:path";
import { suite, suiteTeardown, teardown, test } from "mocha";
import * as vscode from "vscode";
import {
  folderWith,
  show,
  untilAnswered,
  validLogText,
  waitForDiagnostics,
} from "../../support/logs-in-editor.ts";
import { until } from "../../support/until.ts";

const stateWith = (terms: readonly number[]): string =>
  JSON.stringify({ log: terms.map((term, x) => ({ term, command: { x } })) }, undefined, 2);

const detection = (value: string | undefined): Thenable<void> =>
  vscode.workspace
    .getConfiguration("raftLab")
    .update("detectLogs", value, vscode.ConfigurationTarget.Global);

suite("the logs that other programs store", () => {
  teardown(async () => {
    await vscode.commands.executeCommand("workbench.action.files.revert");
    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
  });
  suiteTeardown(() => detection(undefined));

  test("JSON with entries is checked after each edit and keeps its language, unless detection is off", async function () {
    this.timeout(60_000);
    await vscode.extensions.getExtension("raft-lab.raft-lab")?.activate();
    const ignored = join(await folderWith({ "state.json": stateWith([2, 1]) }), "state.json");
    const checked = join(
      await folderWith({ "state [1].json": stateWith([2, 1]) }),
      "state [1].json",
    );
    await detection("never");
    await show(ignored);
    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
    await detection("ask");
    const editor = await show(checked);
    const [found] = await waitForDiagnostics(checked, 1);
    assert.equal(found?.code, "term-decreases");
    assert.equal(editor.document.languageId, "json");
    await waitForDiagnostics(ignored, 0);

    const line = editor.document.getText().split("\n").indexOf('      "term": 1,');
    await editor.edit((edit) => edit.replace(new vscode.Range(line, 14, line, 15), "2"));
    await waitForDiagnostics(checked, 0);
  });

  test("a program's redirected output is checked if it holds only entries", async () => {
    const text = `${validLogText}{"term": 2, "command": {"z": 3}}\n`;
    const file = join(await folderWith({ "dump.out": text }), "dump.out");
    await show(file);
    assert.equal((await waitForDiagnostics(file, 1))[0]?.code, "term-decreases");
  });

  test("an unsaved tab is checked, and its problems go when it is closed", async function () {
    this.timeout(60_000);
    const content = `${validLogText}{"term": 2, "command": {"z": 3}}\n`;
    const document = await vscode.workspace.openTextDocument({ content });
    await vscode.window.showTextDocument(document);
    const problems = (count: number): Promise<true> =>
      until(
        `${count} problems`,
        () => vscode.languages.getDiagnostics(document.uri).length === count || undefined,
      );
    await problems(1);
    await vscode.commands.executeCommand("workbench.action.revertAndCloseActiveEditor");
    await problems(0);
  });

  test("an unsaved tab in any language can be treated as a log, and a no ends with its tab", async function () {
    this.timeout(60_000);
    const shownTab = async (language: string) => {
      const document = await vscode.workspace.openTextDocument({ content: validLogText, language });
      await vscode.window.showTextDocument(document);
      return document;
    };
    const becomesLog = ({ uri }: vscode.TextDocument): Promise<vscode.TextDocument> =>
      until("the language of logs", () =>
        vscode.workspace.textDocuments.find(
          (each) => each.uri.toString() === uri.toString() && each.languageId === "raft-log",
        ),
      );
    const first = await shownTab("coffeescript");
    await vscode.commands.executeCommand("raftLab.treatAsRaftLog");
    await vscode.languages.setTextDocumentLanguage(await becomesLog(first), "plaintext");
    await vscode.commands.executeCommand("workbench.action.revertAndCloseActiveEditor");
    await until("a closed tab", () => first.isClosed || undefined);
    const second = await shownTab("plaintext");
    assert.equal(second.uri.toString(), first.uri.toString());
    await becomesLog(second);
  });

  test("the user has the logs of a folder compared, and takes it back", async function () {
    this.timeout(60_000);
    const folder = await folderWith({
      "left.log": validLogText,
      "middle.log": validLogText,
      "right.log": validLogText.replace('"y": 2', '"y": 7'),
    });
    const { document } = await show(join(folder, "right.log"));
    const press = async (title: RegExp): Promise<void> => {
      const [command] = await untilAnswered(async () => {
        const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>(
          "vscode.executeCodeLensProvider",
          document.uri,
        );
        return lenses
          .flatMap((lens) => lens.command ?? [])
          .filter((each) => title.test(each.title));
      });
      await vscode.commands.executeCommand(command?.command ?? "", ...(command?.arguments ?? []));
    };
    const hasConflict = (expected: boolean): Promise<true> =>
      until(expected ? "a conflict" : "no conflict", () => {
        const levels = vscode.languages.getDiagnostics(document.uri).map((each) => each.severity);
        return levels.includes(vscode.DiagnosticSeverity.Error) === expected || undefined;
      });
    await press(/^Compare with the Other Logs in This Folder$/);
    await hasConflict(true);
    await press(/^Stop Comparing/);
    await hasConflict(false);
  });
});
