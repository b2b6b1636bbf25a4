import assert from "node:assert/strict";
import { suite, suiteSetup, suiteTeardown, teardown, test } from "mocha";
import * as vscode from "vscode";
import type {
  NetworkStanding,
  NodeChanged,
  RaftLabApi,
  Simulated,
  Started,
} from "../../../src/hosts/vscode/ui/api.ts";
import { lastIndex } from "../../../src/raft/index.ts";
import { emptyView, leaderIn, viewAfter, type TraceEvent } from "../../../src/trace/index.ts";
import { click, hasWindow, rightClick, screenshot, texts } from "../../support/window-control.ts";
import { until } from "../../support/until.ts";

// Tests the commands that make faults, as a program calls them, in a live cluster and in a simulated one.
// Also tests the menus of broken parts in the panel. test/window/faults.test.ts does the same steps as a
// user.

type Refusal = { readonly refused: string };

async function run<T extends object>(command: string, argument?: unknown): Promise<T> {
  const answer = await vscode.commands.executeCommand<T | Refusal | undefined>(
    `raftLab.${command}`,
    argument,
  );
  assert(answer !== undefined, `${command} did nothing`);
  assert(!("refused" in answer), `${command}: ${"refused" in answer && answer.refused}`);
  return answer;
}

async function refused(command: string, argument?: unknown): Promise<string> {
  const answer = await vscode.commands.executeCommand<Partial<Refusal> | undefined>(
    `raftLab.${command}`,
    argument,
  );
  return answer?.refused ?? assert.fail(`${command} was not refused`);
}

const settings = () => vscode.workspace.getConfiguration("raftLab");
const global = vscode.ConfigurationTarget.Global;
const ids = ["n1", "n2", "n3", "n4", "n5"];

