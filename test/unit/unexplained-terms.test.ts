import assert from "node:assert/strict";
import { test } from "node:test";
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
