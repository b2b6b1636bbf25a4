import assert from "node:assert/strict";
import { test } from "node:test";
import { calledBy, type RunningCluster } from "../../../../src/commands/index.ts";
import { futureKey, type Future } from "../../../../src/run/history/index.ts";
import { RandomGenerator } from "../../../../src/sources/simulator/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { createHeadline } from "../../../../src/views/panel/cluster/headline.ts";
import { runsFewerCases } from "../../../support/case-count.ts";
import { nodesIn } from "../../../support/claims/oracle.ts";
import { moveKinds, trueKindOfMove } from "../../../support/claims/plan-oracles.ts";
import { assertPromiseKept, futuresAt, runWithLinks } from "../../../support/futures.ts";
import { longTest } from "../../../support/long-test.ts";
import { startReplayedCluster } from "../../../support/replayed-cluster.ts";
import { SampleCluster } from "../../../support/sample-pictures.ts";
import { clickLink, passUntil, press, withManualLab, type ManualLab } from "../manual-lab.ts";

function pictureAt({ panel }: ManualLab, seq?: number) {
  const session = panel.session ?? assert.fail();
  if (seq !== undefined) session.seek(seq);
  const { picture } = session.opened();
  session.goLive();
  const rows = (picture.episodes ?? []).filter(({ saidAt }) => saidAt <= picture.clock.seq);
  return { notes: createHeadline(picture).notes, rows };
}

/** The events of the plan's actions, one list for each move. The ids of one move differ only after the dot. */
function movesIn(events: readonly TraceEvent[]): readonly (readonly TraceEvent[])[] {
  const moveOf = (event: TraceEvent) =>
    "action" in event ? /^plan \d+/.exec(event.action ?? "")?.[0] : undefined;
  const ids = new Set(events.flatMap((event) => moveOf(event) ?? []));
  return [...ids].map((id) => events.filter((event) => moveOf(event) === id));
}

/** Pauses, steps, resumes and looks at the user's own cluster at random, until the plan is over. */
async function followAtRandom(lab: ManualLab, branch: RunningCluster, random: RandomGenerator) {
  const { cluster, history, watch } = branch;
  let interruptions = 0;
  while (cluster.isPlayingPlan === true) {
    const { count } = history;
    if (!watch.view.paused) {
      const end = lab.time.now() + random.below(1500);
      await passUntil(lab, () => lab.time.now() >= end || watch.view.paused);
      if (cluster.isPlayingPlan) await press(lab, "pauseCluster");
    } else if (random.happens(0.7)) {
      await press(lab, "stepForward");
      const moves = movesIn(history.events(count, history.count));
      assert(
        moves.length <= 1 && history.count > count && watch.view.paused,
        "a Step ends at a move",
      );
      const stop = history.events(count, history.count).findLast(({ kind }) => kind === "paused");
      assert(moves[0] === undefined || (stop?.time ?? 0) <= (moves[0][0]?.time ?? 0) + 1);
    } else await press(lab, "resumeCluster");
    if (random.happens(0.1)) {
      await press(lab, "showRun", { isOwnCluster: true });
      lab.panel.showRun(lab.lab.runs.of(branch.run) ?? assert.fail());
    }
    interruptions++;
  }
  return interruptions;
}

/** Asks the oracles about the headline and the row of each move. Returns the kinds of the moves. */
function checkMoves(lab: ManualLab, future: Future, { history }: RunningCluster, start: number) {
  const moves = movesIn(history.events(start, history.count));
  const { notes } = pictureAt(lab);
  assert(notes.every((note) => !note.startsWith("To let")));
  return moves.map((events, at) => {
    const seq = (events.at(-1)?.seq ?? 0) + 1;
    const shown = pictureAt(lab, seq);
    const { rows } = shown;
    const pattern = /^(To let (node\d+) (win|overwrite the entry): (.*)) \((\d+) of (\d+)\)\.$/;
    const [, sentence = "", name = "", aim, words = "", number, count] =
      pattern.exec(shown.notes[0] ?? "") ?? assert.fail(shown.notes.join(" "));
    const [winner = ""] = nodesIn(name);
    assert((future.kind === "election" ? future.nodes : [future.leader]).includes(winner));
    assert.deepEqual(
      [aim === "win", Number(number), Number(count)],
      [future.kind === "election", at + 1, moves.length],
    );
    assert(rows.length === 0 || rows.some(({ text }) => text.startsWith(sentence)), sentence);
    const ofEvents = rows.filter((row) => events.some((event) => event.seq + 1 === row.seq));
    assert(
      ofEvents.every(({ text }) => text.startsWith(sentence)),
      sentence,
    );
    assert.equal(new Set(rows.map((row) => row.seq)).size, rows.length);
    return trueKindOfMove({ future, history, events, winner, words }) ?? assert.fail(sentence);
  });
}

