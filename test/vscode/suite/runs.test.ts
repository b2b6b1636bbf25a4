import assert from "node:assert/strict";
import { copyFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite, suiteSetup, suiteTeardown, teardown, test } from "mocha";
import * as vscode from "vscode";
import type { Branched, RunOpened, RunSaved, Stored } from "../../../src/hosts/vscode/ui/api.ts";
import { click, hasWindow, texts } from "../../support/window-control.ts";
import { until } from "../../support/until.ts";
import { changeSetting, startCluster } from "../../support/host-cluster.ts";

const { executeCommand } = vscode.commands;

interface Refused {
  readonly refused: string;
}

/** The titles of all tabs. */
function tabs(): readonly string[] {
  return vscode.window.tabGroups.all.flatMap((group) => group.tabs).map(({ label }) => label);
}

async function records(file: string): Promise<readonly unknown[]> {
  const lines = (await readFile(file, "utf8")).trimEnd().split("\n");
  return lines.map((line): unknown => JSON.parse(line));
}

async function shown(wanted: string): Promise<void> {
  if (!hasWindow) return;
  await until(`${wanted} on the panel`, async () =>
    (await texts(".scenario h2")).includes(wanted) ? true : undefined,
  );
}

suite("saved runs", () => {
  let folder = "";
  const path = (name: string) => join(folder, name);

  suiteSetup(() => {
    folder = vscode.workspace.workspaceFolders?.[0]?.uri.fsPath ?? assert.fail();
    return changeSetting("timing", "raftos");
  });

  suiteTeardown(async () => {
    await changeSetting("timing", undefined);
    await executeCommand("workbench.action.closeAllEditors");
  });

  teardown(async () => {
    await executeCommand("raftLab.closeRun");
    await executeCommand("raftLab.stopCluster");
    await executeCommand("notifications.clearAll");
  });

  /** Saves the run of a cluster of three with one entry. The cluster continues to run. */
  async function save(name: string): Promise<RunSaved> {
    const { members } = await startCluster(3);
    assert.equal(members.length, 3);
    await executeCommand("raftLab.submitEntry", "x=1");
    return executeCommand<RunSaved>("raftLab.saveRun", path(name));
  }

  let original: RunSaved | undefined;

  /** A saved run for a test that needs no cluster. Only the first call waits for an election. */
  async function copyOfRun(name: string): Promise<RunSaved> {
    if (original === undefined) {
      original = await save("original.rafttrace");
      await executeCommand("raftLab.stopCluster");
    }
    await copyFile(original.file, path(name));
    return { ...original, file: path(name) };
  }

  test("the run of a cluster is saved, and opened by its URI while the cluster goes on", async function () {
    this.timeout(90_000);
    const saved = await save("one.rafttrace");
    assert.deepEqual([saved.file, saved.events > 20], [path("one.rafttrace"), true]);
    const uri = vscode.Uri.file(saved.file);
    for (const given of [uri, uri.toString(), { uri }, saved.file]) {
      const { file, events, findings, problem } = await executeCommand<RunOpened>(
        "raftLab.openRun",
        given,
      );
      assert.deepEqual([file, events, findings, problem], [saved.file, saved.events, [], null]);
    }
    await shown("one.rafttrace");
    // The panel shows the saved run. A command from the panel would change a cluster that the user does
    // not see.
    const { refused } = await executeCommand<Refused>("raftLab.crashNode", { selected: true });
    assert.match(refused, /a saved run, not your cluster/);
    // An opened run can be saved again. The new file is the same, and keeps the user's bookmarks.
    const again = await executeCommand<RunSaved>("raftLab.saveRun", { uri: path("two.rafttrace") });
    assert.equal(again.events, saved.events);
    assert.deepEqual(await records(again.file), await records(saved.file));
    const bookmark = { seq: 9, text: "here it begins" };
    await executeCommand("raftLab.addBookmark", bookmark);
    await executeCommand("raftLab.saveRun", again.file);
    await executeCommand("raftLab.openRun", again.file);
    assert.deepEqual(await executeCommand("raftLab.nextBookmark"), bookmark);
  });

  test("a run that is opened twice has one tab, until its file changes", async function () {
    this.timeout(90_000);
    const { file } = await copyOfRun("ten.rafttrace");
    const first = await executeCommand<RunOpened>("raftLab.openRun", file);
    const bookmark = { seq: 9, text: "here it begins" };
    await executeCommand("raftLab.addBookmark", bookmark);
    assert.deepEqual(await executeCommand("raftLab.openRun", file), first);
    assert.deepEqual(await executeCommand("raftLab.nextBookmark"), bookmark);
    const second = "ten.rafttrace (2)";
    const { refused } = await executeCommand<Refused>("raftLab.showRun", second);
    assert.match(refused, /There is no run called/);

    await writeFile(file, await readFile(file));
    await executeCommand("raftLab.openRun", file);
    assert.deepEqual(await executeCommand("raftLab.showRun", second), { name: second });
  });

  test("one can go on from a moment of a saved run, and act there", async function () {
    this.timeout(90_000);
    const { file } = await copyOfRun("nine.rafttrace");
    const { events } = await executeCommand<RunOpened>("raftLab.openRun", file);
    const branched = await executeCommand<Branched>("raftLab.goOnFromHere", { event: events - 5 });
    assert.deepEqual([branched.event, branched.members.length], [events - 5, 3]);
    await executeCommand("raftLab.resumeCluster");
    const { index } = await executeCommand<Stored>("raftLab.submitEntry", "y=2");
    assert(index > 1);
    await executeCommand("raftLab.closeSimulation");
    await shown("nine.rafttrace");
  });

  test("a file of a run that is opened like any other shows the run on the panel, and leaves no tab", async function () {
    this.timeout(90_000);
    const { file } = await copyOfRun("three.rafttrace");
    await executeCommand("workbench.action.closeAllEditors");
    await executeCommand("vscode.open", vscode.Uri.file(file));
    await until("the panel alone", () => (tabs().join() === "Raft Cluster" ? true : undefined));
    await shown("three.rafttrace");
  });

  test("a run that VS Code shows as text has a link to the panel", async function () {
    this.timeout(90_000);
    const { file } = await copyOfRun("eleven.rafttrace");
    const uri = vscode.Uri.file(file);
    await executeCommand("vscode.openWith", uri, "default");
    if (hasWindow) {
      await click('.codelens-decoration a:has-text("Show This Run on the Cluster Panel")');
      await shown("eleven.rafttrace");
    }
    const [lens] = await executeCommand<vscode.CodeLens[]>("vscode.executeCodeLensProvider", uri);
    const { command = "", arguments: given = [] } = lens?.command ?? {};
    assert.equal((await executeCommand<RunOpened>(command, ...given)).file, file);
    // The user may have chosen the text, so it stays open.
    assert(tabs().includes("eleven.rafttrace"));
  });

  test("a torn run is shown as far as it goes, and what is none is refused with the reason", async function () {
    this.timeout(90_000);
    const { file, events } = await copyOfRun("four.rafttrace");
    const text = await readFile(file, "utf8");
    await writeFile(path("torn.rafttrace"), text.slice(0, -10));
    const torn = await executeCommand<RunOpened>("raftLab.openRun", path("torn.rafttrace"));
    assert.equal(torn.events, events - 1);
    assert.match(torn.problem ?? "", /^Line \d+ is incomplete, as after a crash\. The run ends /);
    await shown("torn.rafttrace");
    if (hasWindow) assert.match((await texts(".run-problem")).join(), /is incomplete/);

    await writeFile(path("newer.rafttrace"), '{"rafttrace":99}\n');
    await writeFile(path("text.rafttrace"), "Dear diary\n");
    for (const [name, reason] of [
      [
        "newer.rafttrace",
        /^newer\.rafttrace cannot be opened as a run\. Line 1 begins a trace of version 99/,
      ],
      [
        "text.rafttrace",
        /^text\.rafttrace cannot be opened as a run\. Line 1 does not begin a run/,
      ],
      ["none.rafttrace", /^none\.rafttrace does not exist\.$/],
    ] as const) {
      const { refused } = await executeCommand<Refused>("raftLab.openRun", path(name));
      assert.match(refused, reason);
    }
    // The panel still shows the run from before.
    await shown("torn.rafttrace");
  });

  test("a run takes the place of no file with another name", async function () {
    this.timeout(90_000);
    await executeCommand("raftLab.openRun", (await copyOfRun("five.rafttrace")).file);
    await writeFile(path("notes.txt"), "mine");
    const { refused } = await executeCommand<Refused>("raftLab.saveRun", path("notes.txt"));
    assert.match(refused, /must end with \.rafttrace/);
    assert.equal(await readFile(path("notes.txt"), "utf8"), "mine");
  });

  test("the last run of a cluster is there once it was stopped, and the one before while another runs", async function () {
    this.timeout(90_000);
    const { events } = await save("six.rafttrace");
    await executeCommand("raftLab.stopCluster");
    const last = await executeCommand<RunOpened>("raftLab.openLastRun");
    assert(last.events >= events, "the file ends before its run does");
    assert.equal(last.problem, null);
    await shown("Last run");
    await executeCommand("raftLab.startCluster", { size: 1, startAnew: true });
    const before = await executeCommand<RunOpened>("raftLab.openLastRun");
    assert.equal(before.events, last.events);
    const { refused } = await executeCommand<Refused>("raftLab.showRun", "Last run (2)");
    assert.match(refused, /There is no run called/);
  });
});
