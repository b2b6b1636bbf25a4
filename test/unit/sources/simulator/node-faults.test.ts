import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { paperTiming } from "../../../../src/raft/index.ts";
import { fairWeather, Simulator, type Weather } from "../../../../src/sources/simulator/index.ts";
import { NodeClock } from "../../../../src/sources/simulator/node-clock.ts";
import { clockOf, type TraceEvent } from "../../../../src/trace/index.ts";

// Tests accidents that nobody has asked for: a node freezes, or its clock or its disk is wrong.

interface Run {
  readonly simulator: Simulator;
  readonly events: TraceEvent[];
}

function started(size: number, weather: Weather = fairWeather): Run {
  const simulator = new Simulator({ seed: 1, size, timing: paperTiming, weather });
  const events: TraceEvent[] = [];
  simulator.subscribe((event) => events.push(event));
  return { simulator, events };
}

function leaderOf({ simulator }: Run): string | undefined {
  const leads = ({ id }: { readonly id: string }): boolean =>
    simulator.stateOf(id)?.role.kind === "leader";
  return simulator.members.findLast(leads)?.id;
}

/** The events that the node itself caused from then on. */
function doneBy({ events }: Run, node: string, from: number): readonly TraceEvent[] {
  return events.filter((event) => event.node === node && event.time >= from);
}

test("a clock shows a time exactly when it says that it will, however fast it goes", async () => {
  const rates = fc.integer({ min: 500, max: 2000 });
  const times = fc.integer({ min: 0, max: 1_000_000 });
  await fc.assert(
    fc.property(rates, times, times, times, (rate, start, wait, ahead) => {
      let now = start;
      const clock = new NodeClock(() => now);
      clock.setRate(rate);
      now += wait;
      const wanted = clock.now() + ahead;
      now = clock.toTrueTime(wanted);
      assert(clock.now() >= wanted);
      now--;
      assert(clock.now() < wanted || ahead === 0);
    }),
  );
});

test("a clock that is put back never shows a time before it began", () => {
  const clock = new NodeClock(() => 100);
  clock.jump(-200);
  assert.equal(clock.now(), 0);
  clock.jump(50);
  assert.equal(clock.now(), 50);
});

test("a node with a slow clock waits longer before it stands, and tells what it took the time to be", () => {
  const run = started(1);
  run.simulator.injectFault("n1", { kind: "clockRate", rate: 500 });
  run.simulator.runUntil(290);
  assert.equal(leaderOf(run), undefined);
  run.simulator.runUntil(700);
  assert.equal(leaderOf(run), "n1");
  const woke = run.events.find(({ kind }) => kind === "woke");
  assert(woke !== undefined);
  assert.equal(clockOf(woke), Math.floor(woke.time / 2));
});

test("a clock that is put forward over a deadline rings at once", () => {
  const run = started(1);
  run.simulator.runUntil(10);
  run.simulator.injectFault("n1", { kind: "clockJump", by: 1000 });
  run.simulator.runUntil(20);
  assert.equal(leaderOf(run), "n1");
});

test("a node that stands still does nothing, and then all that has come meanwhile", () => {
  const run = started(3);
  run.simulator.runUntil(1000);
  const first = leaderOf(run) ?? assert.fail();
  run.simulator.injectFault(first, { kind: "freeze", millis: 1000 });
  run.simulator.act("a", { kind: "submit", node: first, command: '{"x": 1}' });
  run.simulator.runUntil(1999);
  assert.deepEqual(
    doneBy(run, first, 1001).map(({ kind }) => kind),
    [],
  );
  const second = run.simulator.members.find(
    ({ id }) => id !== first && run.simulator.stateOf(id)?.role.kind === "leader",
  );
  assert(second !== undefined, "the others have another leader");
  run.simulator.runUntil(2000);
  assert(doneBy(run, first, 2000).length > 10);
  assert.equal(run.simulator.stateOf(first)?.role.kind, "follower");
  const lost = run.events.filter((event) => event.kind === "dropped");
  assert.deepEqual(lost, [], "what was sent to it has waited");
});

test("what comes to a node that stands still is done in order, however often that begins anew", () => {
  const run = started(1);
  const { simulator } = run;
  simulator.runUntil(1000);
  for (const [at, command] of ['{"x": 1}', '{"x": 2}', '{"x": 3}'].entries()) {
    simulator.injectFault("n1", { kind: "freeze", millis: 100 });
    simulator.act(`a${at}`, { kind: "submit", node: "n1", command });
    simulator.runUntil(simulator.now + 50);
  }
  simulator.runUntil(2000);
  const asked = run.events.flatMap((event) =>
    event.kind === "requested" ? event.requests.map(({ command }) => command) : [],
  );
  assert.deepEqual(asked, ['{"x": 1}', '{"x": 2}', '{"x": 3}']);
});

test("a crash ends a standstill", () => {
  const run = started(1);
  run.simulator.runUntil(10);
  run.simulator.injectFault("n1", { kind: "freeze", millis: 5000 });
  run.simulator.act("a", { kind: "crash", node: "n1" });
  run.simulator.act("b", { kind: "restart", node: "n1" });
  run.simulator.runUntil(1000);
  assert.equal(leaderOf(run), "n1");
});

test("where the disk refuses a write the node stops, and can be started again", () => {
  const run = started(1, { ...fairWeather, refusedWrites: 1 });
  run.simulator.runUntil(1000);
  const failed = run.events.find((event) => event.kind === "failed");
  assert(failed?.kind === "failed" && failed.failure.kind === "disk");
  assert.equal(run.simulator.stateOf("n1"), undefined);
  run.simulator.weather = fairWeather;
  run.simulator.act("a", { kind: "restart", node: "n1" });
  run.simulator.runUntil(2000);
  assert.equal(leaderOf(run), "n1");
});

test("a node whose disk is damaged does not start any more, and says so", () => {
  const run = started(3);
  run.simulator.injectFault("n2", { kind: "damage" });
  run.simulator.act("a", { kind: "crash", node: "n2" });
  run.simulator.act("b", { kind: "restart", node: "n2" });
  run.simulator.runUntil(1000);
  const failed = run.events.find((event) => event.kind === "failed");
  assert(failed?.kind === "failed" && failed.failure.kind === "damagedWal");
  assert.deepEqual([failed.node, failed.action], ["n2", "b"]);
  assert.equal(run.simulator.stateOf("n2"), undefined);
  assert(leaderOf(run) !== undefined);
});
