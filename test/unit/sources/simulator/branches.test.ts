import assert from "node:assert/strict";
import { test } from "node:test";
import { History } from "../../../../src/run/history/index.ts";
import { paperTiming } from "../../../../src/raft/index.ts";
import {
  computeBranchPoint,
  fairWeather,
  recipeFromBranchPoint,
  Simulator,
} from "../../../../src/sources/simulator/index.ts";
import { clockOf, type TraceEvent } from "../../../../src/trace/index.ts";
import { branchRun, branchSeed } from "../../../support/branch.ts";
import { caseCount } from "../../../support/case-count.ts";
import { longTest } from "../../../support/long-test.ts";

longTest(
  "from any moment of any run, a simulation goes on without a finding, and as one trace with it",
  () => {
    let events = 0;
    for (let seed = 1; seed <= caseCount(60); seed++) {
      const branches = branchSeed(seed, 4);
      assert.deepEqual(branches.failures, []);
      events += branches.events;
    }
    assert(events > 5000, `the branches had ${events} events only`);
  },
);

longTest("a simulation goes on with a run whose beginning is no longer known", () => {
  const options = {
    timing: paperTiming,
    weather: fairWeather,
    snapshots: { entries: 20, keep: 3 },
  };
  const simulator = new Simulator({ ...options, seed: 1, size: 5 });
  const history = new History({ keep: 300 });
  const events: TraceEvent[] = [];
  simulator.subscribe((event) => {
    events.push(event);
    history.take(event);
  });
  for (let turn = 0; turn < 100; turn++) {
    simulator.runUntil(simulator.now + 37);
    simulator.act(`${turn}`, { kind: "submit", node: null, command: `{"x": ${turn}}` });
    // n1 crashes before the first event that is still known. The other nodes crash and restart
    // later.
    if (turn === 30) simulator.act("down", { kind: "crash", node: "n1" });
    if (turn === 85) simulator.act("also down", { kind: "crash", node: "n2" });
    if (turn === 95) simulator.act("up", { kind: "restart", node: "n2" });
  }
  assert(history.start.seq > 1000);
  const { members } = simulator;
  assert.deepEqual(branchRun({ events, history, members, options }, 1, 40).failures, []);
});

/**
 * Runs a cluster of three in which `fault` happens after a while. Returns the simulation that
 * goes on from there.
 */
function goneOn(fault: (simulator: Simulator) => void): {
  readonly simulator: Simulator;
  readonly events: readonly TraceEvent[];
} {
  const options = { timing: paperTiming, weather: fairWeather };
  const first = new Simulator({ ...options, seed: 1, size: 3 });
  const history = new History();
  first.subscribe((event) => history.take(event));
  first.runUntil(1000);
  fault(first);
  first.runUntil(1500);
  const past = computeBranchPoint(history, history.count, first);
  const simulator = new Simulator(recipeFromBranchPoint(past, { ...options, seed: 2 }).options);
  const events: TraceEvent[] = [];
  simulator.subscribe((event) => events.push(event));
  simulator.runUntil(simulator.now);
  return { simulator, events };
}

test("in a branch, a clock is as wrong as it was", () => {
  const { simulator, events } = goneOn((first) => {
    first.injectFault("n2", { kind: "clockJump", by: 5000 });
  });
  simulator.runUntil(2500);
  const errors = events.flatMap((event) => {
    return event.node === "n2" && event.kind !== "sent" ? [clockOf(event) - event.time] : [];
  });
  assert.deepEqual([...new Set(errors)], [5000]);
});

test("in a branch, a node whose disk was damaged does not start, and another does", () => {
  const { simulator, events } = goneOn((first) => {
    first.injectFault("n2", { kind: "damage" });
    for (const node of ["n2", "n3"]) first.act(`crash ${node}`, { kind: "crash", node });
    first.act("restart", { kind: "restart", node: "n2" });
  });
  for (const node of ["n2", "n3"]) simulator.act(node, { kind: "restart", node });
  simulator.runUntil(simulator.now);
  const came = events.flatMap((event) => ("action" in event ? [[event.action, event.kind]] : []));
  assert.deepEqual(came, [
    ["n2", "failed"],
    ["n3", "started"],
  ]);
});

test("in a branch, links are cut and messages fly as they did", () => {
  let inFlight = 0;
  const { simulator, events } = goneOn((first) => {
    first.act("apart", { kind: "partition", groups: [["n1", "n2"], ["n3"]] });
    first.runUntil(1200);
    first.weather = { ...fairWeather, delay: { min: 700, max: 900 } };
    first.subscribe((event) => {
      if (event.kind === "sent") inFlight++;
    });
  });
  simulator.act("drop", { kind: "cutLink", from: "n1", to: "n3" });
  simulator.runUntil(2500);
  const refused = events.find((event) => event.kind === "refused");
  assert.equal(refused?.reason.kind, "linkIsCut");
  assert(inFlight > 3);
  const landed = events.filter(({ kind, time }) => {
    return (kind === "received" || kind === "dropped") && time > 1900;
  });
  assert(landed.length >= inFlight);
});

test("in a branch, a node crashes in the middle of its next write if that was asked for", () => {
  const { simulator, events } = goneOn((first) => {
    first.act("torn", { kind: "crash", node: "n2", midWrite: true });
  });
  simulator.act("a", { kind: "submit", node: null, command: '{"x": 1}' });
  simulator.runUntil(2500);
  const crash = events.find((event) => event.kind === "crashed");
  assert.deepEqual([crash?.node, crash?.action], ["n2", "torn"]);
});
