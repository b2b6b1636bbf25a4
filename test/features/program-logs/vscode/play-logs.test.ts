import assert from "node:assert/strict";
import { mkdir, mkdtemp, truncate, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { suite, teardown, test } from "mocha";
import * as vscode from "vscode";
import type { LogsPlayed } from "../../../../src/hosts/vscode/ui/api.ts";
import { click, hasWindow, screenshot, texts } from "../../../support/window-control.ts";
import { until } from "../../../support/until.ts";
import { untilAnswered } from "../../../support/logs-in-editor.ts";

const lines = [
  "Test (3A): multiple elections ...",
  "000300 VOTE S1 starts election for T1",
  "000301 VOTE S0 starts election for T2",
  "000304 VOTE S1 grants its vote to S0 at T2",
  "000306 LEAD S1 has a majority for T2 (3), becomes leader",
  "000308 LEAD S0 has a majority for T2 (3), becomes leader",
  "--- FAIL: TestManyElections3A (1.02s)",
];

async function sized(path: string, bytes: number): Promise<void> {
  await writeFile(path, "");
  await truncate(path, bytes);
}

/** On Windows, VS Code writes the drive letter in lower case. */
const temporaryFolder = vscode.Uri.file(tmpdir()).fsPath;

suite("logs of other programs", () => {
  teardown(async () => {
    await vscode.commands.executeCommand("raftLab.closeRun");
    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
  });

  test("the output of a test that failed is played on the panel, up to its fault", async function () {
    this.timeout(60_000);
    const folder = await mkdtemp(join(temporaryFolder, "raft-lab-play-"));
    const file = join(folder, "output.log");
    await writeFile(file, `${lines.join("\n")}\n`);
    const uri = vscode.Uri.file(file);
    await vscode.window.showTextDocument(uri);
    await vscode.commands.executeCommand("raftLab.treatAsRaftLog");
    const [told] = await until("the problem in the editor", () => {
      const found = vscode.languages.getDiagnostics(uri);
      return found.length > 0 ? found : undefined;
    });
    assert.deepEqual([told?.code, told?.range.start.line], ["election-safety", 4]);
    const played = await vscode.commands.executeCommand<LogsPlayed>("raftLab.playLogs");
    assert.deepEqual(played.files, [file]);
    const [finding, ...others] = played.findings;
    assert.deepEqual([finding?.check, others], ["election-safety", []]);
    assert.match(finding?.text ?? "", /S1 was never a candidate in term 2/);
    if (!hasWindow) return;
    await until("the finding on the panel", async () => {
      const chips = await texts(".status button");
      return chips.some((text) => text.includes("1 finding")) ? true : undefined;
    });
    await screenshot("play-logs");
    const shown = async () => (await texts(".status-line")).join(" ");
    // S1 is to blame, but the panel shows the later moment in which S0 leads, too.
    assert.match(await shown(), /S0 leads/);
    // This line is not played, so the panel shows the one above it.
    await click(".view-line:has-text('VOTE S0 starts election')");
    await until("the moment of the line that was clicked", async () => {
      return (await shown()).includes("S0 leads") ? undefined : true;
    });
    await screenshot("play-logs-clicked");
  });

  test("a log that cannot be read with certainty gets no all-clear", async function () {
    this.timeout(60_000);
    const folder = await mkdtemp(join(temporaryFolder, "raft-lab-play-"));
    await writeFile(
      join(folder, "output.log"),
      "S1 becomes leader in T0\nS0 becomes leader in T2\n",
    );
    const played = await vscode.commands.executeCommand<LogsPlayed>(
      "raftLab.playLogs",
      vscode.Uri.file(folder),
    );
    assert.deepEqual(played.findings, []);
    if (!hasWindow) return;
    await until("the chip on the panel", async () => {
      return (await texts(".status .chip")).includes("nothing known") || undefined;
    });
  });

  test("a line that the summary quotes is opened, and no line of another file", async function () {
    this.timeout(60_000);
    const folder = await mkdtemp(join(temporaryFolder, "raft-lab-play-"));
    const file = join(folder, "output.log");
    await writeFile(file, `${lines.join("\n")}\n`);
    await vscode.commands.executeCommand("raftLab.playLogs", vscode.Uri.file(folder));
    const open = (name: string) =>
      vscode.commands.executeCommand<object>("raftLab.goToCode", { file: name, line: 5 });
    assert.deepEqual(await open("output.log"), { file, line: 5 });
    const editor = vscode.window.activeTextEditor;
    assert.equal(editor?.document.getText(editor.selection), lines[4]);
    assert.ok("refused" in (await open("other.log")));
  });

  test("from a line that receives a vote one goes to the line that gives it, and back", async function () {
    this.timeout(60_000);
    const folder = await mkdtemp(join(temporaryFolder, "raft-lab-messages-"));
    const [one, other] = [join(folder, "node1.log"), join(folder, "node0.log")];
    await writeFile(
      other,
      "000310 VOTE S0 grants its vote to S1 at T1\n000315 TERM S0 becomes follower for T1\n",
    );
    await writeFile(
      one,
      "000300 VOTE S1 starts election for T1\n000312 VOTE S1 <- S0 vote received (2 of 3)\n",
    );
    const uri = vscode.Uri.file(one);
    const editor = await vscode.window.showTextDocument(uri);
    await vscode.commands.executeCommand("raftLab.treatAsRaftLog");
    const line = new vscode.Position(1, 20);
    editor.selection = new vscode.Selection(line, line);
    await untilAnswered(() =>
      vscode.commands.executeCommand<vscode.Location[]>(
        "vscode.executeDefinitionProvider",
        uri,
        line,
      ),
    );
    await vscode.commands.executeCommand("editor.action.revealDefinition");
    await until("the line of the other node", () => {
      const { document, selection } = vscode.window.activeTextEditor ?? {};
      return document?.uri.fsPath === other && selection?.active.line === 0 ? true : undefined;
    });
    const [hover] = await vscode.commands.executeCommand<vscode.Hover[]>(
      "vscode.executeHoverProvider",
      uri,
      line,
    );
    const [content] = hover?.contents ?? [];
    assert(content instanceof vscode.MarkdownString);
    assert.match(content.value, /\[line 1 of node0\\\.log\]\(file:.*\/node0\.log#L1\)/);
    const locations = await vscode.commands.executeCommand<vscode.Location[]>(
      "vscode.executeReferenceProvider",
      uri,
      line,
    );
    assert.deepEqual(locations.map((location) => location.uri.fsPath).toSorted(), [other, one]);
  });

  test("a long log is checked, and an edit of it is, too", async function () {
    this.timeout(60_000);
    const folder = await mkdtemp(join(temporaryFolder, "raft-lab-long-"));
    const file = join(folder, "output.log");
    const quiet = "000100 TIMR S1 resets its timer\n".repeat(40_000);
    await writeFile(file, `S0 becomes leader T1\nS1 becomes leader T1\n${quiet}`);
    const uri = vscode.Uri.file(file);
    const editor = await vscode.window.showTextDocument(uri);
    await vscode.commands.executeCommand("raftLab.treatAsRaftLog");
    const hasFindings = (count: number) =>
      until(`${count} findings`, () =>
        vscode.languages.getDiagnostics(uri).length === count ? true : undefined,
      );
    await hasFindings(1);
    await editor.edit((edit) => edit.delete(new vscode.Range(1, 0, 2, 0)));
    await hasFindings(0);
    await vscode.commands.executeCommand("workbench.action.revertAndCloseActiveEditor");
  });

  test("logs that are too large are refused before any of them is read", async () => {
    const folder = await mkdtemp(join(temporaryFolder, "raft-lab-play-"));
    const logs = join(folder, "logs");
    await mkdir(logs);
    // These files have a size but no content. Nobody can read 6 GB, so the command must refuse them by
    // their size.
    await sized(join(folder, "large.log"), 6_000_000_000);
    for (const name of ["node1.log", "node2.log"]) await sized(join(logs, name), 30_000_000);
    const refused = async (path: string) => {
      const uri = vscode.Uri.file(path);
      return vscode.commands.executeCommand<{ refused?: string }>("raftLab.playLogs", uri);
    };
    const { refused: ofFile = "" } = await refused(join(folder, "large.log"));
    assert.match(ofFile, /has 6000 MB of logs, but the panel can play at most 50 MB/);
    const { refused: ofFolder = "" } = await refused(logs);
    assert.match(ofFolder, /has 60 MB of logs, but the panel can play at most 50 MB/);
  });
});
