import assert from "node:assert/strict";
import { test } from "node:test";
import { sharedCommands } from "../../../../src/commands/commands.ts";
import { decodeCall } from "../../../../src/commands/host/caller.ts";
import { tourCommands } from "../../../../src/features/teaching/commands/tour/commands.ts";
import { unreachable } from "../../../../src/raft/index.ts";
import { ScriptedHost } from "../scripted-host.ts";
import {
  follower,
  labShowing,
  members,
  userInvocations,
  type PanelContent,
} from "./lab-showing.ts";

const nothing = () => {};
const guide = { start: nothing, end: nothing };
const ofTour: ReturnType<typeof tourCommands> = Reflect.apply(tourCommands, undefined, [guide]);
const commands = { ...sharedCommands, ...ofTour };
type CommandId = keyof typeof commands;
const commandIds = Object.keys(commands).filter((id): id is CommandId => id in commands);

function showing(shows: PanelContent, isVisible = true) {
  const { lab, panel, done, isLive } = labShowing(shows, isVisible);
  const host = new ScriptedHost();
  const run = async (id: CommandId, ...given: readonly unknown[]): Promise<unknown> => {
    const { caller, raw } = decodeCall(given);
    return await Reflect.apply(commands[id], undefined, [raw, { host, lab, panel, caller }]);
  };
  return { run, done, host, isLive };
}

/** What a command does if a user calls it while the panel shows the past. */
type Meaning =
  /** Asks whether to act in a branch or now. With a node, it needs no further answer. */
  | { readonly kind: "again"; readonly node: string; readonly does: string }
  /** Asks the user before it does anything. */
  | { readonly kind: "asks" }
  /**
   * Returns to live, and does its work at once: nothing is lost by it, or it is clear what the user
   * wants.
   */
  | { readonly kind: "does"; readonly does: string }
  /** Does not concern the running cluster, but the run that the panel shows. */
  | { readonly kind: "apart" };

const asks: Meaning = { kind: "asks" };
const apart: Meaning = { kind: "apart" };
const again = (does: string, node = "n2"): Meaning => ({ kind: "again", node, does });
const does = (what: string): Meaning => ({ kind: "does", does: what });

const meanings: Readonly<Record<CommandId, Meaning>> = {
  "raftLab.startSimulation": apart,
  "raftLab.leaveOutRule": apart,
  "raftLab.closeSimulation": apart,
  "raftLab.goOnFromHere": apart,
  "raftLab.showRun": apart,
  "raftLab.backToCluster": apart,
  "raftLab.stopCluster": does("stop"),
  "raftLab.crashNode": again("crash"),
  "raftLab.restartNode": again("restart", "n1"),
  "raftLab.transferLeadership": again("transfer", follower),
  "raftLab.takeSnapshot": again("compact"),
  "raftLab.submitEntry": asks,
  "raftLab.submitEntryToNode": asks,
  "raftLab.pauseCluster": does("pause"),
  "raftLab.resumeCluster": does("resume"),
  "raftLab.setSpeed": asks,
  "raftLab.checkCluster": does("check"),
  "raftLab.showPanel": apart,
  "raftLab.playOrPause": apart,
  "raftLab.stepForward": apart,
  "raftLab.stepBack": apart,
  "raftLab.nextEvent": apart,
  "raftLab.previousEvent": apart,
  "raftLab.goLive": apart,
  "raftLab.addBookmark": apart,
  "raftLab.removeBookmark": apart,
  "raftLab.nextBookmark": apart,
  "raftLab.previousBookmark": apart,
  "raftLab.goToBookmark": apart,
  "raftLab.runUntil": apart,
  "raftLab.copyNodeState": apart,
  "raftLab.copyEntry": apart,
  "raftLab.startTour": apart,
  "raftLab.tourNext": apart,
  "raftLab.tourBack": apart,
  "raftLab.endTour": apart,
  "raftLab.readValue": asks,
  "raftLab.addNode": asks,
  "raftLab.removeNode": asks,
  "raftLab.partition": asks,
  "raftLab.isolateNode": again("partition"),
  "raftLab.healEverything": again("healAll"),
  "raftLab.cutLink": asks,
  "raftLab.healLink": asks,
  "raftLab.disturbNetwork": asks,
  "raftLab.dropMessage": asks,
  "raftLab.duplicateMessage": asks,
  "raftLab.holdMessage": asks,
  "raftLab.timeOutNode": again("timeOut", follower),
  "raftLab.crashMidWrite": again("crash"),
  "raftLab.closeScenario": apart,
  "raftLab.closeRun": apart,
};

