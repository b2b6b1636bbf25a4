/** Tests the commands that make faults, as a program calls them, in a live cluster. */
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import * as v from "valibot";
import { runningCluster } from "../../../../src/commands/lab/running-cluster.ts";
import { lastIndex } from "../../../../src/raft/index.ts";
import { openLiveSource } from "../../../../src/sources/live/index.ts";
import { leaderIn, type TraceEvent } from "../../../../src/trace/index.ts";
import { until } from "../../../support/until.ts";
import { scriptedContext } from "../scripted-host.ts";

const ids = ["n1", "n2", "n3", "n4", "n5"];
const refusal = v.object({ refused: v.string() });
const networkState = v.strictObject({
  cutLinks: v.array(v.unknown()),
  disturbances: v.array(v.unknown()),
});

/** The timers are slow, so that a busy machine causes no election. The tests force the elections that they need. */
async function fiveNodes(context: TestContext) {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-faults-"));
  const { lab, host } = scriptedContext(context);
  context.after(() => rm(folder, { recursive: true, force: true }));
  const events: TraceEvent[] = [];
  lab.onDidHappen(({ what }) => events.push(what));
  await lab.start({
    signal: new AbortController().signal,
    open: async (signal) => {
      const source = await openLiveSource({
        folder,
        size: 5,
        startAnew: false,
        preset: "raftos",
        signal,
        fileFailed: (_node, _file, error) => assert.fail(String(error)),
      });
      return runningCluster(source, source.control);
    },
  });
  const { watch } = lab.running ?? assert.fail("no cluster");
  const attempt = (command: string, argument?: unknown) =>
    host.execute(`raftLab.${command}`, argument);
  const run = async (command: string, argument?: unknown) => {
    const answer = await attempt(command, argument);
    assert(answer !== undefined && !v.is(refusal, answer), `${command}: ${JSON.stringify(answer)}`);
    return answer;
  };
  await attempt("timeOutNode", "n1");
  return {
    watch,
    events,
    attempt,
    run,
    network: async (command: string, argument?: unknown) =>
      v.parse(networkState, await run(command, argument)),
    refused: async (command: string, argument?: unknown) =>
      v.parse(refusal, await attempt(command, argument)).refused,
    agreed: () =>
      until("a leader whose first entry all have", () => {
        const leader = leaderIn(watch.view);
        const nodes = [...watch.view.nodes.values()];
        const isAgreed = nodes.every(
          ({ leaderId, log }) => leaderId === leader?.id && lastIndex(log) === leader.commitIndex,
        );
        return isAgreed ? leader?.id : undefined;
      }),
  };
}

test("a cluster in two parts has two leaders; healed, the conflict is replaced", async (context) => {
  const { run, network, attempt, agreed, watch, events } = await fiveNodes(context);
  const old = await agreed();
  const other = ids.find((id) => id !== old) ?? assert.fail();
  const { cutLinks } = await network("partition", { nodes: [old, other] });
  assert.equal(cutLinks.length, 2 * 2 * 3);
  const lost = attempt("submitEntry", {
    text: "lost=1",
    node: old,
  });
  await attempt(
    "timeOutNode",
    ids.find((id) => id !== old && id !== other),
  );
  await until("a leader of the majority", () =>
    leaderIn(watch.view)?.id === old ? undefined : true,
  );
  assert.equal(watch.view.nodes.get(old)?.role, "leader", "the old leader knows of the new one");
  await run("submitEntry", "kept=1");
  const before = watch.view.nodes.get(old);
  assert(before !== undefined && lastIndex(before.log) > before.commitIndex);

  const healed = await network("healEverything");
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

test("a partition replaces the one before it", async (context) => {
  const { run, network, refused } = await fiveNodes(context);
  await run("partition", { nodes: ["node1", "node2"] });
  const { cutLinks } = await network("partition", { nodes: ["node3"] });
  assert.equal(cutLinks.length, 2 * 4);
  assert.match(await refused("partition", { nodes: ["node3"] }), /already cut off/);
});

test("links are cut and healed one way or both, delayed and lossy", async (context) => {
  const { network, refused, agreed } = await fiveNodes(context);
  await agreed();
  const link = { from: "node1", to: "node2" };
  const oneWay = await network("cutLink", { ...link, isOneWay: true });
  assert.deepEqual(oneWay.cutLinks, [{ from: "n1", to: "n2" }]);
  assert.match(
    await refused("cutLink", { ...link, isOneWay: true }),
    /from node1 to node2 is already cut/,
  );
  // This cuts the link both ways. One way is cut already, so only the other is new.
  assert.equal((await network("cutLink", link)).cutLinks.length, 2);
  assert.equal((await network("healLink", link)).cutLinks.length, 0);
  assert.match(await refused("healLink", link), /is not cut/);
  assert.match(await refused("cutLink", { from: "n1", to: "n9" }), /no node n9/);

  const slow = await network("disturbNetwork", { delay: 20, loss: 0.1 });
  const linkFault = { delay: { min: 20, max: 20 }, loss: 0.1 };
  assert.deepEqual(slow.disturbances, [{ from: null, to: null, ...linkFault }]);
  assert.match(await refused("disturbNetwork", { loss: 2 }), /between 0 and 1/);

  const alone = await network("isolateNode", "node3");
  assert.equal(alone.cutLinks.length, 8);
  assert.match(await refused("isolateNode", "n3"), /node3 is already isolated/);
  const healed = await network("healEverything");
  assert.deepEqual(healed, { cutLinks: [], disturbances: [] });
});

test("a timeout runs out at once, a crash breaks off a write, and messages are named", async (context) => {
  const { run, attempt, refused, agreed, events } = await fiveNodes(context);
  const leader = await agreed();
  const follower = ids.find((id) => id !== leader) ?? assert.fail();
  assert.match(
    await refused("timeOutNode", leader),
    /is the leader, and a leader has no election timeout/,
  );
  const from = events.length;
  await run("timeOutNode", follower);
  await until(
    "the follower to stand for election",
    () =>
      events.slice(from).some((event) => event.kind === "roleChanged" && event.node === follower) ||
      undefined,
  );
  await agreed();
  await run("crashMidWrite", follower);
  // The leader sends the entry to the follower, which crashes while it writes the entry.
  void attempt("submitEntry", "x=1");
  const crash = await until("the crash", () =>
    events.find((event) => event.kind === "crashed" && event.node === follower),
  );
  assert(crash.kind === "crashed" && crash.midWrite === true);
  await run("restartNode", follower);
  for (const command of ["dropMessage", "duplicateMessage", "holdMessage"]) {
    assert.match(await refused(command, { message: 1 }), /no longer in flight/);
  }
});
