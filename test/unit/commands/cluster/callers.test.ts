import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { asTreeItem, calledBy, decodeCall, type Caller } from "../../../../src/commands/index.ts";
import { entryAt, lastIndex } from "../../../../src/raft/index.ts";
import { leaderIn } from "../../../../src/trace/index.ts";
import { until } from "../../../support/until.ts";
import { scriptedContext } from "../scripted-host.ts";

const member = { id: "n2", name: "node2", address: "127.0.0.1:8001" };
const treeItem = asTreeItem(member);

test("the caller is known from what the host was given", () => {
  const calls: readonly (readonly [readonly unknown[], Caller])[] = [
    [[], "palette"],
    [[{ node: "n2" }, calledBy("panel")], "panel"],
    [[{ webviewSection: "button" }], "panel"],
    [[{ webviewSection: "node", node: "n2" }], "panel"],
    [[{ selected: true }], "panel"],
    [[undefined, calledBy("more")], "more"],
    [["node2", calledBy("notification")], "notification"],
    [[treeItem], "sideBar"],
    [[treeItem, [treeItem]], "sideBar"],
    [[undefined, undefined], "sideBar"],
    [[undefined], "program"],
    [[{}], "program"],
    [["n2"], "program"],
    [[member], "program"],
    [[{ node: "n2" }, { calledBy: "toString" }], "program"],
    [[{ scheme: "file", path: "/a.raft" }, { groupId: 0 }], "program"],
  ];
  for (const [given, caller] of calls)
    assert.deepEqual(decodeCall(given), { caller, raw: given[0] }, JSON.stringify(given));
});

test("a button above the panel is the panel's, and its URI is no argument", () => {
  const uri = { scheme: "webview-panel", path: "webview-panel/webview-raftLab.panel-1" };
  assert.deepEqual(decodeCall([uri, { groupId: 0 }]), { caller: "panel", raw: undefined });
});

/** Three idle nodes, paused after they have committed entry 2. */
async function pausedNodes(context: TestContext) {
  const parts = scriptedContext(context);
  const { run, lab } = parts;
  await run("raftLab.startSimulation", { size: 3, seed: 1, speed: 100 });
  await run("raftLab.submitEntry", "x=0");
  const running = lab.running ?? assert.fail("no cluster runs");
  const nodes = () => [...running.watch.view.nodes.values()];
  await until(
    "the commit",
    () => nodes().every(({ lastApplied }) => lastApplied >= 2) || undefined,
  );
  await run("raftLab.pauseCluster", {});
  const leader = leaderIn(running.watch.view)?.id ?? assert.fail("no leader");
  const follower = running.cluster.members.find(({ id }) => id !== leader) ?? assert.fail();
  const since = running.history.count;
  const events = () => running.history.events(since, running.history.count);
  return { ...parts, running, nodes, leader, follower, events };
}

const withoutTarget: Readonly<Record<Caller, readonly unknown[]>> = {
  panel: [{}, calledBy("panel")],
  more: [undefined, calledBy("more")],
  sideBar: [undefined, undefined],
  notification: [undefined, calledBy("notification")],
  palette: [],
  program: [{}],
};

test("Heal loses an entry that has left over a cut link, whoever calls it", async (context) => {
  const copies: Record<string, number> = {};
  for (const [caller, given] of Object.entries(withoutTarget)) {
    const { run, leader, nodes, running } = await pausedNodes(context);
    await run("raftLab.isolateNode", leader);
    void run("raftLab.submitEntry", { text: "x=1", node: leader });
    await until("the entry", () => nodes().find(({ log }) => lastIndex(log) === 3));
    await run("raftLab.healEverything", ...given);
    const { inFlight } = running.history.moment(running.history.count);
    copies[caller] = [...inFlight.values()].filter(
      ({ message }) => message.kind === "AppendEntries" && message.entries.length > 0,
    ).length;
  }
  assert.deepEqual(copies, {
    panel: 0,
    more: 0,
    sideBar: 0,
    notification: 0,
    palette: 0,
    program: 0,
  });
});

