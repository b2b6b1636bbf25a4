import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import {
  runningCluster,
  type RunningCluster,
} from "../../../../src/commands/lab/running-cluster.ts";
import { calledBy } from "../../../../src/commands/host/caller.ts";
import { closeRun, closeSimulation } from "../../../../src/commands/lab/close-run.ts";
import { goOnFromHere } from "../../../../src/commands/simulation/branch-run.ts";
import { hostSimulation } from "../../../../src/commands/simulation/host-simulation.ts";
import { startSimulation } from "../../../../src/commands/simulation/start-simulation.ts";
import { showOtherRun } from "../../../../src/commands/timeline/show-other-run.ts";
import type { Action } from "../../../../src/cluster/index.ts";
import { fairWeather, Simulator } from "../../../../src/sources/simulator/index.ts";
import { History } from "../../../../src/run/history/index.ts";
import { RunList } from "../../../../src/views/presenter/panel/run-list.ts";
import type { OpenRun } from "../../../../src/views/presenter/index.ts";
import { leaderIn } from "../../../../src/trace/index.ts";
import { openLiveSource } from "../../../../src/sources/live/index.ts";
import { observedEventKinds } from "../../../../src/rules/checks/index.ts";
import { observedRun } from "../../../support/observed-run.ts";
import { until } from "../../../support/until.ts";
import { finishedRun } from "../../../support/finished-run.ts";
import { contextWithTour } from "../../../features/teaching/unit/commands/tour/context-with-tour.ts";
import { longTest } from "../../../support/long-test.ts";

// From any moment of a run the user can let it go on in another way, and can come back.

/** Made when it is needed, because all test files are loaded before the first test begins. */
const soon = () => AbortSignal.timeout(20_000);

function newLab(context: TestContext) {
  const commandContext = contextWithTour(context);
  return { ...commandContext, parts: commandContext };
}

function inFront({ lab }: Pick<ReturnType<typeof newLab>, "lab">): RunningCluster {
  const { running } = lab;
  assert(running !== undefined);
  return running;
}

const hasLeader = (running: RunningCluster) =>
  running.watch.until((view) => leaderIn(view) !== undefined, soon());

function happened({ history }: RunningCluster, count: number): Promise<boolean> {
  return until(`event ${count}`, () => (history.count >= count ? true : undefined));
}

function tabsOf(panel: ReturnType<typeof newLab>["panel"]) {
  panel.session?.reset();
  const update = panel.session?.nextUpdate();
  assert(update?.kind === "opened");
  return update.picture.runs;
}

/** What the tab of this name says that the user has changed. */
function changeIn(panel: ReturnType<typeof newLab>["panel"], name: string) {
  return (tabsOf(panel).find((each) => each.name === name) ?? assert.fail(name)).change?.text;
}

/** The events without their numbers, and without those of the clock. */
function happeningsOf({ history }: RunningCluster) {
  return history
    .events(0, history.count)
    .filter(({ kind }) => kind !== "paused" && kind !== "resumed")
    .map((event) => ({ ...event, seq: 0 }));
}

test("a branch of a simulation goes on as the simulation did, until the user acts in it", async (context) => {
  const { lab, panel, parts: commandContext } = newLab(context);
  await startSimulation({ size: 3, seed: 7, speed: 100 }, commandContext);
  const origin = inFront({ lab });
  await happened(origin, 500);
  await origin.perform({ kind: "pause" }, soon());
  const { count } = origin.history;

  const branched = await commandContext.run("raftLab.goOnFromHere", { event: 40 });
  assert.deepEqual(branched, { name: "Branch 1", event: 40, members: origin.cluster.members });
  const branch = inFront({ lab });
  assert(branch !== origin);
  assert.equal(branch.watch.view.paused, true, "it stands still until the user goes on");

  await branch.perform({ kind: "resume" }, soon());
  await happened(branch, count + 10);
  const original = happeningsOf(origin);
  assert.deepEqual(happeningsOf(branch).slice(0, original.length), original);
  assert.equal(changeIn(panel, "Branch 1"), undefined);

  await showOtherRun("Simulation 7", commandContext);
  await commandContext.run("raftLab.goOnFromHere", { event: 40 });
  const other = inFront({ lab });
  assert.deepEqual(await other.perform({ kind: "crash", node: "n2" }, soon()), { kind: "done" });
  assert.equal(changeIn(panel, "Branch 2"), "node2 crashed");
  assert.equal(origin.history.count, count, "the run that it came from stands still");
  assert.equal(origin.watch.view.nodes.get("n2")?.life.kind, "running");
  assert.deepEqual(branch.watch.findings, []);

  await showOtherRun("Branch 1", commandContext);
  assert.equal(inFront({ lab }), branch);
  closeSimulation(commandContext);
  assert.equal(inFront({ lab }), origin, "who closes a branch is back where it came from");
  assert.deepEqual(
    lab.runs.all.map(({ name }) => name),
    ["Simulation 7", "Branch 2"],
  );
});

