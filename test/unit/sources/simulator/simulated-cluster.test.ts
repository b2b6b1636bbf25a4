import assert from "node:assert/strict";
import { test } from "node:test";
import { presets, type Action } from "../../../../src/cluster/index.ts";
import { History } from "../../../../src/run/history/index.ts";
import {
  computeBranchPoint,
  newRecipe,
  recipeFromBranchPoint,
  recipeUntil,
  SimulatedCluster,
  unlimitedSpeed,
  weatherForPreset,
  type ReplayRecipe,
} from "../../../../src/sources/simulator/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { longTest } from "../../../support/long-test.ts";
import { FakeClock } from "./fake-clock.ts";

const watch = newRecipe({
  seed: 7,
  size: 3,
  timing: presets.watch.timing,
  weather: weatherForPreset(presets.watch),
});

class Played {
  readonly events: TraceEvent[] = [];
  readonly time: FakeClock;
  readonly cluster: SimulatedCluster;
  #actions = 0;

  constructor(recipe: ReplayRecipe = watch, costOfLook = 0) {
    this.time = new FakeClock(costOfLook);
    this.cluster = new SimulatedCluster({
      recipe,
      realTime: this.time,
      listener: (event) => this.events.push(event),
    });
    this.cluster.start();
  }

  /** Does an action without letting time pass. Returns its outcome. */
  act(action: Action): TraceEvent | undefined {
    const id = `a${this.#actions++}`;
    this.cluster.act(id, action);
    this.time.pass(0);
    return this.events.find((event) => "action" in event && event.action === id);
  }

  get end(): number {
    return this.events.at(-1)?.time ?? 0;
  }
}

test("a simulation plays in step with real time, at the speed that is set", () => {
  const { cluster, time, ...played } = new Played();
  time.pass(10_000);
  assert.equal(cluster.readTime(), 10_000);
  assert(played.events.some(({ kind }) => kind === "committed"));
  for (const [speed, passed] of [
    [0.01, 20],
    [0.5, 1000],
    [100, 200_000],
  ] as const) {
    const before = cluster.readTime();
    cluster.act(`speed ${speed}`, { kind: "setSpeed", speed });
    time.pass(2000);
    const error = Math.abs(cluster.readTime() - before - passed);
    assert(error <= 1, `at speed ${speed}, ${error} ms are too many or missing`);
  }
});

test("while a simulation is paused no time passes, and actions take effect", () => {
  const played = new Played();
  played.time.pass(3000);
  assert.equal(played.act({ kind: "pause" })?.kind, "paused");
  const now = played.cluster.readTime();
  played.time.pass(5000);
  assert.equal(played.act({ kind: "crash", node: "n2" })?.kind, "crashed");
  assert.equal(played.act({ kind: "pause" })?.kind, "refused");
  assert.equal(played.cluster.readTime(), now);
  played.act({ kind: "resume" });
  played.time.pass(1000);
  assert.equal(played.cluster.readTime(), now + 1000);
});

test("nothing happens before the time up to which everything was told", () => {
  const played = new Played();
  for (let turn = 0; turn < 400; turn++) {
    const [told, before] = [played.cluster.readTime(), played.events.length];
    played.time.pass(7.3);
    if (turn % 9 === 0) played.act({ kind: "submit", node: null, command: `{"x": ${turn}}` });
    if (turn % 50 === 0) played.act({ kind: "setSpeed", speed: 1 + (turn % 7) / 3 });
    for (const event of played.events.slice(before)) assert(event.time >= told);
  }
});

test("however fast a simulation is, it holds nobody for more than 8 ms", () => {
  // Each look at the clock takes a hundredth of a millisecond. This stands for the work of the
  // simulation.
  const played = new Played(watch, 0.01);
  played.act({ kind: "setSpeed", speed: unlimitedSpeed });
  played.time.pass(100);
  assert(played.time.longestTurn < 9, `a turn took ${played.time.longestTurn} ms`);
  assert(played.end > 20_000, `it has come to ${played.end} ms only`);
  played.act({ kind: "setSpeed", speed: 1 });
  const { end } = played;
  played.time.pass(1000);
  assert(played.end <= end + 1100, "what it was behind was made up for");
});

test("after a sleep of the machine a simulation goes on where it was", () => {
  const { cluster, time } = new Played();
  time.pass(1000);
  const now = cluster.readTime();
  // The clock jumps by an hour without calling any timer, as if the machine had slept.
  const sleepy = time.now.bind(time);
  time.now = () => sleepy() + 3_600_000;
  time.pass(100);
  assert(cluster.readTime() - now < 1000);
});

test("a reader that fails stops no node", () => {
  const played = new Played();
  played.cluster.subscribe((event) => {
    if (event.kind === "voted") throw new Error("no votes, please");
  });
  assert.throws(() => played.time.pass(10_000), /no votes, please/u);
  for (;;) {
    try {
      played.time.pass(10_000);
      break;
    } catch {
      // The reader fails again when the other node votes.
    }
  }
  assert(played.events.some(({ kind }) => kind === "committed"));
});

