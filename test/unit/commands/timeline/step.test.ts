import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import { calledBy } from "../../../../src/commands/host/caller.ts";
import { slice } from "../../../../src/raft/index.ts";
import { RandomGenerator } from "../../../../src/sources/simulator/index.ts";
import { leaderIn } from "../../../../src/trace/index.ts";
import { createHeadline } from "../../../../src/views/panel/cluster/headline.ts";
import { episodeItems } from "../../../../src/views/panel/events/list-items.ts";
import { caseCount } from "../../../support/case-count.ts";
import { longTest } from "../../../support/long-test.ts";
import { until } from "../../../support/until.ts";
import { newLab } from "../lab/live-lab.ts";
import { scriptedContext } from "../scripted-host.ts";

type Parts = ReturnType<typeof scriptedContext>;

function userOf(parts: Parts) {
  const { panel, run, lab } = parts;
  const session = () => panel.session ?? assert.fail("no run");
  const history = () => panel.run?.history ?? assert.fail("no run");
  return {
    ...parts,
    session,
    history,
    view: () => lab.view ?? assert.fail("no cluster"),
    press: (command: string, target = {}) => run(`raftLab.${command}`, target, calledBy("panel")),
    /** The nodes, the links and the messages of the moment shown. */
    shown: () => {
      const { view, inFlight } = history().moment(session().seq);
      const flights = [...inFlight].flatMap(([id, { arrival }]) => (arrival === null ? [] : [id]));
      return { nodes: view.nodes, cutLinks: view.cutLinks, flights };
    },
  };
}

type User = ReturnType<typeof userOf>;

/** An idle cluster with a leader, paused. */
async function pausedUser(parts: Parts): Promise<User> {
  const user = userOf(parts);
  await user.run("raftLab.submitEntry", "x=0");
  const nodes = () => [...user.view().nodes.values()];
  await until(
    "all nodes to apply",
    () => nodes().every((each) => each.lastApplied > 1) || undefined,
  );
  await user.press("playOrPause");
  return user;
}

/** Like `pausedUser`, but it gets there by Steps, so that the moment does not depend on the real clock. */
async function simulated(
  context: TestContext,
  seed: number,
  size = 3,
  timing = "paper",
): Promise<User> {
  const user = userOf(scriptedContext(context));
  await user.run("raftLab.startSimulation", { size, seed, timing, speed: 0.1 });
  await user.press("playOrPause");
  await user.run("raftLab.setSpeed", 100);
  // The pause may come before the nodes have started.
  const ready = () => [...user.view().nodes.values()].filter(({ lastApplied }) => lastApplied > 0);
  while (ready().length < size) await user.press("stepForward");
  return user;
}

async function actAtRandom({ press, view, history }: User, random: RandomGenerator): Promise<void> {
  const node = random.pick([...view().nodes.keys()]) ?? "n1";
  const isUp = view().nodes.get(node)?.life.kind === "running";
  const message = random.pick([...history().moment(Infinity).inFlight.keys()]) ?? 0;
  const command = isUp
    ? random.pick(["crashNode", "timeOutNode", "isolateNode", "healEverything", "duplicateMessage"])
    : "restartNode";
  if (random.happens(0.6)) await press(command ?? "", { node, message });
  const leader = leaderIn(view());
  if (leader === undefined || random.happens(0.5)) return;
  const { count } = history();
  void press("submitEntry", { node: leader.id, text: "x=1" });
  await until("the request", () => history().count > count || undefined);
}

async function checkSteps(user: User, seed: number, rounds: number): Promise<void> {
  const { press, shown, session, history } = user;
  const random = new RandomGenerator(seed);
  for (let round = 0; round < rounds; round++) {
    await actAtRandom(user, random);
    await press("stepForward");
    const [first, start] = [shown(), history().count];
    await press("stepForward");
    const events = history().events(start, Infinity);
    const unseen = events.flatMap((event) =>
      event.kind === "sent" && event.message.kind.startsWith("RequestVote") ? [event.id] : [],
    );
    assert(
      !events.some((event) => event.kind === "received" && unseen.includes(event.id)),
      `seed ${seed}, round ${round}: a message was sent and received in one Step`,
    );
    const [second, count] = [shown(), history().count];
    await press("stepBack");
    assert.deepEqual(shown(), first, `seed ${seed}, round ${round}: Step Back`);
    await press("stepForward");
    assert.deepEqual([shown(), session().isPast, history().count], [second, false, count]);

    session().seek(count - random.below(30));
    const original = session();
    await press("goOnFromHere");
    await setImmediate();
    const branch = shown();
    await press("closeSimulation");
    assert.equal(session(), original);
    assert.deepEqual(branch, shown(), `seed ${seed}, round ${round}: the branch`);
    await press("goLive");
  }
}

test("Step Back after two Steps shows the state after the first, and a branch begins with the state shown", async (context) => {
  await checkSteps(await simulated(context, 1), 1, 4);
});

