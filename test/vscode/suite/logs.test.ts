import assert from "node:assert/strict";
import { cp, readFile, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { suite, suiteTeardown, teardown, test } from "mocha";
import * as vscode from "vscode";
import type { LogsChecked, SameEntry } from "../../../src/hosts/vscode/ui/api.ts";
import { hasWindow, press, screenshot, texts } from "../../support/window-control.ts";
import {
  folderWith,
  logFileNames,
  untilAnswered,
  show,
  threeLogs,
  validLogText,
  waitForDiagnostics,
} from "../../support/logs-in-editor.ts";
import { until } from "../../support/until.ts";

const lastValue = new vscode.Range(2, 29, 2, 30);
const codes = (list: readonly vscode.Diagnostic[]) => list.map(({ code }) => code);

suite("the logs of nodes", () => {
  teardown(async () => {
    await vscode.commands.executeCommand("workbench.action.files.revert");
    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
    await vscode.commands.executeCommand("notifications.clearAll");
  });

  const detection = (value: string | undefined): Thenable<void> =>
    vscode.workspace
      .getConfiguration("raftLab")
      .update("detectLogs", value, vscode.ConfigurationTarget.Global);

  suiteTeardown(() => detection(undefined));

  test("a conflict that is planted is underlined, and leads to the other node's log", async function () {
    this.timeout(60_000);
    const folder = await threeLogs();
    const [first = "", second = ""] = logFileNames.map((name) => join(folder, name));
    const editor = await show(first);
    assert.equal(editor.document.languageId, "raft-log");
    await waitForDiagnostics(first, 0);
    await editor.edit((edit) => edit.replace(lastValue, "7"));
    const [found] = await waitForDiagnostics(first, 1);
    assert.equal(found?.code, "log-matching");
    assert.equal(found.range.start.line, 2);
    assert.equal(found.severity, vscode.DiagnosticSeverity.Error);
    // Two other logs agree, so they have no problem.
    await waitForDiagnostics(second, 0);
    const related = found.relatedInformation?.map(({ location }) => location) ?? [];
    const target = related.find(({ uri }) => uri.fsPath === second);
    assert(target, JSON.stringify(related));
    if (hasWindow) await lookAtTheConflict(second);
    await editor.edit((edit) => edit.replace(lastValue, "2"));
    await waitForDiagnostics(first, 0);
    await waitForDiagnostics(second, 0);
    await editor.document.save();
  });

  test("a quick fix restores what the node wrote, also on disk", async function () {
    this.timeout(60_000);
    const { extensionPath } = vscode.extensions.getExtension("raft-lab.raft-lab") ?? assert.fail();
    const folder = await folderWith({});
    await cp(join(extensionPath, "test/released/e9fd98e/1-restarts/raft-lab"), folder, {
      recursive: true,
    });
    const editor = await show(join(folder, "127.0.0.1_8001.log"));
    const { document } = editor;
    const written = document.getText();
    await editor.edit((edit) => edit.replace(new vscode.Range(1, 29, 1, 30), "7"));
    await document.save();
    const [found] = await waitForDiagnostics(document.fileName, 1);
    const actions = await vscode.commands.executeCommand<vscode.CodeAction[]>(
      "vscode.executeCodeActionProvider",
      document.uri,
      found?.range,
    );
    const fix = actions.find(({ title }) => title === "Restore what the node wrote");
    await vscode.workspace.applyEdit(fix?.edit ?? assert.fail("no quick fix"));
    const { command, arguments: given = [] } = fix?.command ?? assert.fail("the fix saves nothing");
    await vscode.commands.executeCommand(command, ...given);
    assert.equal(await readFile(document.fileName, "utf8"), written);
    await until("a clean editor", () => (document.isDirty ? undefined : true));
    assert.equal(document.getText(), written);
    await waitForDiagnostics(document.fileName, 0);
  });

  test("hover, outline, folds, tokens and locations are answered", async function () {
    this.timeout(60_000);
    const folder = await threeLogs();
    const editor = await show(join(folder, logFileNames[0] ?? ""));
    const { uri } = editor.document;
    await waitForDiagnostics(uri.fsPath, 0);
    const at = new vscode.Position(1, 12);
    const ask = async <T>(command: string, ...more: unknown[]): Promise<T> =>
      vscode.commands.executeCommand<T>(`vscode.${command}`, uri, ...more);

    const symbols = await untilAnswered(() =>
      ask<vscode.DocumentSymbol[]>("executeDocumentSymbolProvider"),
    );
    assert.equal(symbols.length, 2);
    const folds = await ask<vscode.FoldingRange[]>("executeFoldingRangeProvider");
    assert.deepEqual(
      folds.map(({ start, end }) => [start, end]),
      [[0, 1]],
    );
    const hovers = await ask<vscode.Hover[]>("executeHoverProvider", at);
    const markdown = hovers.flatMap(({ contents }) => contents);
    assert(markdown.length > 0);
    for (const each of markdown) {
      assert(each instanceof vscode.MarkdownString);
      assert(each.isTrusted !== true && each.supportHtml !== true);
    }
    const tokens = await ask<vscode.SemanticTokens>("provideDocumentSemanticTokens");
    assert(tokens.data.length > 0);
    const legend = await ask<vscode.SemanticTokensLegend>("provideDocumentSemanticTokensLegend");
    assert(legend.tokenTypes.includes("raftEntry"));
    const locations = await ask<vscode.Location[]>("executeReferenceProvider", at);
    assert.equal(locations.length, 3);
  });

  test("what is in a file becomes no link in a hover", async function () {
    this.timeout(60_000);
    if (!hasWindow) this.skip();
    const hostile =
      "[press](command:workbench.action.closeAllEditors) <a href='https://evil.example'>x</a> <img src=x onerror=alert(1)> www.evil.example $(error) `` ` ``";
    const entry = JSON.stringify({ term: 1, command: { [hostile]: hostile } });
    const folder = await folderWith({
      [logFileNames[0] ?? ""]: `${entry}\n`,
      [logFileNames[1] ?? ""]: `${entry}\n`,
    });
    const editor = await show(join(folder, logFileNames[0] ?? ""));
    await untilAnswered(() =>
      vscode.commands.executeCommand<vscode.Hover[]>(
        "vscode.executeHoverProvider",
        editor.document.uri,
        new vscode.Position(0, 30),
      ),
    );
    editor.selection = new vscode.Selection(0, 30, 0, 30);
    await vscode.commands.executeCommand("editor.action.showHover");
    const contents = ".monaco-hover .hover-contents";
    const shown = await texts(contents);
    await screenshot("hover-hostile");
    assert.match(shown.join("\n"), /evil\.example/);
    // The hover must have no links and no images. `texts` waits until something matches, so it asks for
    // them together with the contents, which are already there.
    const withLinks = await texts(`${contents}, ${contents} a, ${contents} img`);
    assert.deepEqual(withLinks, shown);
    await press("Escape");
  });

  test("one goes round the same entry of all nodes", async () => {
    const folder = await threeLogs();
    const editor = await show(join(folder, logFileNames[0] ?? ""));
    editor.selection = new vscode.Selection(1, 5, 1, 5);
    for (const name of [logFileNames[1], logFileNames[2], logFileNames[0]]) {
      const target = await vscode.commands.executeCommand<SameEntry>("raftLab.goToSameEntry");
      assert.deepEqual([basename(target.file), target.line], [name, 2]);
      assert.equal(vscode.window.activeTextEditor?.document.fileName, join(folder, name ?? ""));
    }
  });

  test("a file that changes on disk is followed while it is not open", async function () {
    this.timeout(60_000);
    const folder = await threeLogs();
    const [first = "", second = ""] = logFileNames.map((name) => join(folder, name));
    await show(first);
    await waitForDiagnostics(first, 0);
    await writeFile(second, validLogText.replace('"y": 2', '"y": 3'));
    assert.deepEqual(codes(await waitForDiagnostics(second, 1)), ["log-matching"]);
    await writeFile(second, validLogText);
    await waitForDiagnostics(second, 0);
  });

  test("a folder is checked by command, and its problems are shown", async function () {
    this.timeout(60_000);
    const folder = await folderWith({
      [logFileNames[0] ?? ""]: validLogText,
      [logFileNames[1] ?? ""]: validLogText.replace('"y": 2', '"y": 3'),
    });
    const checked = await vscode.commands.executeCommand<LogsChecked>(
      "raftLab.checkLogs",
      vscode.Uri.file(folder),
    );
    assert.deepEqual(checked, { folder, files: 2, errors: 2, warnings: 0 });
    await waitForDiagnostics(join(folder, logFileNames[0] ?? ""), 1);
  });

  test("storage and state of a node are JSON, and known to the server", async function () {
    this.timeout(60_000);
    const folder = await folderWith({
      [logFileNames[0] ?? ""]: validLogText,
      "127.0.0.1_8000.storage": '{"term": 2, "voted_for": null}',
      "127.0.0.1_8000.state_machine": '{"x": 1}',
    });
    const storage = join(folder, "127.0.0.1_8000.storage");
    const { document } = await show(storage);
    assert.equal(document.languageId, "json");
    assert.equal(
      (await show(join(folder, "127.0.0.1_8000.state_machine"))).document.languageId,
      "json",
    );
    assert.deepEqual(codes(await waitForDiagnostics(storage, 1)), ["storage-behind-log"]);
  });

  test("names that are not ours are left alone", async () => {
    await detection("never");
    const expected = {
      "127.0.0.1_9000.log": "raft-log",
      "localhost_9000.log": "raft-log",
      "mine.raft.log": "raft-log",
      "task2_node1.txt": "raft-account",
      "node2_CUSTOMLOG.log": "raft-account",
      "app_2026.log": "log",
      "error_500.log": "log",
      "node1.log": "log",
      "server-2026-11-25.log": "log",
      "notes.txt": "plaintext",
      "task_list.txt": "plaintext",
    };
    const folder = await folderWith(
      Object.fromEntries(Object.keys(expected).map((name) => [name, ""])),
    );
    for (const [name, language] of Object.entries(expected)) {
      const { languageId } = await vscode.workspace.openTextDocument(join(folder, name));
      assert.equal(languageId, language, name);
    }
  });

  test("a web server's log loses our language, and a terminal's text gets it without a question", async function () {
    this.timeout(60_000);
    await detection("ask");
    for (const [name, text, language] of [
      ["127.0.0.1_8080.log", '::1 - - "GET / HTTP/1.1" 200\n', "log"],
      ["copied.txt", "$ python node.py\nLEADER => None\n", "raft-account"],
      ["terminal.log", `$ cat 127.0.0.1_8000.log\n${validLogText}`, "raft-log"],
    ] as const) {
      const { document } = await show(join(await folderWith({ [name]: text }), name));
      await until(`${name} as ${language}`, () => document.languageId === language || undefined);
      await vscode.languages.setTextDocumentLanguage(document, "raft-log");
      await vscode.commands.executeCommand("workbench.action.keepEditor");
      assert.equal(document.languageId, "raft-log", "the user's own choice stays");
    }
  });

  test("the logs open beside the panel with their marks and links, and use the user's second column", async function () {
    this.timeout(60_000);
    const folder = await folderWith({
      ...Object.fromEntries(logFileNames.map((name) => [name, validLogText])),
      "127.0.0.1_8000.storage": '{"term": 9, "voted_for": null}',
      "notes.txt": "",
    });
    const { executeCommand } = vscode.commands;
    const { tabGroups } = vscode.window;
    const inFront = (...labels: readonly string[]) =>
      until(labels.join(), () => {
        const groups = tabGroups.all.toSorted((one, other) => one.viewColumn - other.viewColumn);
        return (
          groups.map(({ activeTab }) => activeTab?.label).join() === labels.join() || undefined
        );
      });
    await executeCommand("workbench.action.closeAllEditors");
    await executeCommand("vscode.setEditorLayout", {
      orientation: 0,
      groups: [{ size: 0.4 }, { size: 0.6 }],
    });
    await executeCommand("raftLab.showPanel");
    const notes = vscode.Uri.file(join(folder, "notes.txt"));
    await vscode.window.showTextDocument(notes, { viewColumn: vscode.ViewColumn.Two });
    const own = await executeCommand("vscode.getEditorLayout");
    await executeCommand("raftLab.openReplicatedLog", { all: true, folder });
    await inFront("Raft Cluster", ...logFileNames);
    const uri = vscode.Uri.file(join(folder, "127.0.0.1_8000.log"));
    const link = await until("the link", async () => {
      const lenses = await executeCommand<vscode.CodeLens[]>("vscode.executeCodeLensProvider", uri);
      return lenses.find(({ command }) => command?.title === ".storage")?.command;
    });
    // Each mark is a decoration before its line.
    if (hasWindow) await texts('.view-line span[class*="TextEditorDecorationType"]');
    await executeCommand(link.command, link.arguments?.[0]);
    await inFront("Raft Cluster", "127.0.0.1_8000.storage", ...logFileNames.slice(1));
    await tabGroups.close(
      tabGroups.all.flatMap(({ tabs }) => tabs.filter(({ label }) => label.startsWith("127."))),
    );
    await until(
      "the user's layout",
      async () =>
        isDeepStrictEqual(await executeCommand("vscode.getEditorLayout"), own) || undefined,
    );
    await inFront("Raft Cluster", "notes.txt");
    await executeCommand("workbench.action.closeAllEditors");
  });

  test("a program that asks for all logs gets each of seven in sight", async () => {
    const names = Array.from({ length: 7 }, (_, at) => `127.0.0.1_${8000 + at}.log`);
    const folder = await folderWith(Object.fromEntries(names.map((name) => [name, validLogText])));
    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
    await vscode.commands.executeCommand("raftLab.openReplicatedLog", { all: true, folder });
    await until("seven logs", () => {
      const shown = vscode.window.visibleTextEditors.map(({ document }) =>
        basename(document.fileName),
      );
      return isDeepStrictEqual(shown.toSorted(), names) || undefined;
    });
    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
  });

  test("a log of another name is told by what is in it, if the user says so", async function () {
    this.timeout(60_000);
    const folder = await folderWith({
      "some.log": validLogText,
      "other.log": validLogText,
      "app.log": "started\n",
    });
    await detection("never");
    await show(join(folder, "some.log"));
    await detection("always");
    await show(join(folder, "other.log"));
    await until("its language", () => {
      const { activeTextEditor } = vscode.window;
      return activeTextEditor?.document.languageId === "raft-log" ? true : undefined;
    });
    assert.equal(
      (await vscode.workspace.openTextDocument(join(folder, "some.log"))).languageId,
      "log",
    );
    await show(join(folder, "app.log"));
    await new Promise((resolve) => setTimeout(resolve, 500));
    assert.equal(vscode.window.activeTextEditor?.document.languageId, "log");
    await vscode.commands.executeCommand("raftLab.treatAsRaftLog");
    assert.equal(vscode.window.activeTextEditor?.document.languageId, "raft-output");
  });

  test("a choice that the user takes back is not made again", async () => {
    const folder = await folderWith({ "back.log": validLogText, "front.log": "x\n" });
    await detection("always");
    const { document } = await show(join(folder, "back.log"));
    const language = (id: string): Promise<true> =>
      until(id, () => (document.languageId === id ? true : undefined));
    await language("raft-log");
    await vscode.languages.setTextDocumentLanguage(document, "log");
    await language("log");
    await show(join(folder, "front.log"));
    await show(join(folder, "back.log"));
    await new Promise((resolve) => setTimeout(resolve, 500));
    assert.equal(document.languageId, "log");
  });

  test("pasted entries need no question, and two runs are not compared until the user calls them logs", async () => {
    await detection("ask");
    const folder = await folderWith({ "run1.log": validLogText, "run2.log": "" });
    const { document } = await show(join(folder, "run1.log"));
    await until("its language", () => document.languageId === "raft-log" || undefined);
    const pasted = await vscode.window.showTextDocument(vscode.Uri.file(join(folder, "run2.log")), {
      viewColumn: vscode.ViewColumn.Beside,
    });
    const text = '{"term": 7, "command": {"x": 2}}\n{"term": 2, "command": {"x": 3}}\n';
    await pasted.edit((edit) => edit.insert(new vscode.Position(0, 0), text));
    const found = await waitForDiagnostics(join(folder, "run2.log"), 2);
    assert.deepEqual(
      new Set(found.map(({ code }) => code)),
      new Set(["several-clusters", "term-decreases"]),
    );
    for (const each of [document, pasted.document]) {
      await vscode.window.showTextDocument(each);
      await vscode.languages.setTextDocumentLanguage(each, "log");
      await vscode.commands.executeCommand("raftLab.treatAsRaftLog");
    }
    await until("the comparison", () => {
      const rules = codes(vscode.languages.getDiagnostics(pasted.document.uri));
      return (rules.includes("term-decreases") && !rules.includes("several-clusters")) || undefined;
    });
  });

  test("the user is asked about guessed wording, once for a folder", async function () {
    this.timeout(60_000);
    if (!hasWindow) this.skip();
    await detection("ask");
    const text = "S1 becomes candidate in term 1\nS1 becomes leader in term 1\n";
    const folder = await folderWith({ "asked.log": text, "second.log": text });
    await show(join(folder, "asked.log"));
    await vscode.commands.executeCommand("notifications.showList");
    await texts(".notifications-center .notification-list-item");
    await show(join(folder, "second.log"));
    await vscode.commands.executeCommand("notifications.showList");
    const shown = await texts(".notifications-center .notification-list-item");
    await screenshot("detect-log");
    assert.match(shown.join("\n"), /asked\.log looks like the log of a Raft node/);
    assert.doesNotMatch(shown.join("\n"), /second\.log/);
    assert.equal(vscode.window.activeTextEditor?.document.languageId, "log");

    const lensesOf = async (name: string) =>
      await vscode.commands.executeCommand<vscode.CodeLens[]>(
        "vscode.executeCodeLensProvider",
        vscode.Uri.file(join(folder, name)),
      );
    const [lens] = await lensesOf("second.log");
    assert.match(lens?.command?.title ?? "", /^Not checked yet/);
    await vscode.commands.executeCommand(
      lens?.command?.command ?? "",
      ...(lens?.command?.arguments ?? []),
    );
    assert.equal(vscode.window.activeTextEditor?.document.languageId, "raft-output");

    // The Yes is for the file, also if its document has been replaced since the question.
    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
    const isAsked = ({ fileName }: vscode.TextDocument) => basename(fileName) === "asked.log";
    await show(join(folder, "asked.log"));
    await until("the lens", async () => (await lensesOf("asked.log"))[0]);
    await vscode.commands.executeCommand("notifications.showList");
    await vscode.commands.executeCommand("notification.acceptPrimaryAction");
    await until("the late Yes", () =>
      vscode.workspace.textDocuments.find(
        (each) => isAsked(each) && each.languageId === "raft-output",
      ),
    );
  });
});

/** Looks at the conflict as a user sees it: the line under the text, the colours, and the Problems view. */
async function lookAtTheConflict(other: string): Promise<void> {
  await vscode.commands.executeCommand("workbench.actions.view.problems");
  const rows = (await texts(".markers-panel .monaco-list-row")).join("\n");
  assert.match(rows, /log-matching/);
  assert(rows.includes(basename(other)), rows);
  await texts(".squiggly-error");
  await screenshot("log-conflict");
  await vscode.commands.executeCommand("workbench.action.closePanel");
}