longTest(
  "a branch of a live cluster has its logs, terms and members, and leaves it alone",
  async (context) => {
    const { lab, panel, parts: commandContext } = newLab(context);
    const folder = await mkdtemp(join(tmpdir(), "raft-lab-unit-"));
    context.after(() => rm(folder, { recursive: true, force: true }));
    const own = await lab.start({
      signal: soon(),
      open: async (signal) => {
        const fileFailed = (_node: string, _file: string, error: unknown) =>
          assert.fail(String(error));
        // With the paper's timeouts, a short pause on a busy machine can end the leader's term.
        const options = {
          folder,
          size: 3,
          startAnew: false,
          preset: "raftos",
          fileFailed,
        } as const;
        const source = await openLiveSource({ ...options, signal });
        return runningCluster(source, source.control);
      },
    });
    await hasLeader(own);
    const stored = await own.perform({ kind: "submit", node: null, command: '{"x": 1}' }, soon());
    assert(
      stored.kind === "answered" && stored.answer.kind === "committed",
      JSON.stringify(stored),
    );
    const { term } = stored.answer;
    const event = own.history.count;

    await commandContext.run("raftLab.goOnFromHere", { event, seed: 3 });
    const branch = inFront({ lab });
    assert(branch !== own && branch.files === null);
    await branch.perform({ kind: "resume" }, soon());
    const read = await branch.perform({ kind: "read", node: null, name: "x" }, soon());
    assert(read.kind === "answered" && read.answer.kind === "read", JSON.stringify(read));
    assert.equal(read.answer.value, "1", "what was stored is there");
    const leader = leaderIn(branch.watch.view);
    assert(leader !== undefined && leader.currentTerm >= term);
    await branch.perform({ kind: "crash", node: leader.id }, soon());
    await branch.watch.until(
      (view) => (leaderIn(view)?.currentTerm ?? 0) > leader.currentTerm,
      soon(),
    );
    assert.deepEqual(branch.watch.findings, []);
    assert.equal(own.watch.view.nodes.get(leader.id)?.life.kind, "running");
    assert.match(changeIn(panel, "Branch 1") ?? "", /^node\d is asked to read/);
  },
);

test("a branch that is cancelled while its run is read does not begin", async (context) => {
  const { lab, parts: commandContext } = newLab(context);
  await startSimulation({ size: 1, seed: 7 }, commandContext);
  const { recipe } = inFront({ lab }).cluster;
  assert(recipe !== undefined);
  const signal = AbortSignal.abort();
  await assert.rejects(hostSimulation({ recipe, first: [], signal }, commandContext), {
    name: "AbortError",
  });
});

test("a run goes on from its own events only, and where there is none that is said", async (context) => {
  const { lab, parts: commandContext } = newLab(context);
  await commandContext.run("raftLab.goOnFromHere", undefined);
  await startSimulation({ size: 1, seed: 1 }, commandContext);
  await commandContext.run("raftLab.goOnFromHere", { event: 1e9 });
  const refused = commandContext.host.shown.map(({ text }) => text);
  assert.equal(refused.length, 2);
  assert.match(refused[0] ?? "", /no run to branch from/);
  assert.match(refused[1] ?? "", /an event from 0 to \d+/);
  assert.equal(lab.runs.all.length, 1);
});

test("each of two branches names its own change", async (context) => {
  const { lab, panel, parts: commandContext } = newLab(context);
  await startSimulation({ size: 3, seed: 9, speed: 100 }, commandContext);
  const origin = inFront({ lab });
  await hasLeader(origin);
  await origin.perform({ kind: "pause" }, soon());
  const event = Math.floor(origin.history.count / 2);
  const acts = [];
  for (const node of ["n1", "n2"]) {
    await showOtherRun("Simulation 9", commandContext);
    await commandContext.run("raftLab.goOnFromHere", { event });
    const branch = inFront({ lab });
    acts.push(branch.history.count);
    assert.deepEqual(await branch.perform({ kind: "crash", node }, soon()), { kind: "done" });
  }
  assert.match(
    `${changeIn(panel, "Branch 1")} ${changeIn(panel, "Branch 2")}`,
    /^node1 crashed.* node2 crashed/,
  );
  const runs: readonly OpenRun[] = lab.runs.all;
  assert.deepEqual(
    runs.map(({ origin: from }) => from?.seq ?? null),
    [null, event, event],
  );
});

