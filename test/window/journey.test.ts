/**
 * Does what a user does from the first command to a found mistake, in a real VS Code, by clicks and then by
 * keys alone. RAFT_LAB_VSCODE_VERSION chooses the version of VS Code: newest or 1.100.
 */
import assert from "node:assert/strict";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, suite, test } from "node:test";
import type { Frame, Locator } from "playwright-core";
import { versionNamed } from "../../tools/vscode-server.mjs";
import { repeatedTestOptions } from "../support/case-count.ts";
import {
  pressDetailTool,
  pressTool,
  submitInBox,
  switchDetails,
} from "../support/panel-controls.ts";
import { until } from "../support/until.ts";
import { Workbench } from "../support/workbench.ts";

const version = versionNamed(process.env["RAFT_LAB_VSCODE_VERSION"] ?? "newest");

/** The sentence of status as it is now. */
function sentence(panel: Frame): Promise<string> {
  return panel
    .locator(".say")
    .first()
    .innerText({ timeout: 2000 })
    .catch(() => "");
}

/** The leader that the sentence of status names: `node2`. */
async function leader(panel: Frame): Promise<string> {
  return until("a leader in the panel", async () => {
    return /^(node\d) leads/.exec(await sentence(panel))?.[1];
  });
}

/** Waits until the leader has committed its empty entry, which the sentence does not name. */
async function settled(panel: Frame): Promise<void> {
  await panel.locator(".log-table .cell.is-committed").first().waitFor({ timeout: 40_000 });
}

async function committed(panel: Frame, command: string): Promise<void> {
  await until(`the commit of ${command}`, async () =>
    (await sentence(panel)).includes(`${command} is committed.`) ? true : undefined,
  );
}

/**
 * Goes back from event to event until all nodes are up. Each time it waits until the panel shows the event.
 * If it asked for the next step too early, it would go back too far.
 */
async function backBeforeCrash(panel: Frame, goBack: () => Promise<void>): Promise<void> {
  const event = async () =>
    /event (\d+)/.exec((await panel.locator(".clock").textContent()) ?? "")?.[1];
  // After an input box has closed, VS Code learns a moment later that the panel has the focus again. A key
  // that comes earlier does nothing.
  await until("the past", async () => {
    await goBack();
    return isShownSoon(panel.locator(".chip.past"));
  });
  while ((await panel.locator(".ring .node.is-down").count()) > 0) {
    const here = await event();
    await goBack();
    await until("an earlier event", async () => ((await event()) === here ? undefined : true));
  }
}

/** Returns undefined if the element does not appear within two seconds. */
function isShownSoon(element: Locator): Promise<true | undefined> {
  return element.waitFor({ timeout: 2000 }).then(
    () => true,
    () => undefined,
  );
}

/** The number of the event that the panel shows, and the number of all events. */
async function eventShown(panel: Frame): Promise<{ readonly event: number; readonly of: number }> {
  return until("the number of an event", async () => {
    const shown = (await panel.locator(".clock").textContent()) ?? "";
    const [, event, of] = /event ([\d,]+) of ([\d,]+)/.exec(shown) ?? [];
    if (event === undefined || of === undefined) return undefined;
    return { event: Number(event.replaceAll(",", "")), of: Number(of.replaceAll(",", "")) };
  });
}

/**
 * Waits until the host has answered every move of a drag. The panel shows the past after the first response
 * already. So the event must stay the same for a second, in which the host goes on sending updates.
 */
function eventAfterDrag(panel: Frame): ReturnType<typeof eventShown> {
  return until("the end of the drag", async () => {
    const earlier = await eventShown(panel);
    await panel.waitForTimeout(1000);
    const later = await eventShown(panel);
    return later.event === earlier.event && later.of > earlier.of ? later : undefined;
  });
}

