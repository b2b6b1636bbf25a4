/**
 * Makes branches from the past in a real VS Code, by clicks and by keys. RAFT_LAB_VSCODE_VERSION chooses
 * the version of VS Code: newest or 1.100.
 */
import assert from "node:assert/strict";
import { after, before, suite, test } from "node:test";
import type { Frame } from "playwright-core";
import { versionNamed } from "../../tools/vscode-server.mjs";
import { repeatedTestOptions } from "../support/case-count.ts";
import { pressDetailTool } from "../support/panel-controls.ts";
import { until } from "../support/until.ts";
import { Workbench } from "../support/workbench.ts";

const version = versionNamed(process.env["RAFT_LAB_VSCODE_VERSION"] ?? "newest");

const down = (panel: Frame) => panel.locator(".ring .node.is-down").count();

/** The leader that the sentence of status names. */
function leader(panel: Frame): Promise<string> {
  return until("a leader in the panel", async () => {
    const sentence = await panel.locator(".say").first().innerText();
    return /^(node\d) leads/.exec(sentence)?.[1];
  });
}

/** Waits until the tab of this run is the current one on the panel. */
function shown(panel: Frame, name: string): Promise<void> {
  return panel.locator(".run[aria-current='true']", { hasText: name }).waitFor();
}

suite(`branches in VS Code ${version}`, () => {
  let workbench: Workbench;
  let panel: Frame;
  before(async () => {
    workbench = await Workbench.open({ version, settings: { "raftLab.timing": "watch" } });
    await workbench.startCluster(3);
    panel = await workbench.panel();
  });
  after(() => workbench.close());

  test("by clicks: back in time, on from there without the leader, and back to the cluster", async () => {
    const first = await leader(panel);
    await pressDetailTool(panel, "previousEvent");
    await panel.locator(".chip.past").waitFor();
    await pressDetailTool(panel, "goOnFromHere");
    await shown(panel, "Branch 1");
    await panel.locator(".chip", { hasText: "Paused" }).waitFor();

    await panel.locator(".ring [data-node]", { hasText: first }).click();
    await panel.locator('.toolbar [data-command="crashNode"]').click();
    await panel.locator('.toolbar [data-command="playOrPause"]').click();
    await until("another leader", async () => ((await leader(panel)) === first ? undefined : true));
    assert.equal(await down(panel), 1);
    assert.match(await panel.locator(".difference").innerText(), /^Diverges from Your Cluster at/);

    await panel.locator(".run", { hasText: "Your Cluster" }).click();
    await shown(panel, "Your Cluster");
    await until("all nodes of the cluster", async () =>
      (await down(panel)) === 0 ? true : undefined,
    );
    assert.equal(await leader(panel), first);
  });

  test(
    "by keys: a branch of the branch, which closes and leads back",
    repeatedTestOptions(),
    async () => {
      await panel.locator(".run", { hasText: "Branch 1" }).press("Enter");
      await shown(panel, "Branch 1");
      await panel.locator(".ring [data-node]").first().focus();
      // VS Code learns a moment later that the panel has the focus. Keys before that do nothing.
      await until("the past", async () => {
        await workbench.press("Shift+E");
        return panel
          .locator(".chip.past")
          .waitFor({ timeout: 1000 })
          .then(() => true)
          .catch(() => undefined);
      });
      await workbench.press("H");
      await shown(panel, "Branch 2");
      await workbench.more("Close Simulation");
      await shown(panel, "Branch 1");
      await workbench.more("Close Simulation");
      await until("the cluster alone", async () =>
        (await panel.locator(".run").count()) === 0 ? true : undefined,
      );
      assert.equal(await down(panel), 0);
    },
  );
});
