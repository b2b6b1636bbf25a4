import assert from "node:assert/strict";
import { test } from "node:test";
import { mean, measure } from "../../../tools/paper/measure.ts";
import { timeWithoutLeader, type Conditions } from "../../../tools/paper/trial.ts";
import { assumedConditions } from "../../../tools/paper/variations.ts";
import { longTest } from "../../support/long-test.ts";

const atOnce: Conditions = {
  ...assumedConditions,
  delay: { min: 0, max: 0 },
  write: { min: 0, max: 0 },
};

test("the same seed gives the same time, and another one another", () => {
  const time = (seed: number) => timeWithoutLeader(seed, { min: 150, max: 300 }, assumedConditions);
  assert.equal(time(1), time(1));
  assert.notEqual(time(1), time(2));
});

longTest("without delays the time is what was left of a timeout when the leader crashed", () => {
  const timeouts = { min: 100, max: 101 };
  const times = Array.from({ length: 100 }, (_, seed) => {
    return timeWithoutLeader(seed, timeouts, { ...atOnce, logs: "same" }) ?? Number.NaN;
  });
  // The crash comes at any moment of the first half of a timeout, so half of the timeout or more is
  // left.
  assert(times.every((time) => time > 50 && time < 101));
  assert(Math.min(...times) < 55 && Math.max(...times) > 95);
});

longTest("logs of different lengths keep half of the servers from becoming leader", () => {
  const of = (logs: Conditions["logs"]): number =>
    mean(measure({ min: 100, max: 200 }, { trials: 400, seed: 1 }, { ...atOnce, logs }));
  // Of four random timeouts, the first ends on average after a fifth of their range; of two, after
  // a third. 25 ms of them have passed on average before the crash.
  assert(Math.abs(of("same") - (100 + 100 / 5 - 25)) < 3);
  assert(Math.abs(of("different") - (100 + 100 / 3 - 25)) < 3);
});

longTest("timeouts that no clock tells apart never find a leader, and the trial says so", () => {
  const write = { min: 7, max: 7 };
  assert.equal(timeWithoutLeader(1, { min: 150, max: 150 }, { ...atOnce, write }), null);
});
