import assert from "node:assert/strict";
import { test } from "node:test";
import { LeaderlessTimer } from "../../../../../src/features/own-nodes/router/leaderless.ts";

/** Each moment has its second, the leader, and the nodes that can talk to each other. */
function secondsOf(...moments: readonly (readonly [number, string | null, string])[]) {
  const time = new LeaderlessTimer();
  for (const [second, leader, group] of moments) {
    const reaches = (from: string, to: string) => group.includes(from) && group.includes(to);
    time.look(1000 * second, { nodes: ["a", "b", "c"], leader, reaches });
  }
  return time.seconds;
}

test("a majority is without a leader also while the old one is cut off", () => {
  assert.equal(secondsOf([0, "a", "abc"], [1, "a", "bc"], [8, null, "bc"], [9, "b", "bc"]), 7);
});

test("the first election, a short one, and the time without a majority are not told", () => {
  assert.equal(secondsOf([0, null, "abc"], [20, null, "abc"], [21, "a", "abc"]), undefined);
  assert.equal(secondsOf([0, "a", "abc"], [1, null, "bc"], [4, null, "bc"]), undefined);
  assert.equal(secondsOf([0, "a", "abc"], [1, null, "b"], [20, null, "b"]), undefined);
});