suite("faults at the user's hand", function () {
  this.timeout(120_000);
  let view = emptyView;
  let events: TraceEvent[] = [];

  suiteSetup(async () => {
    const extension = vscode.extensions.getExtension<RaftLabApi>("raft-lab.raft-lab");
    assert(extension, "VS Code does not know the extension");
    (await extension.activate()).onEvent((event) => {
      if (event.seq === 0) [view, events] = [emptyView, []];
      view = viewAfter(view, event);
      events.push(event);
    });
    await settings().update("timing", "raftos", global);
  });

  suiteTeardown(() => settings().update("timing", undefined, global));

  teardown(async () => {
    await vscode.commands.executeCommand("raftLab.stopCluster");
    await vscode.commands.executeCommand("raftLab.closeSimulation");
    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
    await vscode.commands.executeCommand("notifications.clearAll");
  });

  /** Waits until all running nodes agree on a leader, and returns it. */
  const agreed = () =>
    until("a leader on whom all agree", () => {
      const leader = leaderIn(view)?.id;
      const nodes = [...view.nodes.values()].filter(({ life }) => life.kind === "running");
      const isAgreed = nodes.length > 0 && nodes.every(({ leaderId }) => leaderId === leader);
      return isAgreed ? leader : undefined;
    });

  const startCluster = () => run<Started>("startCluster", { size: 5, startAnew: true });

  test("a cluster in two parts has two leaders; healed, the conflict is replaced", async () => {
    await startCluster();
    const old = await agreed();
    const other = ids.find((id) => id !== old) ?? assert.fail();
    const { cutLinks } = await run<NetworkStanding>("partition", { nodes: [old, other] });
    assert.equal(cutLinks.length, 2 * 2 * 3);
    const lost = vscode.commands.executeCommand("raftLab.submitEntry", {
      text: "lost=1",
      node: old,
    });
    await until("a leader of the majority", () => (leaderIn(view)?.id === old ? undefined : true));
    assert.equal(view.nodes.get(old)?.role, "leader", "the old leader knows of the new one");
    await run("submitEntry", "kept=1");
    const before = view.nodes.get(old);
    assert(before !== undefined && lastIndex(before.log) > before.commitIndex);

    const healed = await run<NetworkStanding>("healEverything");
    assert.deepEqual(healed, { cutLinks: [], disturbances: [] });
    await until(
      "the conflict to be replaced",
      () => events.some((event) => event.kind === "truncated" && event.node === old) || undefined,
    );
    const answer = await lost;
    assert(typeof answer === "object" && answer !== null && "refused" in answer);
    const kinds = new Set(events.map((event) => event.kind));
    assert(kinds.has("partitioned") && kinds.has("allHealed"));
  });

  test("nodes that are cut off later do not heal those that were cut off before", async () => {
    await startCluster();
    await run("partition", { nodes: ["node1", "node2"] });
    const { cutLinks } = await run<NetworkStanding>("partition", { nodes: ["node3"] });
    assert.equal(cutLinks.length, 2 * (2 * 3 + 2));
    assert.match(await refused("partition", { nodes: ["node3"] }), /already cut off/);
  });

  test("a simulated cluster is parted and healed by the same commands", async function () {
    if (!hasWindow) this.skip();
    await run<Simulated>("startSimulation", { size: 5, seed: 7, timing: "raftos" });
    const told = (wanted: RegExp) =>
      until(String(wanted), async () => wanted.exec((await texts(".say"))[0] ?? "")?.[1]);
    const old = await told(/^(node\d) leads/);
    const other = old === "node1" ? "node2" : "node1";
    const { cutLinks } = await run<NetworkStanding>("partition", { nodes: [old, other] });
    assert.equal(cutLinks.length, 2 * 2 * 3);
    await told(new RegExp(`(${old}) is a stale leader`));
    const healed = await run<NetworkStanding>("healEverything");
    assert.deepEqual(healed, { cutLinks: [], disturbances: [] });
    await told(new RegExp(`^(?!${old})(node\\d) leads [^]*can survive 2 crashes`));
  });

  test("links are cut and healed one way or both, delayed and lossy", async () => {
    await startCluster();
    await agreed();
    const link = { from: "node1", to: "node2" };
    const oneWay = await run<NetworkStanding>("cutLink", { ...link, isOneWay: true });
    assert.deepEqual(oneWay.cutLinks, [{ from: "n1", to: "n2" }]);
    assert.match(
      await refused("cutLink", { ...link, isOneWay: true }),
      /from node1 to node2 is already cut/,
    );
    // This cuts the link both ways. One way is cut already, so only the other is new.
    assert.equal((await run<NetworkStanding>("cutLink", link)).cutLinks.length, 2);
    assert.equal((await run<NetworkStanding>("healLink", link)).cutLinks.length, 0);
    assert.match(await refused("healLink", link), /is not cut/);
    assert.match(await refused("cutLink", { from: "n1", to: "n9" }), /no node n9/);

    const slow = await run<NetworkStanding>("disturbNetwork", { delay: 20, loss: 0.1 });
    const linkFault = { delay: { min: 20, max: 20 }, loss: 0.1 };
    assert.deepEqual(slow.disturbances, [{ from: null, to: null, ...linkFault }]);
    assert.match(await refused("disturbNetwork", { loss: 2 }), /between 0 and 1/);

    const alone = await run<NetworkStanding>("isolateNode", "node3");
    assert.equal(alone.cutLinks.length, 8);
    assert.match(await refused("isolateNode", "n3"), /node3 is already isolated/);
    const healed = await run<NetworkStanding>("healEverything");
    assert.deepEqual(healed, { cutLinks: [], disturbances: [] });
  });

  test("a timeout runs out at once, a crash breaks off a write, and messages are named", async () => {
    await startCluster();
    const leader = await agreed();
    const follower = ids.find((id) => id !== leader) ?? assert.fail();
    assert.match(
      await refused("timeOutNode", leader),
      /is the leader, and a leader has no election timeout/,
    );
    const from = events.length;
    await run<NodeChanged>("timeOutNode", follower);
    await until(
      "the follower to stand for election",
      () =>
        events
          .slice(from)
          .some((event) => event.kind === "roleChanged" && event.node === follower) || undefined,
    );
    await agreed();
    await run<NodeChanged>("crashMidWrite", follower);
    // The leader sends the entry to the follower, which crashes while it writes the entry.
    void vscode.commands.executeCommand("raftLab.submitEntry", "x=1");
    const crash = await until("the crash", () =>
      events.find((event) => event.kind === "crashed" && event.node === follower),
    );
    assert(crash.kind === "crashed" && crash.midWrite === true);
    await run<NodeChanged>("restartNode", follower);
    for (const command of ["dropMessage", "duplicateMessage", "holdMessage"]) {
      assert.match(await refused(command, { message: 1 }), /no longer in flight/);
    }
  });

  test("a link has a menu in the panel, and the chip there heals it", async function () {
    if (!hasWindow) this.skip();
    await startCluster();
    await agreed();
    await rightClick('.ring [data-link="n1 n2"]');
    const items = await texts(".monaco-menu .action-label");
    await screenshot("panel-menu-link");
    assert(items.includes("Cut Link") && !items.includes("Heal Link"), items.join(", "));
    await until("the cut", async () => {
      // A menu ignores clicks for a tenth of a second, so that the click that opens it chooses nothing.
      await click('.monaco-menu .action-label:text-is("Cut Link")').catch(() => {});
      return view.cutLinks.size === 2 ? true : undefined;
    });
    await click('.chip[data-command="healEverything"]');
    await until("the healing", () => (view.cutLinks.size === 0 ? true : undefined));
  });
});