/** Drags a line of the timeline a little to the left, from the middle of the line. */
async function dragToTheLeft({ page }: Workbench, line: Locator): Promise<void> {
  const { x, y } = await line.evaluate((element) => {
    const own = element.getBoundingClientRect();
    const around = element.closest("svg")?.getBoundingClientRect() ?? own;
    return { x: own.x + own.width / 2 - around.x, y: own.y + own.height / 2 - around.y };
  });
  const timeline = line.locator("xpath=ancestor::*[local-name()='svg']");
  await timeline.hover({ position: { x, y } });
  await page.mouse.down();
  await timeline.hover({ position: { x: x - 40, y } });
  await timeline.hover({ position: { x: x - 120, y } });
  await page.mouse.up();
}

async function startCluster(workbench: Workbench): Promise<Frame> {
  await workbench.startCluster(3);
  return workbench.panel();
}

suite(`a journey in VS Code ${version}`, () => {
  let workbench: Workbench;
  before(async () => {
    workbench = await Workbench.open({
      version,
      settings: { "raftLab.timing": "watch" },
      theme: "dark",
    });
  });
  after(() => workbench.close());

  test("by clicks: a leader, its crash, the next, an entry, the past, and a broken log", async () => {
    const panel = await startCluster(workbench);
    const first = await leader(panel);
    await settled(panel);
    await workbench.picture("journey-leader");

    await panel.locator(`.ring [data-node]`, { hasText: first }).click();
    await panel.locator('.toolbar [data-command="crashNode"]').click();
    await until("the leader to be down", async () =>
      (await panel.locator(".ring .node.is-down").count()) === 1 ? true : undefined,
    );
    await workbench.picture("journey-crashed");
    const second = await leader(panel);
    assert.notEqual(second, first);

    await panel.locator('.toolbar [data-command="submitEntry"]').click();
    await committed(panel, "x=1");
    // The cells of a committed entry fill up slowly, and the picture must show them full.
    await workbench.page.waitForTimeout(500);
    await workbench.picture("journey-submitted");

    await backBeforeCrash(panel, () => pressDetailTool(panel, "previousEvent"));
    assert.match(await sentence(panel), new RegExp(`^${first} leads`));
    await workbench.picture("journey-past");
    await panel.locator(".chip.past").click();
    await until("live again", async () =>
      (await panel.locator(".chip.past").count()) === 0 ? true : undefined,
    );
    assert.match(await sentence(panel), new RegExp(`^${second} leads`));
  });

  test("who drags a line of the timeline is in the past, goes from event to event, and misses nothing", async () => {
    const panel = await workbench.panel();
    const isPast = panel.locator(".chip.past");
    await switchDetails(panel, true);
    await panel.locator(".stage.has-lanes").waitFor();
    const lines = panel.locator(".timeline-picture .timeline-playhead");
    assert.equal(await lines.count(), 2);
    for (const line of await lines.all()) {
      // The line moves on, so the mouse may miss it. Then we try again.
      await until("the past", async () => {
        await dragToTheLeft(workbench, line);
        return isShownSoon(isPast);
      });
      await workbench.picture("journey-dragged");
      const { event, of } = await eventAfterDrag(panel);
      await workbench.press(",");
      await until(
        "the event before",
        async () => (await eventShown(panel)).event === event - 1 || undefined,
      );
      await workbench.press(".");
      await until(
        "the event again",
        async () => (await eventShown(panel)).event === event || undefined,
      );
      // The cluster continues to run.
      await until("newer events", async () => (await eventShown(panel)).of > of || undefined);
      await workbench.press("e");
      await until(
        "a later event",
        async () => (await eventShown(panel)).event > event || undefined,
      );
      await workbench.press("l");
      await isPast.waitFor({ state: "detached" });
    }
    await switchDetails(panel, false);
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
      `LEADER IS NOW NODE ${(await leader(panel)).replace(/\D/g, "")}`,
    );
    const [above, below] = [await crash.boundingBox(), await elected.boundingBox()];
    assert(above && below && above.y < below.y && above.x !== below.x);
    await workbench.picture("journey-node-output");

    // A click on a line shows its moment on the panel, and the panel's moment is marked here.
    await crash.click();
    await panel.locator(".chip.past").waitFor();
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
      (await panel.locator(".chip.past").count()) === 0 ? true : undefined,
    );

    for (const name of ["node1", "node2"]) {
      await nodeOutputs.locator(".head button", { hasText: name }).click();
      await page.locator(".tab.active", { hasText: `${name}.log` }).waitFor();
    }
    assert.equal(await page.locator(".tab", { hasText: /node[12]\.log/ }).count(), 2);
    await workbench.picture("journey-output-files");
    await workbench.palette("View: Toggle Panel Visibility");
    await workbench.palette("Raft Lab: Show Cluster Panel");
  });

  test("a conflict planted in a log is underlined, listed, and leads to the other node's log", async () => {
    await workbench.palette("Raft Lab: Stop Raft Cluster");
    await until("the cluster to stop", async () => {
      const panel = await workbench.panel();
      return (await panel.locator(".chip", { hasText: "Stopped" }).count()) > 0 ? true : undefined;
    });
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
    await page.locator(".squiggly-error").first().waitFor({ timeout: 40_000 });
    await workbench.picture("journey-conflict");
    await workbench.palette("Problems: Focus on Problems View");
    const problem = page
      .locator(".markers-panel .monaco-list-row", { hasText: "log-matching" })
      .first();
    await problem.waitFor({ timeout: 40_000 });
    await workbench.picture("journey-problems");
    const related = page.locator(
      ".markers-panel .monaco-list-row .marker-source, .markers-panel .related-info-resource",
    );
    const another = new RegExp(logs.filter((log) => log !== name).join("|"));
    await related.filter({ hasText: another }).first().dblclick();
    await page.locator(".tab.active", { hasText: another }).waitFor({ timeout: 40_000 });

    // When one of the nodes' files is saved, the panel compares them all.
    await workbench.palette("File: Save without Formatting");
    await workbench.palette("Raft Lab: Show Cluster Panel");
    await (await workbench.panel()).locator(".chip", { hasText: "1 file differs" }).waitFor();
  });

  test("the files of a cluster that was stopped are opened by their commands, at their end", async () => {
    const file = join(workbench.workspace, "raft-lab", "node3.log");
    await workbench.more("Open Node Output");
    await workbench.choose("node3");
    await workbench.page.locator(".tab.active", { hasText: "node3.log" }).waitFor();
    const lines = (await readFile(file, "utf8")).split("\n").length;
    const active = workbench.page.locator(".editor-instance .active-line-number").first();
    await until("its last line", async () =>
      Number(await active.innerText()) === lines ? true : undefined,
    );
  });

  test("after the window was reloaded the panel is there again", async () => {
    await workbench.palette("Raft Lab: Show Cluster Panel");
    await workbench.page.locator(".tab.active", { hasText: "Raft Cluster" }).waitFor();
    await workbench.reload();
    const panel = await workbench.panel();
    await panel.locator("button", { hasText: "Start Raft Cluster" }).waitFor({ timeout: 40_000 });
    await workbench.picture("journey-reloaded");
  });

  test("without a cluster, the tab of a node's file still says whose it is", async () => {
    const folder = join(workbench.workspace, "raft-lab");
    const { members } = JSON.parse(await readFile(join(folder, "cluster.json"), "utf8"));
    const name = `${members[1].address.replace(":", "_")}.storage`;
    await workbench.openFile(`raft-lab/${name}`);
    await workbench.page
      .locator(`.tab.active [aria-label*="node2's term and vote"]`)
      .waitFor({ timeout: 40_000 });
  });
});

