/**
 * Disturbs the network of a cluster in a real VS Code, as a user does, by clicks and then by keys alone:
 * two parts with two leaders, healing, and a lost vote request. RAFT_LAB_VSCODE_VERSION chooses the version
 * of VS Code: newest or 1.100.
 */
import assert from "node:assert/strict";
import { after, before, suite, test } from "node:test";
import type { Frame, Locator } from "playwright-core";
import { versionNamed } from "../../tools/vscode-server.mjs";
import { repeatedTestOptions } from "../support/case-count.ts";
import { pressDetailTool, submitInBox } from "../support/panel-controls.ts";
import { until } from "../support/until.ts";
import { Workbench } from "../support/workbench.ts";

const version = versionNamed(process.env["RAFT_LAB_VSCODE_VERSION"] ?? "newest");

/** The sentence of status as it is now. */
async function sentence(panel: Frame): Promise<string> {
  const said = panel.locator(".say").first();
  const text = await said.innerText({ timeout: 2000 }).catch(() => "");
  return text.replaceAll(/\s+/g, " ");
}

/**
 * Waits until the sentence of status matches `wanted`. Returns its first group, or else the whole match.
 */
function waitForText(panel: Frame, wanted: RegExp): Promise<string> {
  return until(
    `the sentence to say ${wanted}`,
    async () => {
      const found = wanted.exec(await sentence(panel));
      return found === null ? undefined : (found[1] ?? found[0]);
    },
    120,
  );
}

/** Waits until exactly `count` parts of the page match the selector. */
async function counted(panel: Frame, selector: string, count: number): Promise<void> {
  await until(`${count} × ${selector}`, async () =>
    (await panel.locator(selector).count()) === count ? true : undefined,
  );
}

const idOf = (name: string) => name.replace("node", "n");
const ring = (id: string) => `.ring [data-node="${id}"]`;

/** The node after this one on the ring. */
const neighbour = (id: string) => `n${(Number(id.slice(1)) % 5) + 1}`;

/** Entries of the old leader that conflict with those of the new leader. */
const conflicts = ".log-table .cell.is-conflicting";

suite(`faults in VS Code ${version}, by clicks`, () => {
  let workbench: Workbench;
  let panel: Frame;
  before(async () => {
    // The old leader steps down if the follower beside it times out. With the timing "watch", that can happen
    // when a busy computer delays a heartbeat by 0.3 s. With this one, it takes 1.2 s.
    const settings = { "raftLab.timing": "raftos" };
    workbench = await Workbench.open({ version, settings, theme: "dark" });
    await workbench.startCluster(5);
    panel = await workbench.panel();
  });
  after(() => workbench.close());

  test("two nodes are cut off from three: the old leader commits nothing, a new one is elected, and after healing its conflicting entries are replaced", async () => {
    const old = await waitForText(
      panel,
      /^(node\d) leads .* entries yet\. The cluster can survive 2 crashes/,
    );
    const id = idOf(old);
    await panel.locator(ring(id)).click({ modifiers: ["Shift"] });
    await panel.locator(ring(neighbour(id))).click({ modifiers: ["Shift"] });
    await workbench.picture("faults-chosen");
    await panel.locator(".group-bar button", { hasText: "Cut Off" }).click();
    await waitForText(panel, new RegExp(`${old} .*cut off with node\\d`));

    // The old leader accepts the entry, because it does not know that there is a new leader.
    await panel.locator(ring(id)).click();
    await panel.locator('.inspector [data-command="submitEntryToNode"]').click();
    await workbench.answer("lost=1");
    const next = await waitForText(panel, new RegExp(`^(?!${old})(node\\d) leads`));
    assert.match(await sentence(panel), new RegExp(`${old} is a stale leader`));
    await panel.locator(".inspector-region .codicon-close").first().click();
    await submitInBox(panel, "kept=1");
    await until("entries that conflict", async () =>
      (await panel.locator(conflicts).count()) > 0 ? true : undefined,
    );
    await counted(panel, ".ring .hull", 2);
    await workbench.picture("faults-parted");

    await panel.locator('.chip[data-command="healEverything"]').click();
    await counted(panel, ".ring .hull", 0);
    await counted(panel, conflicts, 0);
    const healed = await waitForText(panel, /^(node\d) leads .* can survive 2 crashes/);
    assert.doesNotMatch(await sentence(panel), /stale leader/);
    assert.notEqual(healed, old, `${next} was elected`);
    await workbench.picture("faults-healed");
  });
});

