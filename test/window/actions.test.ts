/**
 * An action does what its label says, in a real VS Code. The tests share one window. An entry waits in the cluster
 * for half a minute, and meanwhile the user works in a branch.
 */
import assert from "node:assert/strict";
import { after, before, suite, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import type { Frame } from "playwright-core";
import { openWindow, version } from "../support/open-window.ts";
import { shownLeader, untilCount, untilStatus } from "../support/panel-status.ts";
import { until } from "../support/until.ts";
import { untilContext } from "../support/window-contexts.ts";
import type { Workbench } from "../support/workbench.ts";

suite(`the actions in VS Code ${version}`, () => {
  let workbench: Workbench;
  let panel: Frame;
  let halfMinute: Promise<void>;
  before(async () => {
    const files = { ".raft-lab-start": "first", "README.md": "# Lab" };
    workbench = await openWindow({ files, width: 1366, height: 768 });
  });
  after(() => workbench.close());

  const press = (name: RegExp) =>
    panel.locator(".toolbar").getByRole("button", { name, disabled: false }).click();
  const select = (name: string) =>
    panel.locator(".ring [data-node]", { hasText: name }).press("Enter");
  const untilShown = (name: string) => panel.locator(".run-chip", { hasText: name }).waitFor();
  const untilPaused = () => panel.locator(".present", { hasText: "paused" }).waitFor();
  const followerOf = (leader: string) => (leader === "node1" ? "node2" : "node1");

  async function showRun(name: string): Promise<void> {
    await panel.locator(".run-chip").click();
    await panel.locator(".run", { hasText: name }).click();
    await untilShown(name);
  }

  async function backByPalette(): Promise<void> {
    await untilContext(workbench.page, "raftLab.panel.hidesCluster");
    await workbench.palette("Raft Lab: Back to Your Cluster");
    await untilShown("Your Cluster");
  }

  test("the list leads to the node output, and that to the files, but it names a branch, which has none", async () => {
    const { page } = workbench;
    const list = await workbench.checklist();
    await workbench.startCluster(3);
    await list.locator('[data-item="leader"].is-done').waitFor();
    await workbench.pressInList("Show Node Output");
    const view = await workbench.nodeOutputs();
    const [notice, files] = [view.locator(".run-notice"), view.locator(".head button[data-node]")];
    assert.equal(await notice.isVisible(), false);
    await files.filter({ hasText: "node2" }).click();
    await page.locator(".tab.active", { hasText: "node2.log" }).waitFor();

    await workbench.showPanel();
    await (await workbench.panel()).locator(".log-table .cell.is-committed").nth(2).waitFor();
    await view.locator(".line").last().click();
    await workbench.more("Branch From Here");
    await notice.getByText("This is Branch 1 (simulated), not your cluster.").waitFor();
    assert.equal(await files.count(), 0);

    await workbench.pressInList("Back to Your Cluster");
    await notice.waitFor({ state: "hidden" });
    assert.equal(await files.count(), 3);
    await workbench.palette("View: Toggle Panel Visibility");
    await page.locator(".part.panel").waitFor({ state: "hidden" });
    panel = await workbench.panel();
  });

  test("without a majority, the headline shows a waiting entry, and Cancel gives it back to the box", async () => {
    const leader = await shownLeader(panel);
    for (const [at, name] of [followerOf(leader), leader].entries()) {
      await select(name);
      await press(/^Crash/);
      await untilCount(panel, ".ring .node.is-down", at + 1);
    }
    // The start of an election would be newer news than the cancelled entry.
    await panel.locator(".ring [data-node][aria-label*=candidate]").waitFor();
    await panel.locator(".submit-text").fill("x=4");
    await press(/^Submit Entry/);
    await untilStatus(panel, /^No leader\. x=4 is waiting\./);
    await panel.getByRole("button", { name: "Cancel" }).click();
    await untilStatus(panel, /^No leader\. No leader has accepted x=4, so it is not stored\./);
    assert.equal(await panel.locator(".submit-text:focus").inputValue(), "x=4");

    await workbench.palette("Raft Lab: Submit Entry");
    await workbench.answer("x=5");
    await untilStatus(panel, /x=5 is waiting\./);
    halfMinute = setTimeout(30_000);
  });

  test("a double click submits once, Space then pauses, and Enter submits one proposal after another", async () => {
    await showRun("Branch 1");
    await press(/^Resume/);
    const box = panel.locator(".submit-text");
    await box.fill("n=100");
    await panel.locator("[data-command=submitEntry]").dblclick();
    const index = Number(await untilStatus(panel, /n=100 is committed at index (\d+)\./));
    await workbench.press("Space");
    await untilPaused();
    assert.equal(await box.inputValue(), "n=101");
    await workbench.press("Space");
    await box.press("Enter");
    await box.press("Enter");
    await untilStatus(panel, new RegExp(`committed(?: at|, up to) index ${index + 2}\\.`));
    assert.equal(await box.inputValue(), "n=103");
  });

  test("a future tells its move, and a late click on Pause leaves it at the promised moment", async () => {
    const follower = followerOf(await shownLeader(panel));
    await select(follower);
    // The page draws nothing after the move, as on a computer that is too busy.
    await panel.evaluate(`{
      const [request, held] = [requestAnimationFrame, []];
      const hasMove = () => document.querySelector(".say-notes").textContent.includes("timer fires first");
      requestAnimationFrame = (draw) => request((time) => (hasMove() ? held.push(draw) : draw(time)));
      globalThis.catchUp = () => {
        requestAnimationFrame = request;
        for (const draw of held) request(draw);
      };
    }`);
    await panel.locator(".could:visible", { hasText: "it could be elected" }).first().click();
    await untilStatus(panel, new RegExp(`To let ${follower} win: its timer fires first`));
    await workbench.page.locator(".statusbar-item", { hasText: `: ${follower} ` }).waitFor();
    await untilContext(workbench.page, "raftLab.paused");
    await press(/^Pause/);
    await panel.evaluate("catchUp()");
    // The host takes requests in order, so this entry comes after the click has had its effect.
    await press(/^Submit Entry/);
    await panel.locator(".log-table", { hasText: "n=103" }).waitFor();
    assert.equal(await panel.locator(".present").innerText(), "paused");
  });

  // Only a real VS Code shows what its side bar passes to a command.
  test("Heal above the tree drops the messages on cut links, although no node has the focus", async () => {
    await press(/^Isolate/);
    await panel.locator(".say-notes", { hasText: "n=103 is stuck" }).waitFor();
    const header = workbench.page.locator(".sidebar .pane-header", { hasText: "Nodes" });
    const heal = workbench.page.getByRole("menuitem", { name: "Heal" });
    // The menu closes if the tree changes its buttons, or if the panel takes the focus late.
    await until("Heal in the menu of the tree", async () => {
      if (await heal.isVisible()) {
        await heal.click({ timeout: 2000, delay: 150 }).catch(() => {});
      } else if ((await panel.locator(".say-notes", { hasText: "stuck" }).count()) === 0) {
        return true;
      } else {
        await workbench.press("Escape");
        await header.hover();
        await header.getByRole("button", { name: /More Actions/ }).click();
        await heal.waitFor({ timeout: 2000 }).catch(() => {});
      }
      return undefined;
    });
    await panel
      .locator(".events-region")
      .getByText("The messages on cut links are lost")
      .first()
      .waitFor();
  });

  test("the palette heals, names the branch in its box, and leads back", async () => {
    await select(followerOf(await shownLeader(panel)));
    await press(/^Isolate/);
    await untilContext(workbench.page, "raftLab.hasFaults");
    await workbench.palette("Raft Lab: Heal");
    await untilCount(panel, "[data-command=healEverything]", 0);
    await workbench.palette("Raft Lab: Submit Entry");
    const title = workbench.page.locator(".quick-input-title");
    await title.getByText("Branch 1 (simulated): Submit Entry to the Leader").waitFor();
    await workbench.press("Escape");
    await title.waitFor({ state: "hidden" });
    await backByPalette();
  });

  test("a restart after 30 s lets the waiting entry commit", async () => {
    await halfMinute;
    await untilStatus(panel, /x=5 is waiting\./);
    await workbench.palette("Raft Lab: Restart Node");
    await workbench.choose("All Crashed Nodes");
    await untilStatus(panel, /x=5 is committed at index \d+\./);
  });

  test("Stop Raft Cluster stops the cluster while a branch is shown", async () => {
    await showRun("Branch 1");
    await workbench.palette("Raft Lab: Stop Raft Cluster");
    await untilStatus(panel, /^The cluster has stopped\./);
    await workbench.untilStopped();
  });

  test("after Continue, the earlier run has a name of its own, and leads back to the cluster", async () => {
    await workbench.startCluster(3);
    await showRun("Earlier Run 1");
    await untilStatus(panel, /^Earlier Run 1 has ended\./);
    const name = panel.locator(".run-chip .chip-words");
    assert(await name.evaluate(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth));
    await untilCount(panel, "[data-command=startCluster]", 0);
    await press(/^Back to Your Cluster/);
    await untilShown("Your Cluster");
    await panel.locator(".present", { hasText: "live" }).waitFor();
  });
});