async function playLinksOf(seeds: Iterable<number>) {
  const counts = new Map([...moveKinds, "links", "interruptions"].map((kind) => [kind, 0]));
  const add = (kind: string, count = 1) => counts.set(kind, (counts.get(kind) ?? 0) + count);
  for (const seed of seeds) {
    const { run, sample, moments } = runWithLinks(seed);
    const random = new RandomGenerator(seed);
    await withManualLab(seed, async (lab) => {
      const { own, actions } = await startReplayedCluster(lab.lab, run.first, run.events);
      for (const seq of moments) {
        for (const future of futuresAt(sample, seq)) {
          lab.panel.session?.seek(seq);
          try {
            const branch = await clickLink(lab, future);
            if (branch !== undefined) {
              const start = branch.history.planNotes[0]?.seq ?? assert.fail();
              add("interruptions", await followAtRandom(lab, branch, random));
              assertPromiseKept(future, branch.history, start);
              for (const kind of ["links", ...checkMoves(lab, future, branch, start)]) add(kind);
            }
          } catch (cause) {
            throw new Error(`seed ${seed} at ${seq}: ${futureKey(future)}`, { cause });
          }
          await press(lab, "closeSimulation");
        }
      }
      assert.deepEqual([actions, own.history.count], [[], run.events.length]);
    });
  }
  return counts;
}

longTest(
  "with pauses and Steps at random, every link of three runs keeps its promise, and leaves the cluster alone",
  async () => {
    const counts = await playLinksOf([1, 2, 3]);
    assert((counts.get("interruptions") ?? 0) > (counts.get("links") ?? 0));
  },
);

longTest(
  "with pauses and Steps at random, every kind of move occurs, and is told truly",
  async (context) => {
    const count = runsFewerCases ? 10 : Number(process.env["RAFT_LAB_SEEDS"] ?? 30);
    const counts = await playLinksOf(Array(count).keys());
    context.diagnostic([...counts].map((each) => each.join(" ")).join(", "));
    assert.deepEqual(
      [...counts].filter(([, tests]) => tests === 0),
      [],
    );
  },
);

/** Three nodes, of which the leader has crashed. The plan to elect it again is paused after its first move, the restart. */
function withPausedPlan(
  use: (lab: ManualLab, branch: RunningCluster, node: string) => Promise<void>,
) {
  const sample = new SampleCluster(3, 3);
  sample.elect();
  const node = sample.leader ?? assert.fail();
  sample.act({ kind: "crash", node });
  sample.act({ kind: "setSpeed", speed: 10 });
  sample.run(0);
  return withManualLab(1, async (lab) => {
    const { history, simulator } = sample;
    await startReplayedCluster(lab.lab, simulator.members, history.events(0, history.count));
    const branch = (await clickLink(lab, { kind: "election", nodes: [node] })) ?? assert.fail();
    await passUntil(lab, () => branch.history.planNotes.length > 1);
    await press(lab, "pauseCluster");
    assert.match(
      pictureAt(lab).notes[0] ?? "",
      /^To let node\d win: node\d restarts \(1 of 2\)\.$/,
    );
    await use(lab, branch, node);
  });
}