test("what is asked for while the panel shows the past is done to nothing that is not seen", async () => {
  for (const id of commandIds) {
    const meaning = meanings[id];
    const ways = userInvocations(meaning.kind === "again" ? meaning.node : "n2");
    for (const given of ways) {
      const { run, done, host, isLive } = showing("past");
      await run(id, ...given);
      const where = `${id} ${JSON.stringify(given)}`;
      switch (meaning.kind) {
        case "again":
        case "asks":
          assert.deepEqual(done, [], where);
          assert.equal(host.shown.length, 1, where);
          assert.equal(isLive(), id === "raftLab.setSpeed", where);
          break;
        case "does":
          assert.deepEqual(done, [meaning.does], where);
          assert(isLive(), where);
          break;
        case "apart":
          assert.deepEqual(done, [], where);
          break;
        default:
          unreachable(meaning);
      }
    }
  }
});

test("what was asked for in the past is done to a live cluster only when the user says so", async () => {
  for (const id of commandIds) {
    const meaning = meanings[id];
    if (meaning.kind !== "again") continue;
    const menu = { webviewSection: "node", node: meaning.node };
    const { run, done, host } = showing("past");
    await run(id, menu);
    const [asked, ...others] = host.shown;
    // A notification would still ask when the work is done.
    assert.equal(asked?.kind, "pick", id);
    assert.deepEqual(others, []);
    assert.deepEqual(asked.choices, ["At the Moment Shown", "Now, in Your Cluster"]);
    assert.deepEqual(done, []);

    const other = showing("past");
    other.host.press(1);
    await other.run(id, menu);
    assert.deepEqual(other.done, [meaning.does], `the row of ${id}`);
  }
});

test("in the past, the palette and More… offer the user's cluster first, and the panel its moment", async () => {
  const firstChoices = [];
  for (const given of userInvocations("n2")) {
    const { run, host } = showing("past");
    await run("raftLab.submitEntry", ...given);
    firstChoices.push(host.shown[0]?.choices[0]);
  }
  const [now, then] = ["Now, in Your Cluster", "At the Moment Shown"];
  assert.deepEqual(firstChoices, [now, now, then, then]);
});

test("while the panel shows a tour, a scenario, a saved run or a recorded test, a command can do nothing to the cluster but stop it", async () => {
  for (const shows of ["tour", "scenario", "run", "recording"] as const) {
    for (const id of commandIds) {
      const { run, done, host, isLive } = showing(shows);
      const { kind } = meanings[id];
      await run(id);
      if (id === "raftLab.stopCluster") {
        assert.deepEqual([done, isLive()], [["stop"], true]);
        continue;
      }
      assert.deepEqual(done, [], id);
      // If the panel plays a run, `setSpeed` sets the speed of the playing, not that of the
      // cluster.
      if (kind === "apart" || (id === "raftLab.setSpeed" && shows !== "tour")) continue;
      assert.equal(isLive(), false, id);
      // In a lesson, a fault or an entry makes a branch; see experiments.test.ts.
      if (shows === "scenario" && kind !== "does") continue;
      assert.match(host.shown[0]?.text ?? "", /not your cluster\. (?:End|Close) the/, id);
    }
  }
});

