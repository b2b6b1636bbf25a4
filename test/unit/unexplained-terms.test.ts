import assert from "node:assert/strict";
import { test } from "node:test";
import { presets, type Action } from "../../src/cluster/index.ts";
import { fairWeather, Simulator } from "../../src/sources/simulator/index.ts";
import type { TraceEvent } from "../../src/trace/index.ts";
import { unexplainedTerms } from "../support/unexplained-terms.ts";
import { outcomeOf } from "./sources/scenario/texts.ts";

// Tests the function by which the tests in VS Code see whether an election failed without a reason.

/** The events before the first leader, and the leader's term. */
function untilLeader(scenario: string): { events: readonly TraceEvent[]; term: number } {
  const events: TraceEvent[] = [];
  const { failures } = outcomeOf(scenario, (event) => events.push(event));
  assert.deepEqual(failures, []);
  const led = events.find((event) => event.kind === "roleChanged" && event.role === "leader");
  assert(led?.kind === "roleChanged");
  return { events, term: led.term };
}

const loneCandidate = "node n1 timeout 20 ms\nnode n2 timeout 9 s\nnode n3 timeout 9 s\n";

test("a term without a leader is explained by votes that came after it", () => {
  const { events, term } = untilLeader(`${loneCandidate}expect leader within 5 s`);
  assert(term > 1, `term ${term}`);
  assert.deepEqual(unexplainedTerms(events, 0, term), []);
});

test("a term without a leader is not explained by messages that were lost", () => {
  const scenario = `${loneCandidate}isolate n1\nrun 50 ms\nrejoin n1\nexpect leader within 5 s`;
  const { events, term } = untilLeader(scenario);
  assert.equal(unexplainedTerms(events, 0, term)[0], 1);
});

test("a term without a leader is explained by voters with newer logs", () => {
  const events: TraceEvent[] = [];
  const simulator = new Simulator({
    seed: 1,
    size: 3,
    timing: presets.raftos.timing,
    weather: fairWeather,
  });
  simulator.subscribe((event) => events.push(event));
  simulator.runUntil(0);
  const actions: readonly Action[] = [
    { kind: "crash", node: "n3" },
    { kind: "timeOut", node: "n1" },
    { kind: "crash", node: "n1" },
    { kind: "restart", node: "n3" },
    // n3 has missed term 1, and the no-op of its leader.
    { kind: "timeOut", node: "n3" },
    { kind: "timeOut", node: "n3" },
    { kind: "timeOut", node: "n2" },
  ];
  for (const [at, action] of actions.entries()) {
    simulator.act(`a${at}`, action);
    simulator.runUntil(simulator.now + 200);
  }
  const wins = events.flatMap((event) =>
    event.kind === "roleChanged" && event.role === "leader" ? event.term : [],
  );
  assert.deepEqual(wins, [1, 3]);
  assert.deepEqual(unexplainedTerms(events, 1, 3), []);
});
