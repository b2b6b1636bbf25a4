/** Does what a user does in a real VS Code, from the first command to a found mistake, and after a reload. */
import assert from "node:assert/strict";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, suite, test } from "node:test";
import { openRun } from "../../src/sources/saved/index.ts";
import {
  pressDetailTool,
  pressTool,
  submitInBox,
  switchDetails,
} from "../support/panel-controls.ts";
import { until } from "../support/until.ts";
import { openWindow, version } from "../support/open-window.ts";
import type { Workbench } from "../support/workbench.ts";
import { backBeforeCrash, shownLeader, untilCount, untilStatus } from "../support/panel-status.ts";

const savedRun = "lesson.rafttrace";

suite(`a journey in VS Code ${version}`, () => {
  let workbench: Workbench;
  /** The leader that crashes. */
  let first = "";
  before(async () => {
    const failure = join(import.meta.dirname, "../released/01388a2/1-traces/virtual.rafttrace");
    const files = { "failure.rafttrace": await readFile(failure, "utf8") };
    workbench = await openWindow({ files, theme: "dark" });
  });
  after(() => workbench.close());

  async function openInExplorer(hasText: string): Promise<void> {
    await workbench.palette("File: Focus on Files Explorer");
    await workbench.page.locator(".explorer-folders-view .monaco-list-row", { hasText }).click();
  }

  test("by clicks: a leader, its crash, the next, an entry, and the past", async () => {
    await workbench.startCluster(3);
    const panel = await workbench.panel();
    await panel.locator(".log-table .cell.is-committed").first().waitFor();
    first = await shownLeader(panel);
    await workbench.picture("journey-leader");

    await panel.locator(`.ring [data-node]`, { hasText: first }).click();
    await pressTool(panel, "crashNode");
    await untilCount(panel, ".ring .node.is-down", 1);
    await workbench.picture("journey-crashed");
    await shownLeader(panel, first);

    await pressTool(panel, "submitEntry");
    await untilStatus(panel, /x=1 is committed at index \d+\./);
    await workbench.picture("journey-submitted");

    await switchDetails(panel, true);
    await backBeforeCrash(panel, () => pressTool(panel, "previousEvent"));
    await switchDetails(panel, false);
    assert.equal(await shownLeader(panel), first);
    await workbench.picture("journey-past");
    await panel.locator(".player [data-command=goLive]").click();
    await untilCount(panel, ".player [data-command=goLive]", 0);
    await shownLeader(panel, first);
  });

  test("the run is saved where the dialog says", async () => {
    await pressTool(await workbench.panel(), "saveRun");
    await workbench.saveAs(savedRun);
  });

  test("the outputs of three nodes side by side show the crash of their leader and the next election", async () => {
    const { page } = workbench;
    const panel = await workbench.panel();
    await pressTool(panel, "followAccounts");
    const nodeOutputs = await workbench.nodeOutputs();
    assert.equal(await nodeOutputs.locator(".head .node").count(), 3);
    const crash = nodeOutputs.locator(".line.down").last();
    await crash.scrollIntoViewIfNeeded();
    const crashed = await crash.getAttribute("data-node");
    const elected = nodeOutputs.locator(".line.leads").last();
    assert.notEqual(await elected.getAttribute("data-node"), crashed);
    assert.equal(
      await elected.locator(".text").innerText(),
      `LEADER IS NOW NODE ${(await shownLeader(panel)).replace(/\D/g, "")}`,
    );
    const [above, below] = [await crash.boundingBox(), await elected.boundingBox()];
    assert(above && below && above.y < below.y && above.x !== below.x);
    await workbench.picture("journey-node-output");

    // A click on a line shows its moment on the panel, and the panel's moment is marked here.
    await crash.click();
    await panel.locator(".player [data-command=goLive]").waitFor();
    await until("the crash on the panel", async () =>
      (await panel.locator(".ring .node.is-down").count()) === 1 ? true : undefined,
    );
    assert.match(await nodeOutputs.locator(".is-now").innerText(), /crashed/);
    await pressDetailTool(panel, "previousEvent");
    await until("the mark to follow", async () =>
      /crashed/.test(await nodeOutputs.locator(".is-now").last().innerText()) ? undefined : true,
    );
    await nodeOutputs.locator(".newest button").click();
    await until("live again", async () =>
      (await panel.locator(".player [data-command=goLive]").count()) === 0 ? true : undefined,
    );

    for (const name of ["node1", "node2"]) {
      await nodeOutputs.locator(".head button", { hasText: name }).click();
      await page.locator(".tab.active", { hasText: `${name}.log` }).waitFor();
    }
    assert.equal(await page.locator(".tab", { hasText: /node[12]\.log/ }).count(), 2);
    await workbench.picture("journey-output-files");
    await workbench.palette("View: Toggle Panel Visibility");
    await workbench.showPanel();
  });

  test("a conflict planted in a log is underlined, listed, and leads to the other node's log", async () => {
    await workbench.palette("Raft Lab: Stop Raft Cluster");
    await workbench.panelWith('.say:has-text("has stopped")');
    await workbench.untilStopped();
    const folder = join(workbench.workspace, "raft-lab");
    // The nodes have the first ports that were free.
    const logs = (await readdir(folder)).filter((file) => /^127\.0\.0\.1_\d+\.log$/.test(file));
    assert.equal(logs.length, 3);
    // The conflict needs a log with the entry. A node that was down the whole time does not have it.
    const contents = await Promise.all(logs.map((log) => readFile(join(folder, log), "utf8")));
    const name = logs[contents.findLastIndex((content) => content.includes('{"x": 1}'))] ?? "";
    await workbench.openFile(join("raft-lab", name));
    const { page } = workbench;
    const coloured = page.locator(".editor-instance .view-line span[class*='mtk']");
    // VS Code shows a line before it has loaded the grammar.
    await until("three colours", async () => {
      const colours = await coloured.evaluateAll(
        (spans) => new Set(spans.map((span) => span.className)).size,
      );
      return colours >= 3 ? true : undefined;
    });

    const text = await readFile(join(folder, name), "utf8");
    const broken = text.replace('{"x": 1}', '{"x": 2}');
    assert.notEqual(broken, text);
    await writeFile(join(folder, name), broken);
    await page.locator(".squiggly-error").first().waitFor();
    await workbench.picture("journey-conflict");
    await workbench.palette("Problems: Focus on Problems View");
    const problem = page
      .locator(".markers-panel .monaco-list-row", { hasText: "log-matching" })
      .first();
    await problem.waitFor();
    await workbench.picture("journey-problems");
    const related = page.locator(
      ".markers-panel .monaco-list-row .marker-source, .markers-panel .related-info-resource",
    );
    const another = new RegExp(logs.filter((log) => log !== name).join("|"));
    await related.filter({ hasText: another }).first().dblclick();
    await page.locator(".tab.active", { hasText: another }).waitFor();
    // The first click has opened the tab. The second one moves the focus there, which would close the palette.
    await page.locator(".editor-group-container.active .monaco-editor.focused").waitFor();

    // When one of the nodes' files is saved, the panel compares them all.
    await workbench.palette("File: Save without Formatting");
    await workbench.showPanel();
    await (await workbench.panel()).locator(".chip", { hasText: "1 file differs" }).waitFor();
  });

  test("the files of a cluster that was stopped are opened by their commands, at their end", async () => {
    const file = join(workbench.workspace, "raft-lab", "node3.log");
    await workbench.more("Open Node Output");
    await workbench.choose("node3");
    await workbench.page.locator(".tab.active", { hasText: "node3.log" }).waitFor();
    const lines = (await readFile(file, "utf8")).split("\n").length;
    const active = workbench.page.locator(
      '.monaco-editor[data-uri$="/node3.log"] .active-line-number',
    );
    await until("its last line", async () =>
      Number(await active.innerText()) === lines ? true : undefined,
    );
  });

  test("after the window was reloaded the panel is there again", async () => {
    await workbench.showPanel();
    // The later tests need the ring, which a small panel does not have.
    await workbench.palette("View: Close Editors in Other Groups");
    await untilCount(workbench.page, ".editor-group-container", 1);
    await workbench.palette("View: Toggle Panel Visibility");
    await workbench.page.locator(".markers-panel").waitFor({ state: "hidden" });
    await workbench.reload();
    const panel = await workbench.panel();
    await panel.locator("button", { hasText: "Start Raft Cluster" }).waitFor();
    await workbench.picture("journey-reloaded");
  });

  test("the saved run is opened from the explorer, and travelled in", async () => {
    await openInExplorer(savedRun);
    const panel = await workbench.panelWith(`.scenario h2:has-text("${savedRun}")`);
    await shownLeader(panel, first);
    await untilCount(workbench.page, `.tab:has-text("${savedRun}")`, 0);
    assert.equal(await panel.locator('.toolbar [data-command="crashNode"]').count(), 0);
    await backBeforeCrash(panel, () => pressTool(panel, "previousEvent"));
    assert.equal(await shownLeader(panel), first);
    await workbench.picture("run-opened");
    await panel.locator(".scenario .codicon-close").click();
    await panel.locator("button", { hasText: "Start Raft Cluster" }).waitFor();
  });

  test("the last run was kept, though nobody saved it", async () => {
    const panel = await workbench.panel();
    await panel.locator("button", { hasText: "Open the Last Run" }).click();
    await panel.locator(".scenario h2", { hasText: "Last run" }).waitFor();
    await untilStatus(panel, new RegExp(`^(?!${first})node\\d `));
    await workbench.picture("run-last");
  });

  test("a failed test is exported as a web page, after a question about the quoted code", async () => {
    const { page, workspace } = workbench;
    await openInExplorer("failure.rafttrace");
    await workbench.panelWith(".diagnosis");

    await workbench.more("Export as Web Page");
    const dialog = page.locator(".monaco-dialog-box", { hasText: "your code (from raft.go)" });
    await dialog.waitFor();
    await workbench.picture("run-export");
    await dialog.getByRole("button", { name: "Export" }).click();
    await workbench.saveAs("sent.html");
    const opened = await openRun(join(workspace, "sent.html"));
    assert(opened.kind === "run");
    assert.equal(opened.run.description.diagnoses?.[0]?.test, "TestBasicAgree2B");
  });

  test("without a cluster, the tab of a node's file still says whose it is", async () => {
    const folder = join(workbench.workspace, "raft-lab");
    const { members } = JSON.parse(await readFile(join(folder, "cluster.json"), "utf8"));
    const name = `${members[1].address.replace(":", "_")}.storage`;
    await workbench.openFile(`raft-lab/${name}`);
    await workbench.page.locator(`.tab.active [aria-label*="node2's term and vote"]`).waitFor();
  });
});