test("a program that says what it means, and the tree, are not kept waiting", async () => {
  const calls: readonly (readonly [CommandId, unknown, string])[] = [
    ["raftLab.crashNode", "node2", "crash"],
    ["raftLab.crashNode", { node: "n2" }, "crash"],
    ["raftLab.crashNode", members[1], "crash"],
    ["raftLab.restartNode", "n1", "restart"],
    ["raftLab.transferLeadership", { node: follower }, "transfer"],
    ["raftLab.takeSnapshot", "n2", "compact"],
    ["raftLab.submitEntry", "x=1", "submit"],
    ["raftLab.setSpeed", 2, "setSpeed"],
    ["raftLab.addNode", "voter", "addNode"],
    ["raftLab.removeNode", { node: "n2", isConfirmed: true }, "removeNode"],
    ["raftLab.readValue", "x", "read"],
    ["raftLab.partition", { groups: [["node1"], ["node2", "node3"]] }, "partition"],
    ["raftLab.isolateNode", "node2", "partition"],
    ["raftLab.healEverything", {}, "healAll"],
    ["raftLab.cutLink", { from: "node1", to: "n2", isOneWay: true }, "cutLink"],
    ["raftLab.healLink", { from: "n1", to: "n2", isOneWay: true }, "healLink"],
    ["raftLab.disturbNetwork", { loss: 0.1 }, "disturb"],
    ["raftLab.dropMessage", 1, "dropMessage"],
    ["raftLab.duplicateMessage", { message: 1 }, "duplicateMessage"],
    ["raftLab.holdMessage", { message: 1, millis: 100 }, "holdMessage"],
    ["raftLab.timeOutNode", follower, "timeOut"],
    ["raftLab.crashMidWrite", { node: "n2" }, "crash"],
    // These calls come from a button above the tree, where no node has the focus.
    ["raftLab.pauseCluster", undefined, "pause"],
  ];
  for (const shows of ["past", "tour"] as const) {
    for (const [id, given, what] of calls) {
      const { run, done, isLive } = showing(shows);
      await run(id, given);
      assert.deepEqual(done, [what], id);
      assert.equal(isLive(), false, id);
    }
  }
});

test("a panel behind another editor keeps nobody waiting", async () => {
  const { run, done } = showing("past", false);
  await run("raftLab.restartNode");
  assert.deepEqual(done, ["restart"]);
});

test("a key of the panel means the node that was selected in the past", async () => {
  const { run, done, host } = showing("past");
  await run("raftLab.crashNode", { selected: true });
  assert.deepEqual(done, []);
  host.press(1);
  assert.deepEqual(await run("raftLab.crashNode", { selected: true }), { node: "n2" });
  assert.deepEqual(done, ["crash"]);
});

test("nodes and links that were chosen in the past are cut when the user says so", async () => {
  const section = { webviewSection: "button" };
  const cases: readonly (readonly [CommandId, object, string])[] = [
    ["raftLab.partition", { nodes: ["n1", "n2"] }, "partition"],
    ["raftLab.cutLink", { from: "n1", to: "n2", isOneWay: true }, "cutLink"],
    ["raftLab.healLink", { from: "n1", to: "n2", isOneWay: true }, "healLink"],
  ];
  for (const [id, target, what] of cases) {
    const { run, done, host, isLive } = showing("past");
    host.press(1);
    await run(id, { ...section, ...target });
    assert(isLive(), id);
    assert.deepEqual(done, [what], `the row of ${id}`);
  }
});

test("a message of the past is not taken for one that is on its way now", async () => {
  for (const id of ["raftLab.dropMessage", "raftLab.holdMessage"] as const) {
    const { run, done, host, isLive } = showing("past");
    await run(id, { webviewSection: "message", message: 7 });
    assert.deepEqual([isLive(), host.shown[0]?.choices[0]], [false, "At the Moment Shown"]);
    assert.deepEqual(done, []);
  }
});
