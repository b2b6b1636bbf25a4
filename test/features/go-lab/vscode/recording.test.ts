import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { cp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { suite, suiteSetup, teardown, test } from "mocha";
import * as vscode from "vscode";
import type { TestRecorded } from "../../../../src/features/go-lab/vscode/test-recorded.ts";
import type { HandlerShown, RunExplained, RunSaved } from "../../../../src/hosts/vscode/ui/api.ts";
import type { Refused } from "../../../../src/hosts/vscode/ui/notifications.ts";
import { runsFewerCases } from "../../../support/case-count.ts";
import {
  choose,
  click,
  hasWindow,
  press,
  screenshot,
  texts,
  type,
} from "../../../support/window-control.ts";
import { until } from "../../../support/until.ts";

/** Our own lab. Its Raft breaks the rule that the environment variable `breaking` names. */
const lab = join(__dirname, "../../../test/features/go-lab/recorder/lab");
const breaking = "RAFT_BREAK";

const run = promisify(execFile);

/** The name of the test on the panel. Go builds the test first, which takes long on a busy machine. */
function shownTest(): Promise<string> {
  return until("a test on the panel", async () => {
    try {
      return (await texts(".scenario h2"))[0];
    } catch {
      return undefined;
    }
  });
}

suite("recording a student's own Raft", () => {
  /** The folder of the package that holds the tests. */
  let folder = "";
  const record = (given: object) =>
    vscode.commands.executeCommand<TestRecorded>("raftLab.recordTest", { folder, ...given });

  suiteSetup(async function () {
    this.timeout(240_000);
    const root = vscode.workspace.workspaceFolders?.[0]?.uri.fsPath;
    assert(root !== undefined);
    const source = join(root, "6.5840", "src");
    await cp(lab, source, { recursive: true });
    folder = join(source, "raft");
    // The first build compiles Go's own library.
    await run("go", ["test", "-count=1", "-run", "^$", "."], { cwd: folder });
  });

  teardown(async () => {
    delete process.env[breaking];
    await vscode.commands.executeCommand("raftLab.closeRun");
    await vscode.commands.executeCommand("workbench.action.closePanel");
    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
    await vscode.commands.executeCommand("notifications.clearAll");
  });

  test("a click above a test runs it, and shows on the panel what its nodes do", async function () {
    if (!hasWindow) this.skip();
    this.timeout(120_000);
    await vscode.window.showTextDocument(vscode.Uri.file(join(folder, "test_test.go")));
    const before = await readdir(folder);
    await texts('.codelens-decoration a:has-text("Run and Record")');
    await screenshot("recording-lenses");
    const begun = performance.now();
    await click('.codelens-decoration a:has-text("Run and Record")');
    assert.equal(await shownTest(), "TestInitialElection2A");
    console.log(`  the first picture came after ${Math.round(performance.now() - begun)} ms`);
    await until("the test to pass", async () =>
      (await texts(".scenario")).some((text) => /passed/.test(text)) ? true : undefined,
    );
    await vscode.commands.executeCommand("testing.showMostRecentOutput");
    await texts('.test-output-peek-tree [aria-label*="TestInitialElection2A"]');
    await screenshot("recording-passed");
    assert.deepEqual(await readdir(folder), before);
  });

  test("a broken rule is named at its handler, even if the test passes", async function () {
    this.timeout(120_000);
    process.env[breaking] = "one-vote-per-term";
    // Votes are split by chance, so in some runs no node has the opportunity to vote twice.
    const repeat = { times: 50, atOnce: 1 };
    const { findings, messages } = await record({ test: "TestManyElections2A", repeat });
    assert(messages > 0);
    assert(findings.some(({ check }) => check === "one-vote-per-term"));

    const uri = vscode.Uri.file(join(folder, "raft.go"));
    const votesTwice = () =>
      vscode.languages
        .getDiagnostics(uri)
        .find(({ message }) => /votes for node \d and for node \d/.test(message));
    const problem = await until("the problem", votesTwice);
    const { document } = await vscode.window.showTextDocument(uri);
    assert.equal(document.getText(problem.range), "RequestVote");
    assert.match(problem.message, /answered in RequestVote/);
    if (hasWindow) {
      await vscode.commands.executeCommand("workbench.actions.view.problems");
      await screenshot("recording-problems");
    }

    const actions = await vscode.commands.executeCommand<vscode.CodeAction[]>(
      "vscode.executeCodeActionProvider",
      uri,
      problem.range,
    );
    // By chance, the handler may break a second rule. Then there is one action for each rule.
    const toPanel = actions.filter(({ title }) => /Cluster Panel/.test(title));
    const { command } =
      toPanel.find(({ title }) => title.endsWith(problem.message)) ?? toPanel[0] ?? {};
    assert(command !== undefined);
    const shown = await vscode.commands.executeCommand<object>(
      command.command,
      ...(command.arguments ?? []),
    );
    assert("event" in shown, JSON.stringify(shown));
    if (hasWindow) {
      await vscode.commands.executeCommand("workbench.action.closePanel");
      await vscode.commands.executeCommand("workbench.action.closeSidebar");
      await until("the finding", async () =>
        (await texts(".say, .diagnosis-cause")).some((text) =>
          /votes for node \d and for/.test(text),
        )
          ? true
          : undefined,
      );
      await screenshot("recording-finding");
    }

    const { text } = await vscode.commands.executeCommand<RunExplained>("raftLab.explainRun");
    assert.match(
      text,
      /\*\*What is wrong:\*\* node \d votes for node \d and for node \d in term \d/,
    );
    assert(text.length <= 6000);
    // The explanation is an unsaved document, and VS Code would ask before it closes.
    await vscode.commands.executeCommand("workbench.action.revertAndCloseActiveEditor");
    const file = vscode.Uri.file(join(folder, "..", "..", "failing.rafttrace"));
    const saved = await vscode.commands.executeCommand<RunSaved>("raftLab.saveRun", file);
    assert(saved.events > messages);

    delete process.env[breaking];
    await record({ test: "TestManyElections2A" });
    assert.equal(votesTwice(), undefined);
  });

  test("the panel says why a test failed, in the tester's words", async function () {
    if (!hasWindow) this.skip();
    this.timeout(120_000);
    process.env[breaking] = "refusal-has-reason";
    await record({ test: "TestManyElections2A" });
    await click('[data-fold="ending"]');
    await until("the reason", async () =>
      (await texts(".scenario")).some((text) => /failed.*expected one leader, got none/s.test(text))
        ? true
        : undefined,
    );
    await screenshot("recording-reason");
  });

  /** Records a test that fails, and checks that every view has its diagnosis, at the line with this code. */
  async function diagnosed(rule: string, words: RegExp, code: RegExp): Promise<void> {
    process.env[breaking] = rule;
    const { diagnoses } = await record({ test: "TestSnapshot2D" });
    const {
      text,
      fact = text,
      places: [offset],
    } = diagnoses[0]?.cause ?? assert.fail("no cause");
    assert(offset !== undefined);
    assert.match(text, words);
    const uri = vscode.Uri.file(join(folder, offset.file));
    const errors = vscode.languages.getDiagnostics(uri).filter(({ severity, source }) => {
      return severity === vscode.DiagnosticSeverity.Error && source?.endsWith("TestSnapshot2D");
    });
    const [problem, ...others] = errors;
    assert(problem !== undefined && others.length === 0);
    // Each part of the text has its own line, and a line may begin with a label.
    for (const part of text.toLowerCase().split(/[.:;,] /))
      assert(problem.message.toLowerCase().includes(part), `${part} in ${problem.message}`);
    const [headline = fact] = fact.split("; ");
    const document = await vscode.workspace.openTextDocument(uri);
    assert.match(document.getText(problem.range), code);
    if (hasWindow) {
      await until("the diagnosis on the panel", async () =>
        (await texts(".diagnosis")).some((shown) => shown.includes(headline)) ? true : undefined,
      );
      await screenshot(`recording-${rule}`);
      await click(".diagnosis-place button");
      await until("the line", () => {
        const line = vscode.window.activeTextEditor?.selection.start.line;
        return line === offset.line - 1 ? true : undefined;
      });
      await vscode.commands.executeCommand("workbench.actions.view.problems");
      await screenshot(`recording-${rule}-code`);
    }
    const explained = await vscode.commands.executeCommand<RunExplained>("raftLab.explainRun");
    assert(explained.text.includes(`- at ${offset.file}:${offset.line}, in `), explained.text);
    await vscode.commands.executeCommand("workbench.action.revertAndCloseActiveEditor");
  }

  test("a deadlock has the same diagnosis in every view, at the line that blocks", async function () {
    // The next test looks at the same views, and test/features/go-lab/recorder/faults.test.ts finds deadlocks.
    if (runsFewerCases) this.skip();
    this.timeout(120_000);
    await diagnosed("applies-under-the-lock", /sends on applyCh with the lock/, /^applyCh <-/);
  });

  test("a panic has the same diagnosis in every view, at the line that panics", async function () {
    this.timeout(120_000);
    await diagnosed("reads-below-the-snapshot", /snapshot/, /rf\.log\[rf\.lastApplied/);
    const outside = { file: "../../../outside.go", line: 1 };
    await writeFile(join(folder, outside.file), "package outside\n");
    const refused = await vscode.commands.executeCommand<Refused>("raftLab.goToCode", outside);
    await rm(join(folder, outside.file));
    assert.match(refused.refused, /^No line .* was found/);
  });

  test("the Test Explorer runs a test, too, and a cancelled run ends at once", async function () {
    this.timeout(120_000);
    const uri = vscode.Uri.file(join(folder, "test_test.go"));
    const editor = await vscode.window.showTextDocument(uri);
    await until("the lab to be recognised", async () => {
      const command = "vscode.executeCodeLensProvider";
      const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>(command, uri);
      return lenses.length > 0 ? true : undefined;
    });
    const offset = editor.document.getText().indexOf("TestBasicAgree2B");
    const position = editor.document.positionAt(offset);
    editor.selection = new vscode.Selection(position, position);
    await vscode.commands.executeCommand("testing.runAtCursor");
    // Only the screen shows that a run has begun.
    if (!hasWindow) return;
    assert.equal(await shownTest(), "TestBasicAgree2B");

    const recording = record({ test: "TestManyElections2A", repeat: { times: 100_000 } });
    await vscode.commands.executeCommand("notifications.showList");
    await texts('.notifications-center .notification-list-item:has-text("TestManyElections2A")');
    await vscode.commands.executeCommand("testing.cancelRun");
    assert.equal(await recording, undefined);
  });

  test("from the command palette, the user chooses a test and how to run it", async function () {
    if (!hasWindow) this.skip();
    this.timeout(120_000);
    const recording = vscode.commands.executeCommand<TestRecorded>("raftLab.recordTest");
    await texts('.quick-input-list .monaco-list-row:has-text("All tests of part 2A")');
    await screenshot("recording-choice");
    await type("TestBasicAgree2B");
    await choose("TestBasicAgree2B");
    await texts('.quick-input-list .monaco-list-row:has-text("Repeat Until It Fails")');
    await press("Enter");
    const { tests } = await recording;
    assert.deepEqual(
      tests.map(({ name }) => name),
      ["TestBasicAgree2B"],
    );
  });

  test("the command reports a Go that is too old, and a program that Go cannot build", async function () {
    this.timeout(120_000);
    const [module, program] = [join(folder, "..", "go.mod"), join(folder, "raft.go")];
    const before = await Promise.all([module, program].map((file) => readFile(file, "utf8")));
    const [asked = "", source = ""] = before;
    await writeFile(module, asked.replace(/^go .*/m, "go 1.99"));
    const given = { folder, test: "TestInitialElection2A" };
    const refused = await vscode.commands.executeCommand<Refused>("raftLab.recordTest", given);
    assert.match(refused.refused, /This lab needs Go 1\.99, and .* is version 1\./);
    await writeFile(module, asked);

    await writeFile(program, `${source}\nfunc (rf *Raft) unfinished() { return 1 }\n`);
    const { exitCode, tests } = await record(given);
    assert.deepEqual([exitCode === 0, tests], [false, []]);
    await writeFile(program, source);
    if (hasWindow) await screenshot("recording-not-built");
  });

  test("a sharded lab in the layout of 2020 has lenses, and the user chooses its group", async function () {
    this.timeout(120_000);
    const source = join(folder, "../../../6.824/src");
    const sharded = join(source, "shardkv");
    try {
      await cp(lab, source, { recursive: true, filter: (path) => !path.endsWith("go.mod") });
      await cp(join(lab, "../shardkv"), sharded, { recursive: true });
      for (const name of await readdir(source, { recursive: true })) {
        if (!name.endsWith(".go")) continue;
        const text = await readFile(join(source, name), "utf8");
        await writeFile(join(source, name), text.replaceAll('"standin/', '"../'));
      }
      const uri = vscode.Uri.file(join(sharded, "test_test.go"));
      await vscode.window.showTextDocument(uri);
      await until("the lab to be recognised", async () => {
        const command = "vscode.executeCodeLensProvider";
        const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>(command, uri);
        return lenses.length > 0 ? true : undefined;
      });
      const given = { folder: sharded, test: "TestGroups" };
      const recording = record(hasWindow ? given : { ...given, group: "101" });
      if (hasWindow) await click('.quick-input-list .monaco-list-row:has-text("Group 101")');
      const { exitCode, missing } = await recording;
      assert.equal(exitCode, 0);
      assert.match(missing.join(), /The run shows group 101\./);
      if (hasWindow) assert.equal(await shownTest(), "TestGroups · Group 101");
      if (hasWindow) await screenshot("recording-group");

      await writeFile(join(source, "labrpc", "labrpc.go"), "package labrpc\n");
      const other = { folder: sharded, test: "TestOther" };
      const { refused } = await vscode.commands.executeCommand<Refused>(
        "raftLab.recordTest",
        other,
      );
      assert.match(refused, /cannot be recorded: their labrpc\.go is not the network/);
    } finally {
      await rm(join(source, ".."), { recursive: true, force: true });
    }
  });

  test("a message leads to the method that handles it", async function () {
    this.timeout(120_000);
    const begun = performance.now();
    const recording = record({ test: "TestInitialElection2A" });
    if (hasWindow) {
      await shownTest();
      console.log(`  the next one came after ${Math.round(performance.now() - begun)} ms`);
    }
    await recording;
    const shown = await vscode.commands.executeCommand<HandlerShown>("raftLab.goToCode", {
      message: 1,
    });
    assert.equal(shown.file, join(folder, "raft.go"));
    const { activeTextEditor } = vscode.window;
    assert(activeTextEditor !== undefined);
    const { document, selection } = activeTextEditor;
    assert.equal(document.getText(selection), "RequestVote");
  });

  test("a test is repeated until it fails, and the run that fails is shown", async function () {
    this.timeout(180_000);
    const passed = await record({ test: "TestBasicAgree2B", repeat: { times: 3, atOnce: 1 } });
    assert.deepEqual([passed.exitCode, passed.run], [0, 3]);

    process.env[breaking] = "one-vote-per-term";
    const failed = await record({ test: "TestManyElections2A", repeat: { minutes: 2, atOnce: 2 } });
    assert(failed.findings.length > 0 || failed.exitCode !== 0);
    if (!hasWindow) return;
    assert.equal(await shownTest(), "TestManyElections2A");
    await screenshot("recording-repeated");
  });
});