// test/panel/faults.test.ts presses these buttons, and test/vscode/suite/faults.test.ts runs their commands.
suite(`a lost message in VS Code ${version}`, repeatedTestOptions(), () => {
  test("one vote request is dropped on its way", async (context) => {
    const settings = { "raftLab.timing": "watch" };
    const workbench = await Workbench.open({ version, settings, theme: "dark" });
    context.after(() => workbench.close());
    await workbench.startCluster(5);
    const panel = await workbench.panel();
    await waitForText(panel, /^node\d leads/);
    await panel.locator('.toolbar [data-command="setSpeed"]').click();
    // At this speed a request is on its way for 12 seconds or more, so even a busy computer pauses in time.
    await workbench.choose("Another Speed…");
    await panel.page().locator(".quick-input-widget", { hasText: "From 0.01 to 100" }).waitFor();
    await workbench.answer("0.02");
    // At the old speed, the requests would arrive before the page shows them.
    await panel.locator('.toolbar [data-command="setSpeed"]', { hasText: "0.02" }).waitFor();
    const candidate = neighbour(idOf(await waitForText(panel, /^(node\d) leads/)));
    await panel.locator(ring(candidate)).click();
    // Until the details show the candidate, the menu belongs to the node that was selected before.
    await panel.locator(".inspector h2", { hasText: candidate.replace("n", "node") }).waitFor();
    await pressDetailTool(panel, "timeOutNode");
    const requests = panel.locator('.ring [data-flight][aria-label^="RequestVote from"]:visible');
    await requests.nth(3).waitFor();
    await clearOf(panel.locator(`${ring(candidate)} .node-outline`), requests.first());
    await panel.locator('.toolbar [data-command="playOrPause"]').click();
    await panel.locator(".chip", { hasText: "Paused" }).waitFor();
    await clickUncovered(await requests.all());
    const drop = panel.locator('.inspector [data-command="dropMessage"]');
    await drop.click();
    await panel.locator(".inspector .lead", { hasText: "dropped by hand" }).waitFor();
    await workbench.picture("faults-dropped");
    await panel.locator('.toolbar [data-command="playOrPause"]').click();
    await panel.locator('.toolbar [data-command="setSpeed"]').click();
    await workbench.choose("1 ×");
    await waitForText(panel, /^node\d leads/);
  });
});

/** Clicks the first of these messages that no other message covers. */
async function clickUncovered(messages: readonly Locator[]): Promise<void> {
  await until("a message that can be clicked", async () => {
    for (const message of messages) {
      const clicking = message.click({ timeout: 1000 });
      if (await clicking.then(() => true).catch(() => false)) return true;
    }
    return undefined;
  });
}

/** Waits until a message no longer covers its sender. */
function clearOf(sender: Locator, message: Locator): Promise<true> {
  return until("the message to be clear of its sender", async () => {
    const [from, at] = await Promise.all([
      sender.boundingBox(),
      message.locator(".flight-shape").boundingBox({ timeout: 1000 }),
    ]).catch(() => [null, null]);
    if (from === null || at === null) return undefined;
    const away = Math.hypot(
      at.x + at.width / 2 - from.x - from.width / 2,
      at.y + at.height / 2 - from.y - from.height / 2,
    );
    return away > from.width / 2 + 25 ? true : undefined;
  });
}

suite(`faults in VS Code ${version}, with keys alone`, repeatedTestOptions(), () => {
  let workbench: Workbench;
  before(async () => {
    workbench = await Workbench.open({ version, theme: "hc-dark" });
  });
  after(() => workbench.close());

  test("the leader is cut off with its neighbour, another is elected, and Shift+H heals everything", async () => {
    await workbench.startCluster(5);
    const panel = await workbench.panel();
    const old = await waitForText(panel, /^(node\d) leads .* can survive 2 crashes/);
    await until("a node with the focus", async () => {
      await workbench.press("Tab");
      return (await panel.locator(".ring [data-node]:focus").count()) > 0 ? true : undefined;
    });
    await until("the leader to have the focus", async () => {
      const focused = await panel.locator(".ring [data-node]:focus").getAttribute("data-node");
      if (focused === idOf(old)) return true;
      await workbench.press("ArrowRight");
      return undefined;
    });
    await workbench.press("Shift+Space", idOf(old) === "n5" ? "ArrowLeft" : "ArrowRight");
    await workbench.press("Shift+Space");
    await panel.locator(".group-bar", { hasText: "2 of 5 nodes" }).waitFor();
    await workbench.press("Enter");
    await waitForText(panel, new RegExp(`^(?!${old})(node\\d) leads`));
    await workbench.picture("faults-keys");
    await workbench.press("Shift+H");
    await counted(panel, ".ring .hull", 0);
    await waitForText(panel, /can survive 2 crashes/);
  });
});
