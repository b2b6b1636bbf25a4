import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { runningCluster } from "../../../../src/commands/lab/running-cluster.ts";
import { futureKey } from "../../../../src/run/history/index.ts";
import { openLiveSource } from "../../../../src/sources/live/index.ts";
import { leaderIn } from "../../../../src/trace/index.ts";
import { until } from "../../../support/until.ts";
import { clickLink, passUntil, press, withManualLab, type ManualLab } from "../manual-lab.ts";
import { scriptedContext } from "../scripted-host.ts";
import { lessonRun } from "../../../support/lesson-run.ts";
import { runInTimeSlices } from "../../../../src/platform/index.ts";
import { hasPlan } from "../../../../src/sources/simulator/index.ts";
import { longTest } from "../../../support/long-test.ts";

type Context = ReturnType<typeof scriptedContext>;

const election = (node: string) => futureKey({ kind: "election", nodes: [node] });

/** Waits until every node has committed the leader's no-op. */
async function settled({ lab }: Context) {
  const running = lab.running ?? assert.fail();
  await until("the first commit", () => {
    const nodes = [...running.watch.view.nodes.values()];
    return (nodes.length === 3 && nodes.every(({ commitIndex }) => commitIndex > 0)) || undefined;
  });
  const leader = leaderIn(running.watch.view)?.id ?? assert.fail();
  const [follower = "", other = ""] = ["n1", "n2", "n3"].filter((id) => id !== leader);
  return { running, leader, follower, other };
}

async function simulation(context: TestContext) {
  const commands = scriptedContext(context);
  await commands.run("raftLab.startSimulation", { size: 3, seed: 7, speed: 20 });
  const nodes = await settled(commands);
  await commands.run("raftLab.pauseCluster");
  return { ...commands, ...nodes };
}

const click = ({ panel }: Context, future: string) =>
  panel.onMessage({ kind: "run", command: "goOnFromHere", future });