function assertEnded(lab: ManualLab): void {
  const { notes, rows } = pictureAt(lab);
  assert.equal(lab.lab.running?.cluster.isPlayingPlan, false);
  assert.match(notes[0] ?? "", /^Your action ends the plan to let node\d win\.$/);
  assert(
    rows.slice(-2).some(({ text }) => /^Your action ends the plan to let node\d win$/.test(text)),
  );
}

test("a fault, an entry and a read end a paused plan, and the panel says so", async () => {
  const actions = [
    ["crashNode", {}],
    ["submitEntryToNode", {}],
    ["readValue", { name: "x" }],
  ] as const;
  for (const [command, argument] of actions) {
    await withPausedPlan(async (lab, { history }, node) => {
      const { count } = history;
      lab.host.type("x=1");
      void lab.run(`raftLab.${command}`, { ...argument, node }, calledBy("panel"));
      await passUntil(lab, () =>
        history.events(count, history.count).some((event) => event.node === node),
      );
      assertEnded(lab);
    });
  }
});

test("a branch from the middle of a plan does not claim to follow it", () =>
  withPausedPlan(async (lab, branch) => {
    await press(lab, "goOnFromHere");
    assertEnded(lab);
    assert.equal(branch.cluster.isPlayingPlan, true);
  }));

test("a branch from the middle of a plan has the user's speed, and not the plan's", async () => {
  for (const chosen of [undefined, 2])
    await withPausedPlan(async (lab) => {
      if (chosen !== undefined) await press(lab, "setSpeed", { speed: chosen });
      await press(lab, "goOnFromHere");
      assert.equal(lab.lab.view?.speed, chosen ?? 10);
    });
});

test("Run Until follows a paused plan, and goes on beyond its end", () =>
  withPausedPlan(async (lab, { history, watch }, node) => {
    const commitIndex = () => watch.view.nodes.get(node)?.commitIndex;
    await press(lab, "runUntil", { until: "commit", index: 2 });
    assert.deepEqual(
      [history.planNotes.at(-1)?.kind, commitIndex(), watch.view.paused],
      ["reached", 2, true],
    );
  }));

test("the headline soon stops telling of a plan that the user has ended", () =>
  withPausedPlan(async (lab, { cluster }, node) => {
    await press(lab, "crashNode", { node });
    const end = cluster.readTime() + 5000;
    await press(lab, "resumeCluster");
    await passUntil(lab, () => cluster.readTime() > end);
    assert.doesNotMatch(pictureAt(lab).notes.join(" "), /plan|To let/);
  }));

test("a second link takes the place of a paused plan, and the speed is as before both", () =>
  withPausedPlan(async (lab, { history, watch }, first) => {
    const { speed } = watch.view;
    const node = first === "n1" ? "n2" : "n1";
    const future = { kind: "election", nodes: [node] } as const;
    const { count } = history;
    await press(lab, "goOnFromHere", { future: futureKey(future) });
    assertPromiseKept(future, history, count);
    assert.deepEqual([speed < 10, watch.view.speed], [true, 10]);
  }));

test("a Step makes the first move of a plan, even if no node is running", () => {
  const sample = new SampleCluster(3, 3);
  sample.elect();
  const node = sample.leader ?? assert.fail();
  for (const { id } of sample.simulator.members) sample.act({ kind: "crash", node: id });
  sample.run(0);
  return withManualLab(1, async (lab) => {
    const { history, simulator } = sample;
    await startReplayedCluster(lab.lab, simulator.members, history.events(0, history.count));
    const branch = (await clickLink(lab, { kind: "election", nodes: [node] })) ?? assert.fail();
    await press(lab, "pauseCluster");
    const moves = () => branch.history.planNotes.filter(({ kind }) => kind === "moved").length;
    assert.equal(moves(), 0);
    await press(lab, "stepForward");
    assert.equal(moves(), 1);
  });
});

test("a branch from after the end of a plan keeps the user's speed", () =>
  withPausedPlan(async (lab) => {
    await press(lab, "runUntil", { until: "commit", index: 2 });
    await press(lab, "goOnFromHere");
    assert.equal(lab.lab.view?.speed, 10);
  }));