// test/vscode/suite/panel.test.ts and test/panel/page.test.ts press the panel's keys, too.
suite(`the same journey in VS Code ${version}, with keys alone`, repeatedTestOptions(), () => {
  let workbench: Workbench;
  before(async () => {
    workbench = await Workbench.open({ version, theme: "hc-dark" });
  });
  after(() => workbench.close());

  test("a leader, its crash, the next, an entry, the past, and back to live", async () => {
    await workbench.press("F1");
    await workbench.page.locator(".quick-input-widget input").waitFor();
    await workbench.page.keyboard.type("Raft Lab: Start Raft Cluster");
    await workbench.page
      .locator(".quick-input-list .monaco-list-row", { hasText: "Start Raft Cluster" })
      .first()
      .waitFor();
    await workbench.press("Enter");
    await workbench.page
      .locator(".quick-input-list .monaco-list-row", { hasText: "3 nodes" })
      .first()
      .waitFor();
    await workbench.page.keyboard.type("3");
    await workbench.press("Enter");
    const panel = await workbench.panel();
    const first = await leader(panel);
    await settled(panel);

    // The panel has the focus. The Tab key goes through the toolbar to the nodes.
    await until("a node with the focus", async () => {
      await workbench.press("Tab");
      return (await panel.locator(".ring [data-node]:focus").count()) > 0 ? true : undefined;
    });
    await until("the leader to have the focus", async () => {
      const focused = await panel.locator(".ring [data-node]:focus").getAttribute("aria-label");
      if (focused?.startsWith(`${first},`) === true) return true;
      await workbench.press("ArrowRight");
      return undefined;
    });
    await workbench.press("Enter", "x");
    const second = await until("the next leader", async () => {
      const found = await leader(panel);
      return found === first ? undefined : found;
    });

    await workbench.press("c");
    await workbench.answer("y=2");
    await committed(panel, "y=2");

    await backBeforeCrash(panel, () => workbench.press("Shift+;"));
    assert.match(await sentence(panel), new RegExp(`^${first} leads`));
    await workbench.press("l");
    await until("live again", async () =>
      (await sentence(panel)).startsWith(`${second} leads`) ? true : undefined,
    );
    await workbench.picture("journey-keys");
  });
});