test("a branch that begins with Heal names that, and not the messages that it drops", async (context) => {
  const { lab, panel, parts } = newLab(context);
  await startSimulation({ size: 3, seed: 7, speed: 100 }, parts);
  const origin = inFront({ lab });
  await hasLeader(origin);
  await origin.perform({ kind: "partition", groups: [] }, soon());
  await happened(origin, origin.history.count + 20);
  const sent = origin.history.events(0, Infinity).findLast(({ kind }) => kind === "sent");
  await parts.run("raftLab.goOnFromHere", { event: (sent?.seq ?? 0) + 1 });
  await parts.run("raftLab.healEverything", {}, calledBy("panel"));
  assert.equal(inFront({ lab }).history.events(0, Infinity).at(-2)?.kind, "dropped");
  assert.equal(changeIn(panel, "Branch 1"), "All links are healed");
});

test("a tab that is updated after every event names a Heal, and keeps the name of an earlier Drop", (context) => {
  const changesAfter = (isCut: boolean, millisBeforeHeal: number) => {
    const timing = { electionTimeoutMillis: { min: 150, max: 300 }, heartbeatMillis: 50 };
    const simulator = new Simulator({ seed: 7, size: 3, timing, weather: fairWeather });
    const history = new History();
    simulator.subscribe((event) => history.take(event));
    if (isCut) simulator.act("cut", { kind: "partition", groups: [] });
    const inFlight = () => [...history.moment(history.count).inFlight.keys()];
    simulator.runUntil(60_000, () => inFlight().length > 0);
    const original = { id: 0, name: "", history: new History(), origin: null };
    const runs = [
      original,
      { id: 1, name: "", history, origin: { of: { ...original, history }, seq: history.count } },
    ];
    const list = new RunList(history, { nameOf: (id) => id });
    const changeAfter = (action: Action, millis: number) => {
      simulator.act(action.kind, action);
      simulator.runUntil(simulator.now + millis);
      return list.pictures(runs)[1]?.change?.text.split(" ").at(-1);
    };
    const drop = { kind: "dropMessage", message: inFlight()[0] ?? assert.fail() } as const;
    const changes = [changeAfter(drop, millisBeforeHeal), changeAfter({ kind: "healAll" }, 0)];
    context.mock.method(history, "events", () => assert.fail("the change is looked for again"));
    list.pictures(runs);
    return changes;
  };
  assert.deepEqual(changesAfter(true, 0), ["dropped", "healed"]);
  assert.deepEqual(changesAfter(true, 1000), ["dropped", "dropped"]);
  assert.deepEqual(changesAfter(false, 0), ["dropped", "dropped"]);
});

test("runs with the same name get different tabs", async (context) => {
  const { lab, panel, parts } = newLab(context);
  for (let run = 0; run < 2; run++) {
    await lab.stop();
    await startSimulation({ size: 1, seed: 7 }, parts);
  }
  assert.deepEqual(
    tabsOf(panel).map(({ name }) => name),
    ["Simulation 7 (1)", "Simulation 7 (2)"],
  );
});

test("a recording cannot go on, because we cannot run its nodes", async (context) => {
  const { lab, panel, parts: commandContext } = newLab(context);
  const about = { kind: "recording", test: "TestBackup3B" } as const;
  panel.showOtherRun(await finishedRun({ about, recorded: observedEventKinds }, observedRun()));
  const answer = await goOnFromHere({ event: 30 }, { ...commandContext, caller: "program" });
  assert(answer !== undefined && "refused" in answer);
  assert.match(answer.refused, /^You cannot branch from a recording/);
  assert.equal(lab.running, undefined);
});

const closers = { "Close Simulation": closeSimulation, "Close Run": closeRun };

for (const [name, close] of Object.entries(closers)) {
  test(`${name} closes the stopped simulation that is shown, and no other`, async (context) => {
    const { lab, panel, parts: commandContext } = newLab(context);
    for (const seed of [7, 8]) {
      await lab.stop();
      await startSimulation({ size: 1, seed }, commandContext);
    }
    const running = inFront({ lab });
    await showOtherRun("Simulation 7", commandContext);
    close(commandContext);
    assert.deepEqual([lab.running, panel.run, lab.runs.all.length], [running, running.run, 1]);

    await lab.stop();
    await showOtherRun("Simulation 8", commandContext);
    close(commandContext);
    assert.deepEqual([panel.run, lab.runs.all], [undefined, []]);
  });
}

test("a branch of a lesson can branch again at a moment before its own beginning", async (context) => {
  const { lab, panel, parts: commandContext } = newLab(context);
  await commandContext.run("raftLab.startTour", { inPapersWords: true });
  const tour = panel.run ?? assert.fail("no tour");
  await commandContext.run("raftLab.goOnFromHere", { event: 90, seed: 1 });
  await commandContext.run("raftLab.goOnFromHere", { event: 30, seed: 1 });
  const branch = inFront({ lab });
  assert.equal(branch.cluster.recipe?.options.past?.seq, 30);
  assert.deepEqual(branch.history.events(0, 30), tour.history.events(0, 30));
});