longTest("Step, Step Back and branches agree in many simulations", async (context) => {
  for (let seed = 2; seed < 2 + caseCount(24); seed++)
    await checkSteps(
      await simulated(context, seed, 3 + 2 * (seed % 2), seed % 4 < 2 ? "paper" : "watch"),
      seed,
      20,
    );
});

longTest("Step, Step Back and branches agree in a live cluster", async (context) => {
  const { parts, start } = await newLab(context, { preset: "watch", size: 5 });
  await start();
  await parts.run("raftLab.setSpeed", 20);
  const user = await pausedUser(parts);
  await checkSteps(user, 1, caseCount(90));
  // Now a message is often faster than a write, as on a slow disk.
  await parts.run("raftLab.setSpeed", 100);
  await checkSteps(user, 2, caseCount(90));
});

test("a Step is one wave of messages, so five nodes elect a leader in two after a forced timeout", async (context) => {
  const { press, view, history, session, run, panel } = await simulated(context, 1, 5, "watch");
  const node = leaderIn(view())?.id === "n1" ? "n2" : "n1";
  const inFlight = (kind: string) =>
    [...history().moment(session().seq).inFlight.values()].filter(
      ({ message }) => message.kind === kind,
    ).length;
  const commits = () => [...view().nodes.values()].map(({ commitIndex }) => commitIndex);
  await press("timeOutNode", { node });
  assert.equal(inFlight("RequestVote"), 4);
  await press("stepForward");
  assert.deepEqual([inFlight("RequestVote"), inFlight("RequestVoteReply")], [0, 4]);
  await press("stepForward");
  assert.equal(leaderIn(view())?.id, node);
  for (let step = 0; step < 4 && commits().includes(1); step++) await press("stepForward");
  assert.deepEqual(commits(), [2, 2, 2, 2, 2]);

  // A program and Details move by single events.
  const { count } = history();
  await run("raftLab.stepBack", {});
  panel.prefersDetails = true;
  await press("stepBack");
  assert.equal(session().seq, count - 2);
});

test("a branch begins before a forced timeout, or after its vote requests", async (context) => {
  const { press, view, history, session, shown } = await simulated(context, 1);
  const { count: before } = history();
  await press("timeOutNode", { node: leaderIn(view())?.id === "n1" ? "n2" : "n1" });
  const { count: after } = history();
  assert(after > before + 5);
  for (let seq = before; seq < after; seq++) {
    session().seek(seq);
    await press("goOnFromHere");
    const branch = shown();
    await press("closeSimulation");
    assert.deepEqual(branch, shown(), `event ${seq}`);
    assert([before, after].includes(session().seq), `event ${seq}`);
  }
});

test("a Step without a running node leaves the cluster paused", async (context) => {
  const { press, view, host } = await simulated(context, 1, 1);
  await press("crashNode", { node: "n1" });
  await press("stepForward");
  assert.deepEqual([view().paused, host.done.at(-1)], [true, "No node is running."]);
});

test("a Step ends when a node has refused a vote, although the node has not changed", async (context) => {
  const { press, view, history } = await simulated(context, 1, 3, "watch");
  const leader = leaderIn(view())?.id;
  await press("crashNode", { node: leader });
  for (const node of view().nodes.keys()) if (node !== leader) await press("timeOutNode", { node });
  await press("stepForward");
  const refusals = [...history().moment(Infinity).inFlight.values()].filter(
    ({ message }) => message.kind === "RequestVoteReply" && !message.voteGranted,
  );
  assert.equal(refusals.length, 2);
});

test("a Step does not wait for a message that is held back", async (context) => {
  const { press, view, history } = await simulated(context, 1, 3, "watch");
  await press("timeOutNode", { node: leaderIn(view())?.id === "n1" ? "n2" : "n1" });
  const [message = 0] = [...history().moment(Infinity).inFlight.keys()].slice(-1);
  await press("holdMessage", { message, millis: 900 });
  await press("stepForward");
  const { inFlight } = history().moment(Infinity);
  const kinds = [...inFlight.values()].map((flight) => flight.message.kind);
  assert(inFlight.has(message) && kinds.includes("RequestVoteReply"));
});

