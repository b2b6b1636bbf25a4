import assert from "node:assert/strict";
import { ChildProcess } from "node:child_process";
import { subscribe } from "node:diagnostics_channel";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite, teardown, test } from "mocha";
import * as vscode from "vscode";
import {
  folderWith,
  logFileNames,
  untilAnswered,
  show,
  validLogText,
  waitForDiagnostics,
} from "../../support/logs-in-editor.ts";
import { click, hasWindow, screenshot, texts } from "../../support/window-control.ts";
import { until } from "../../support/until.ts";

// Node reports every process that the extension host starts. This file is loaded before any test opens a
// log, so it sees each language server.
const started: ChildProcess[] = [];
subscribe("child_process", (message) => {
  assert(message instanceof Object && "process" in message);
  assert(message.process instanceof ChildProcess);
  started.push(message.process);
});

const isRunning = ({ exitCode, signalCode }: ChildProcess) =>
  exitCode === null && signalCode === null;

/** The language servers that are running. */
function servers(): readonly ChildProcess[] {
  const ours = started.filter(({ spawnargs }) => String(spawnargs).includes("language-server.cjs"));
  return ours.filter(isRunning);
}

/** Kills the language server as soon as it answers, and repeats this `times` times. */
async function killServer(log: vscode.Uri, times: number): Promise<void> {
  for (let time = 0; time < times; time++) {
    await untilAnswered(() =>
      vscode.commands.executeCommand<vscode.DocumentSymbol[]>(
        "vscode.executeDocumentSymbolProvider",
        log,
      ),
    );
    const [server, ...others] = servers();
    assert(server !== undefined && others.length === 0, `${others.length + 1} servers`);
    server.kill("SIGKILL");
    await until("its end", () => (isRunning(server) ? undefined : true));
  }
}

suite("a language server that is killed", () => {
  teardown(async () => {
    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
    await vscode.commands.executeCommand("notifications.clearAll");
  });

  test("comes back four times; after the fifth the user is told, and starts it again", async function () {
    this.timeout(120_000);
    const [one = "", two = ""] = logFileNames;
    const conflict = validLogText.replace('"y": 2', '"y": 3');
    const folder = await folderWith({ [one]: validLogText, [two]: conflict });
    const first = join(folder, one);
    const { document } = await show(first);
    await waitForDiagnostics(first, 1);

    await killServer(document.uri, 4);
    await waitForDiagnostics(first, 1);
    await killServer(document.uri, 1);
    // Without a server nobody checks the file any more, so VS Code must not show its old findings.
    await waitForDiagnostics(first, 0);
    assert.equal(servers().length, 0);

    if (hasWindow) {
      const center = ".notifications-center .notification-list-item";
      await vscode.commands.executeCommand("notifications.showList");
      const told = await until("the user to be told", async () => {
        const shown = await texts(center);
        return shown.find((text) => text.includes("crashed five times"));
      });
      assert.match(told, /Node files are not checked/);
      await screenshot("language-server-crashed");
      await click(`${center} .monaco-button:has-text("Start Now")`);
    } else await vscode.commands.executeCommand("raftLab.restartLanguageServer");
    await waitForDiagnostics(first, 1);
    await writeFile(join(folder, two), validLogText);
    await waitForDiagnostics(first, 0);
    assert.equal(servers().length, 1);
  });

  test("is replaced by command while it runs", async function () {
    this.timeout(60_000);
    const folder = await folderWith({ [logFileNames[0] ?? ""]: '{"term": 1, "comm' });
    const log = join(folder, logFileNames[0] ?? "");
    await show(log);
    await waitForDiagnostics(log, 1);
    const [before] = servers();
    await vscode.commands.executeCommand("raftLab.restartLanguageServer");
    await until("the end of the old one", () =>
      before === undefined || isRunning(before) ? undefined : true,
    );
    await waitForDiagnostics(log, 1);
    assert.equal(servers().length, 1);
  });
});
