/** Disturbs the network of a running simulation by clicks. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { repeatedTestOptions } from "../../support/case-count.ts";
import { pressDetailTool, pressTool, submitInBox } from "../../support/panel-controls.ts";
import { shownLeader, untilCount, untilStatus } from "../../support/panel-status.ts";
import { addressOf, visitor } from "./site.ts";

const ring = (name: string) => `.ring [data-node="${name.replace("node", "n")}"]`;
const neighbour = (name: string) => `node${(Number(name.at(-1)) % 5) + 1}`;
const conflicts = ".log-table .cell.is-conflicting";

test("two nodes are cut off from three: the old leader commits nothing, a new one is elected, and after healing its conflicting entries are replaced", async (context) => {
  const open = await visitor(context, { reducedMotion: "reduce" });
  const { panel } = await open(`${addressOf("disk")}#v=1&seed=7&timing=raftos`);
  const old = await untilStatus(
    panel,
    /^(node\d) leads .* can survive 2 crashes\. No submitted entries yet/,
  );
  // The pause keeps the others from electing a leader before the status has named the cut.
  await pressTool(panel, "playOrPause");
  await panel.locator(ring(old)).click({ modifiers: ["Shift"] });
  await panel.locator(ring(neighbour(old))).click({ modifiers: ["Shift"] });
  await panel.locator(".group-bar button", { hasText: "Cut Off" }).click();
  await untilStatus(panel, new RegExp(`${old} .*cut off with node\\d`));
  await pressTool(panel, "playOrPause");
  // This comes before the entry, because the status would name a stuck entry instead.
  await untilStatus(panel, new RegExp(`^(?!${old})node\\d leads .*${old} is a stale leader`));

  await panel.locator(ring(old)).click();
  await panel.locator(".submit-text").fill("lost=1");
  await panel.locator('.actions [data-command="submitEntryToNode"]').click();
  await submitInBox(panel, "kept=1");
  await panel.locator(conflicts).first().waitFor();
  await untilCount(panel, ".ring .group-name", 2);
  await panel.locator(".log-table .cell.is-doomed", { hasText: "lost=1" }).nth(1).waitFor();

  await panel.locator('[data-command="healEverything"]').click();
  await untilCount(panel, ".ring .cut-line", 0);
  await untilCount(panel, conflicts, 0);
  const healed = await untilStatus(
    panel,
    /^(?!.*stale leader)(node\d) leads .* lost=1 was overwritten on node\d and node\d\. kept=1 is committed/,
  );
  assert.notEqual(healed, old);
});

test("the browser asks before a reload only while an entry waits for a leader", async (context) => {
  const open = await visitor(context, { reducedMotion: "reduce" });
  const { page, panel } = await open(`${addressOf("disk")}#v=1&seed=7&timing=raftos`);
  const leader = await shownLeader(panel);
  const asks = () =>
    page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
  await pressTool(panel, "playOrPause");
  await panel.locator(ring(leader)).click();
  await panel.locator('.actions [data-command="crashNode"]').click();
  assert(!(await asks()));
  await submitInBox(panel, "x=1");
  const cancel = panel.getByRole("button", { name: "Cancel" });
  await cancel.waitFor();
  assert(await asks());
  await cancel.click();
  await cancel.waitFor({ state: "hidden" });
  assert(!(await asks()));
});

// test/panel/faults.test.ts presses the buttons of a message, too.
test("one vote request is dropped on its way", repeatedTestOptions(), async (context) => {
  const { page, panel } = await (await visitor(context))(addressOf("disk"));
  const candidate = neighbour(await shownLeader(panel));
  const dialog = page.getByRole("dialog");
  const speed = panel.locator('.toolbar [data-command="setSpeed"]');
  await speed.click();
  await dialog.getByText("Another Speed…").click();
  await dialog.getByText("From 0.01 to 100").waitFor();
  // At this speed a request is on its way for 12 seconds or more, so even a busy computer pauses in time.
  await dialog.getByRole("textbox").fill("0.02");
  await page.keyboard.press("Enter");
  await speed.filter({ hasText: "0.02" }).waitFor();
  await panel.locator(ring(candidate)).click();
  await panel.locator(".target-name", { hasText: candidate }).waitFor();
  await pressDetailTool(panel, "timeOutNode");
  const requests = panel.locator(
    `.ring [data-flight][aria-label^="RequestVote from ${candidate}"]:visible`,
  );
  await requests.nth(3).waitFor();
  await pressTool(panel, "playOrPause");
  await panel.getByRole("button", { name: "Resume the Cluster" }).waitFor();
  // Near their sender, the messages cover each other.
  await requests.last().press("Enter");
  await panel.locator('.actions [data-command="dropMessage"]').click();
  await panel.locator('.actions [data-command="dropMessage"]').waitFor({ state: "hidden" });
  await panel.locator(".events", { hasText: "dropped" }).waitFor();
  await pressTool(panel, "playOrPause");
  await speed.click();
  await dialog.getByText("normal speed").click();
  await shownLeader(panel);
});