/** The recipe in docs/lab-reference.md. Returns the number of actions, or undefined if a timeout has spoilt it. */
async function stageFigure8({
  press,
  view,
  history,
  host,
  session,
}: User): Promise<number | undefined> {
  const s1 = leaderIn(view())?.id ?? assert.fail("no leader");
  const [s2 = "", s3 = "", s4 = "", s5 = ""] = [...view().nodes.keys()].filter((id) => id !== s1);
  const nodeOf = (id: string) => view().nodes.get(id) ?? assert.fail(id);
  const { currentTerm, commitIndex } = nodeOf(s1);
  /** The terms of the new entries in each log, numbered as in the figure. */
  const logs = () =>
    [s1, s2, s3, s4, s5].map((id) =>
      slice(nodeOf(id).log, commitIndex + 1)
        .map(({ term }) => term - currentTerm + 2)
        .join(""),
    );
  const start = history().count;
  // The cluster is paused already, which was the first action.
  let actions = 1;
  const act = (command: string, target = {}) => (actions++, press(command, target));
  const stepUntil = async (isReached: () => boolean) => {
    for (let step = 0; step < 10 && !isReached(); step++) await act("stepForward");
  };
  const isSpoilt = () =>
    history()
      .events(start, Infinity)
      .filter((event) => event.kind === "roleChanged" && event.role === "candidate")
      .filter(({ node }) => node !== s2).length > 3;
  const leads = (id: string) => () => leaderIn(view())?.id === id;

  await act("partition", { nodes: [s1, s2] });
  host.type("x=1");
  void act("submitEntryToNode", { node: s1 });
  await until("the entry", () => logs()[0] === "2" || undefined);
  await act("stepForward");
  const a = logs();

  await act("crashNode", { node: s1 });
  await act("timeOutNode", { node: s5 });
  await stepUntil(leads(s5));
  const b = logs();

  await act("crashNode", { node: s5 });
  await act("partition", { nodes: [s2, s5] });
  await act("restartNode", { node: s1 });
  await act("timeOutNode", { node: s1 });
  await act("timeOutNode", { node: s1 });
  await stepUntil(leads(s1));
  await act("partition", { nodes: [s1, s3] });
  if (isSpoilt()) return undefined;
  assert.deepEqual(a, ["2", "2", "", "", ""], "(a)");
  assert.deepEqual(b, ["2", "2", "", "", "3"], "(b)");
  await act("playOrPause");
  await until("the copy on S3", () => nodeOf(s3).savedIndex > commitIndex || undefined);
  assert.deepEqual(logs(), ["24", "2", "24", "", "3"], "(c)");
  assert.deepEqual([leads(s1)(), nodeOf(s1).commitIndex <= commitIndex], [true, true], "(c)");
  assert.match(
    session().opened().picture.entryTally?.last?.text ?? "",
    /^x=1 is on a majority, but is from an old term: node\d could restart and win without it/,
  );

  await act("crashNode", { node: s1 });
  await act("restartNode", { node: s5 });
  await until("the commit of S5", () => nodeOf(s5).commitIndex > commitIndex || undefined);
  await act("healEverything");
  await until("the repair of S3", () => logs()[2]?.startsWith("3") || undefined);
  await act("playOrPause");
  assert.deepEqual(
    logs().map(([term]) => term),
    ["2", "3", "3", "3", "3"],
    "(d)",
  );
  return actions;
}

test("Figure 8 (a) to (d) takes 21 actions", async (context) => {
  assert.equal(await stageFigure8(await simulated(context, 1, 5, "watch")), 21);
});

longTest("Figure 8 (a) to (d) takes at most 24 actions in a live cluster", async (context) => {
  // The timeouts of a live cluster are random. If a node stands unasked, a user starts again too.
  for (let attempt = 0; attempt < 8; attempt++) {
    const { parts, start } = await newLab(context, { preset: "watch", size: 5 });
    await start();
    await parts.run("raftLab.setSpeed", 4);
    const actions = await stageFigure8(await pausedUser(parts));
    await parts.lab.stop();
    if (actions !== undefined) return assert(actions <= 24, `${actions} actions`);
  }
  assert.fail("a timeout has spoilt every attempt");
});

test("a Step says what it did, as Step Back does, and what the leader waits for", async (context) => {
  const user = await simulated(context, 7, 3, "watch");
  const picture = () => {
    user.session().reset();
    const update = user.session().nextUpdate();
    return update?.kind === "opened" ? update.picture : assert.fail();
  };
  const leader = leaderIn(user.view())?.id ?? assert.fail();
  await user.run("raftLab.setSpeed", 50);
  assert.equal(picture().event, null);
  void user.press("submitEntry", { text: "x=1" });
  await until("the entry", () => picture().entryTally?.last);
  const holders = () => [...user.view().nodes.values()].filter(({ savedIndex }) => savedIndex > 1);
  while (holders().length < 3) await user.press("stepForward");
  const stepped = picture();
  assert.match(stepped.event?.text ?? "", /^node\d appends x=1 at index 2$/);
  assert.equal(episodeItems(stepped.episodes ?? [], stepped).at(-1)?.seq, stepped.event?.seq);
  assert.deepEqual(createHeadline(stepped).notes, [
    `x=1 is on 3 nodes, not committed yet: ${leader.replace("n", "node")} waits for a reply.`,
    "The cluster can survive 1 crash.",
  ]);
  await user.press("stepForward");
  await user.press("stepBack");
  assert.deepEqual(picture().event, stepped.event);
});