suite(`the next day in VS Code ${version}`, () => {
  let workbench: Workbench;
  before(async () => {
    workbench = await openWindow();
  });
  after(() => workbench.close());

  test("a cluster has one panel, though the panel of the last session is still behind a file", async () => {
    await workbench.startCluster(3);
    const panel = await workbench.panel();
    await switchDetails(panel, true);
    const leader = await shownLeader(panel);
    for (const [hasText, command] of [
      [leader === "node1" ? "node2" : "node1", "isolateNode"],
      [leader, "crashNode"],
    ] as const) {
      await panel.locator(".ring [data-node]", { hasText }).press("Enter");
      await panel.locator(".target-name", { hasText }).waitFor();
      await pressTool(panel, command);
    }
    await untilStatus(panel, /^No leader\./);
    await submitInBox(panel, "late=1");
    await untilStatus(panel, /late=1 is waiting\./);
    await workbench.openFile("raft-lab/node3.log");
    await workbench.reload();
    await workbench.startCluster(3);
    await shownLeader(await workbench.panel());
    const tabs = workbench.page.locator(".tab", { hasText: "Raft Cluster" });
    await until("one tab", async () => ((await tabs.count()) === 1 ? true : undefined));
  });

  test("a notification names the entry whose wait the reload has ended", async () => {
    await workbench.palette("Notifications: Show Notifications");
    const list = workbench.page.locator(".notifications-center");
    const message = list.getByText("late=1 is not sent again");
    assert(await message.evaluate((text) => text.closest(".expanded") !== null), "it is not cut");
    await workbench.palette("Notifications: Clear All Notifications");
    await list.waitFor({ state: "hidden" });
  });

  test("Details is still on", async () => {
    await (await workbench.panel()).locator(".stage.has-details").waitFor();
  });

  test("a side bar that the user has closed stays closed when the next cluster starts", async () => {
    const sideBar = workbench.page.locator(".part.sidebar");
    await sideBar.waitFor();
    await workbench.palette("View: Close Primary Side Bar");
    await sideBar.waitFor({ state: "hidden" });
    await workbench.palette("Raft Lab: Stop Raft Cluster");
    const panel = await workbench.panel();
    await panel.locator(".say", { hasText: "has stopped" }).waitFor();
    await workbench.untilStopped();
    await workbench.startCluster(3);
    await shownLeader(panel);
    assert.equal(await sideBar.isVisible(), false);
  });

  test("after the browser's tab has crashed, a new tab stops the old cluster and continues it", async () => {
    const old = await workbench.panel();
    await submitInBox(old, "survivor=1");
    await old.locator(".log-table", { hasText: "survivor" }).waitFor();
    await untilStatus(old, /survivor=1 is committed at index \d+\./);

    await workbench.crashTab();
    await workbench.more("Show Cluster Panel");
    const panel = await workbench.panel();
    await panel.locator("h1", { hasText: "in this window" }).waitFor();
    await workbench.palette("Raft Lab: Start Raft Cluster");
    await workbench.page
      .locator(".quick-input-list", { hasText: "Stop It and Start Here" })
      .waitFor();
    await workbench.picture("journey-locked");
    const clicked = performance.now();
    await workbench.choose("Stop It and Start Here");
    await panel.locator(".log-table", { hasText: "survivor" }).waitFor();
    const seconds = () => ((performance.now() - clicked) / 1000).toFixed(1);
    console.log(`The cluster ran again ${seconds()} s after the click.`);
    await shownLeader(panel);
    console.log(`It had a leader after ${seconds()} s.`);
    await workbench.picture("journey-unlocked");
  });
});