suite(`the next day in VS Code ${version}`, () => {
  let workbench: Workbench;
  before(async () => {
    workbench = await Workbench.open({ version });
  });
  after(() => workbench.close());

  test("a cluster has one panel, though the panel of the last session is still behind a file", async () => {
    await workbench.startCluster(3);
    await switchDetails(await workbench.panel(), true);
    await leader(await workbench.panel());
    await workbench.openFile("raft-lab/node3.log");
    await workbench.reload();
    await workbench.startCluster(3);
    await leader(await workbench.panel());
    const tabs = workbench.page.locator(".tab", { hasText: "Raft Cluster" });
    await until("one tab", async () => ((await tabs.count()) === 1 ? true : undefined));
  });

  test("Details is still on", async () => {
    await (await workbench.panel()).locator(".stage.has-details").waitFor();
  });

  test("a side bar that the user has closed stays closed when the next cluster starts", async () => {
    const sideBar = workbench.page.locator(".part.sidebar");
    assert(await sideBar.isVisible());
    await workbench.palette("View: Close Primary Side Bar");
    await sideBar.waitFor({ state: "hidden" });
    await workbench.palette("Raft Lab: Stop Raft Cluster");
    const panel = await workbench.panel();
    await panel.locator(".chip", { hasText: "Stopped" }).waitFor({ timeout: 40_000 });
    await workbench.startCluster(3);
    await leader(panel);
    assert.equal(await sideBar.isVisible(), false);
  });

  test("after the browser's tab has crashed, a new tab stops the old cluster and continues it", async () => {
    const old = await workbench.panel();
    await submitInBox(old, "survivor=1");
    await old.locator(".log-table", { hasText: "survivor" }).waitFor({ timeout: 40_000 });
    await committed(old, "survivor=1");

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
    await panel.locator(".log-table", { hasText: "survivor" }).waitFor({ timeout: 40_000 });
    const seconds = () => ((performance.now() - clicked) / 1000).toFixed(1);
    console.log(`The cluster ran again ${seconds()} s after the click.`);
    await leader(panel);
    console.log(`It had a leader after ${seconds()} s.`);
    await workbench.picture("journey-unlocked");
  });
});