test("while the panel shows the past, the side bar acts on the present, and More… in a branch", async (context) => {
  const branches: Record<string, boolean> = {};
  for (const caller of ["more", "sideBar"] as const) {
    const { run, leader, lab, panel, running } = await pausedNodes(context);
    await run("raftLab.isolateNode", leader);
    panel.session?.seek(40);
    await run("raftLab.healEverything", ...withoutTarget[caller]);
    branches[caller] = lab.running !== running;
    assert.equal(running.watch.view.cutLinks.size > 0, branches[caller]);
  }
  assert.deepEqual(branches, { more: true, sideBar: false });
});

test("a forced timeout sends its requests at once, whoever calls it", async (context) => {
  type Call = (follower: { readonly id: string }) => readonly unknown[];
  const calls: readonly (readonly [string, Call])[] = [
    ["the panel", ({ id }) => [{ node: id }, calledBy("panel")]],
    ["the side bar", (item) => [asTreeItem(item), undefined]],
    ["a program with a member", (item) => [item]],
    ["an answered question", () => []],
    ["a program", ({ id }) => [id]],
  ];
  for (const [name, call] of calls) {
    const { run, host, follower, events } = await pausedNodes(context);
    host.press(0);
    await run("raftLab.timeOutNode", ...call(follower));
    assert.equal(events().filter(({ kind }) => kind === "sent").length, 2, name);
  }
});

test("a user's entry waits for a leader in a paused cluster, and a program's is refused", async (context) => {
  const { run, host, panel, leader } = await pausedNodes(context);
  await run("raftLab.crashNode", leader);
  assert.match(JSON.stringify(await run("raftLab.submitEntry", "x=1")), /x=1 was not stored/);
  host.shown.length = 0;

  const submitted = run("raftLab.submitEntry", { text: "x=2" }, calledBy("panel"));
  const isToldOf = (update: unknown) => JSON.stringify(update).includes("accepted x=2 yet");
  await until("the page to learn of the entry", () => panel.updates.find(isToldOf));
  await run("raftLab.resumeCluster", {});
  assert.match(JSON.stringify(await submitted), /"index":4/);
  assert.deepEqual(host.shown, []);
});

test("Enter in the empty box submits the entry that the box suggests", async (context) => {
  const { run, host, leader, nodes } = await pausedNodes(context);
  await run("raftLab.resumeCluster", {});
  host.type("");
  await run("raftLab.submitEntryToNode", leader);
  const { log } = nodes().find(({ id }) => id === leader) ?? assert.fail();
  const last = entryAt(log, lastIndex(log));
  assert.equal(last?.kind === "command" && last.command, '{"x": 1}');
});

test("the progress and the warnings of a branch show only while it is in front", async (context) => {
  const { run, host, lab, panel, running, follower } = await pausedNodes(context);
  const open = new Set<string>();
  host.withProgressIfLong = (title, task) => {
    open.add(title);
    return task(new AbortController().signal, () => {}).finally(() => open.delete(title));
  };
  const shows = (...titles: readonly string[]) =>
    until(`the notices ${titles.join()}`, () => [...open].join() === titles.join() || undefined);
  const show = (shown: typeof lab.front) => panel.showRun(lab.runs.of(shown?.run) ?? assert.fail());
  await run("raftLab.goOnFromHere", {});
  const branch = lab.front;
  const taken = run("raftLab.takeSnapshot", follower.id);
  const title = `Taking a snapshot of ${follower.name}`;
  await shows(title);
  show(running);
  await shows();
  show(branch);
  await shows(title);
  await run("raftLab.closeSimulation", {});
  assert.deepEqual(await taken, { refused: "The cluster was stopped." });
  await shows();
  assert.deepEqual(host.shown, []);
});
