import assert from "node:assert/strict";
import { test } from "node:test";
import { fractionOver, longest, mean, median, shortest } from "../../../tools/paper/measure.ts";

const allEnded = { trials: 4, times: [10, 20, 30, 60] };
const someEnded = { trials: 4, times: [10, 20] };

test("the times of trials are summed up by their shortest, median, mean and longest", () => {
  const summary = [shortest, median, mean, longest].map((of) => of(allEnded));
  assert.deepEqual(summary, [10, 30, 30, 60]);
});

test("a trial that never found a leader counts as one that took for ever", () => {
  const summary = [shortest, median, mean, longest].map((of) => of(someEnded));
  assert.deepEqual(summary, [10, Infinity, Infinity, Infinity]);
  assert.equal(fractionOver(someEnded, 15), 0.75);
});
