import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { runInTimeSlices } from "../../../src/platform/time-slicer.ts";

/** Runs jobs of 20 ms each on a mock clock. Returns how long they took in each turn of the event loop. */
async function turnsOf(jobs: number, context: TestContext): Promise<readonly number[]> {
  let now = 0;
  context.mock.method(performance, "now", () => now);
  function* job(): Generator<void, void> {
    for (let step = 0; step < 160; step++) {
      now += 0.125;
      yield;
    }
  }
  const ended = Promise.all(Array.from({ length: jobs }, () => runInTimeSlices(job())));
  const turns = [now];
  for (let before = now; before < jobs * 20; before = now) {
    await nextTurn();
    turns.push(now - before);
  }
  await ended;
  return turns;
}

test("one long job gets five milliseconds a turn", async (context) => {
  assert.equal(Math.max(...(await turnsOf(1, context))), 5);
});

test("the long jobs of nine nodes together take at most ten milliseconds a turn", async (context) => {
  const turns = await turnsOf(9, context);
  assert(Math.max(...turns) <= 10, turns.join(" "));
});