longTest(
  "on a live cluster, a future plays in a new branch without a question, and leaves the cluster alone",
  async (context) => {
    const commands = scriptedContext(context);
    const { lab } = commands;
    const folder = await mkdtemp(join(tmpdir(), "raft-lab-unit-"));
    context.after(() => rm(folder, { recursive: true, force: true }));
    await lab.start({
      signal: new AbortController().signal,
      open: async (signal) => {
        const fileFailed = (_node: string, _file: string, error: unknown) =>
          assert.fail(String(error));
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
    const { running: own, follower } = await settled(commands);
    await click(commands, election(follower));
    const { view } = lab.running?.watch ?? assert.fail();
    assert.deepEqual([leaderIn(view)?.id, view.paused, view.speed], [follower, true, 1]);
    assert.deepEqual(
      lab.runs.all.map(({ name }) => name),
      ["Your Cluster", "Branch 1"],
    );
    const actions = own.history
      .events(0, own.history.count)
      .filter((event) => "action" in event && event.action !== null);
    assert.deepEqual(actions, []);
  },
);

/** A paused simulation whose timers follow the test. */
async function pausedOnManualTime(lab: ManualLab) {
  await press(lab, "startSimulation", { size: 3, seed: 7, speed: 20 });
  const running = lab.lab.running ?? assert.fail();
  const nodes = () => [...running.watch.view.nodes.values()];
  await passUntil(lab, () => nodes().filter(({ commitIndex }) => commitIndex > 0).length === 3);
  await press(lab, "pauseCluster");
  const [follower = "", other = ""] = nodes().flatMap(({ id, role }) =>
    role === "leader" ? [] : [id],
  );
  return { running, follower, other };
}

test("a future goes on at the end of a simulation, and branches in its past", () =>
  withManualLab(1, async (commands) => {
    const { lab, panel } = commands;
    const { running, follower, other } = await pausedOnManualTime(commands);
    const before = running.history.count;
    await press(commands, "goOnFromHere", { future: election(follower) });
    assert.deepEqual(
      [lab.running, leaderIn(running.watch.view)?.id, running.watch.view.speed],
      [running, follower, 20],
    );
    const { count } = running.history;
    panel.session?.seek(before);
    await press(commands, "goOnFromHere", { future: election(other) });
    assert.equal(leaderIn(lab.view ?? assert.fail())?.id, other);
    assert.deepEqual([lab.runs.all.length, running.history.count], [2, count]);
  }));

test("a future stands still for three seconds after a move, so that the user can read it", () =>
  withManualLab(1, async (lab) => {
    const { running, follower } = await pausedOnManualTime(lab);
    const { history } = running;
    await clickLink(lab, { kind: "election", nodes: [follower] });
    await passUntil(lab, () => history.planNotes.at(-1)?.kind === "moved");
    const [moved, { count }] = [lab.time.now(), history];
    await passUntil(lab, () => history.count > count);
    assert.equal(Math.floor((lab.time.now() - moved) / 500), 6);
  }));

test("a late click on Pause or Resume does not do the opposite", () =>
  withManualLab(1, async (lab) => {
    const { running } = await pausedOnManualTime(lab);
    const paused = [];
    for (const plays of [false, true, true, false]) {
      await press(lab, "playOrPause", { plays });
      paused.push(running.watch.view.paused);
    }
    assert.deepEqual(paused, [true, false, false, true]);
    lab.panel.session?.seek(1);
    const playing = [];
    for (const plays of [false, true, true, false]) {
      await press(lab, "playOrPause", { plays });
      playing.push(lab.panel.session?.isPlaying);
    }
    assert.deepEqual(playing, [false, true, true, false]);
  }));

test("only the futures in sight that have a plan are offered, until the logs change; a late click is refused", async (context) => {
  const commands = await simulation(context);
  const { lab, panel, host, running, follower } = commands;
  const offered = (futures: readonly string[]) =>
    until(`the offer of ${futures.length}`, () => {
      const last = panel.updates.findLast((update) => update.kind === "playable");
      return last?.futures.join() === futures.join() || undefined;
    });
  await panel.onMessage({
    kind: "watchFutures",
    futures: [election(follower), election("n9"), "no key"],
  });
  await offered([election(follower)]);
  await commands.run("raftLab.crashNode", { node: follower });
  await commands.run("raftLab.resumeCluster");
  await commands.run("raftLab.submitEntry", { text: "x=1" });
  await commands.run("raftLab.pauseCluster");
  await offered([]);
  panel.session?.seek(running.history.count - 1);
  await click(commands, election(follower));
  assert.equal(lab.runs.all.length, 1);
  assert.match(JSON.stringify(host.shown.at(-1)), /finds no way to make this happen/);
});

test("before a lesson's question, no future is offered; after it, one is", async (context) => {
  const { panel } = scriptedContext(context);
  const { run } = await lessonRun(`title  A test
shows  It works.
nodes  3
node   n2 timeout 50 ms
expect role leader on n2 within 1 s
crash n2
ask "Is n2 replaced?" "No" "Yes"
expect leader within 1 s
answer "Yes" because "n2 sends no heartbeats."`);
  panel.showOtherRun(run);
  const session = panel.session ?? assert.fail();
  session.beats.visit(0);
  assert(session.isAsking);
  const offers = () => panel.updates.filter((update) => update.kind === "playable");
  await panel.onMessage({ kind: "watchFutures", futures: [election("n1")] });
  // The same future has a plan, so an offer would have come by the time that this one is made.
  assert(await runInTimeSlices(hasPlan({ kind: "election", nodes: ["n1"] }, run, session.seq)));
  await until("a picture", () => panel.updates.find(({ kind }) => kind === "opened"));
  assert.deepEqual(offers(), []);
  const { seq } = session;
  session.beats.guess(1);
  session.beats.visit(1);
  session.seek(seq);
  panel.refresh();
  await until("the offer", () => offers().find(({ futures }) => futures.length === 1));
});