test("who asks a simulation that is closed for something is refused", () => {
  const played = new Played();
  played.time.pass(3000);
  const { recipe } = played.cluster;
  played.cluster.act("late", { kind: "crash", node: "n1" });
  played.cluster.close();
  played.cluster.act("later", { kind: "crash", node: "n1" });
  played.time.pass(3000);
  const refused = played.events.slice(-2);
  assert.deepEqual(
    refused.map((event) => event.kind === "refused" && [event.action, event.reason.kind]),
    [
      ["late", "stopped"],
      ["later", "stopped"],
    ],
  );
  assert.deepEqual(played.cluster.recipe, recipe);
});

test("a simulation that is closed by whoever hears of it stands still", () => {
  const played = new Played();
  played.cluster.subscribe((event) => {
    if (event.kind === "committed") played.cluster.close();
  });
  played.time.pass(20_000);
  const last = played.events.at(-1);
  assert(last);
  assert(last.time < 15_000);
  played.time.pass(20_000);
  assert.equal(played.events.at(-1), last);
});

test("a cluster that is asked to pause before it starts stands still at the moment of its recipe", () => {
  const first = busy(1);
  const { actions } = first.cluster.recipe;
  const recipe = recipeUntil(first.cluster.recipe, actions[20]?.events ?? 0);
  const time = new FakeClock();
  const events: TraceEvent[] = [];
  let begun = 0;
  const listener = (event: TraceEvent) => events.push(event);
  const branch = new SimulatedCluster({ recipe, realTime: time, listener });
  branch.act("still", { kind: "pause" });
  branch.start(() => begun++);
  time.pass(5000);
  assert.deepEqual(
    events.map(({ kind }) => kind),
    ["paused"],
  );
  assert.equal(begun, 1);
});

/** A run in which a user does many things, at irregular times. */
function busy(seed: number): Played {
  const played = new Played({ ...watch, options: { ...watch.options, seed } });
  for (let turn = 0; turn < 60; turn++) {
    played.time.pass(((turn * 7919 + seed * 104_729) % 4000) / 7);
    const node = `n${1 + (turn % 3)}`;
    if (turn % 7 === 3) played.act({ kind: "crash", node });
    if (turn % 7 === 5) played.act({ kind: "restart", node: `n${1 + ((turn - 2) % 3)}` });
    if (turn % 11 === 6) played.act({ kind: "setSpeed", speed: turn % 3 === 0 ? 20 : 0.7 });
    if (turn % 13 === 8) played.act({ kind: "pause" });
    if (turn % 13 === 9) played.act({ kind: "resume" });
    if (turn === 30) played.act({ kind: "addNode", as: "voter" });
    played.act({ kind: "submit", node: null, command: `{"x": ${turn}}` });
  }
  return played;
}

test("the same recipe gives the same trace", () => {
  for (const seed of [1, 2, 3]) {
    const first = busy(seed);
    const { recipe } = first.cluster;
    const again = new Played({ ...recipe, events: 0 });
    again.time.pass(0);
    assert.deepEqual(again.events.slice(0, recipe.events), first.events);
  }
});

longTest("from any event of it, a run goes on as it did when nobody acts", () => {
  for (const seed of [1, 2, 3, 4]) {
    const first = busy(seed);
    first.act({ kind: "resume" });
    const { events: last } = first.cluster.recipe;
    first.time.pass(20_000);
    const { recipe } = first.cluster;
    for (let events = last; events < last + 40; events += 5) {
      const branch = new Played(recipeUntil(recipe, events), 0.01);
      branch.time.pass(5000);
      assert(branch.events.length > 0);
      assert.deepEqual(branch.events, first.events.slice(events, events + branch.events.length));
    }
  }
});

test("in a branch, what was done after it began is not done", () => {
  const first = busy(5);
  const { recipe } = first.cluster;
  const middle = recipe.actions[40];
  assert(middle);
  const branch = new Played(recipeUntil(recipe, middle.events));
  branch.act({ kind: "pause" });
  branch.act({ kind: "submit", node: "n1", command: '{"y": 1}' });
  assert.deepEqual(
    branch.cluster.recipe.actions.map(({ id }) => id),
    [...recipe.actions.slice(0, 40).map(({ id }) => id), "a0", "a1"],
  );
  assert.equal(branch.events[0]?.seq, middle.events);
});

longTest("a simulation goes on with another run, and remembers that in its recipe", () => {
  const first = busy(2);
  const history = new History();
  for (const event of first.events) history.take(event);
  const { members, known } = first.cluster;
  const { weather, timing } = watch.options;
  for (let at = history.count - 200; at < history.count; at += 40) {
    const past = computeBranchPoint(history, at, { members, known });
    const branch = new Played(recipeFromBranchPoint(past, { seed: 9, timing, weather }));
    branch.act({ kind: "resume" });
    branch.act({ kind: "submit", node: null, command: '{"y": 1}' });
    branch.time.pass(5000);
    assert.equal(branch.events[0]?.seq, at);
    const again = new Played(recipeUntil(branch.cluster.recipe, at + 20));
    again.time.pass(5000);
    // This run began later, so it has come further.
    const common = again.events.slice(0, branch.events.length - 20);
    assert(common.length > 20);
    assert.deepEqual(common, branch.events.slice(20));
  }
});
