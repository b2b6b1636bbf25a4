import assert from "node:assert/strict";
import { test } from "node:test";
import {
  scheduleNextSearchRun,
  TestScheduler,
} from "../../../../../src/features/go-lab/search/test-scheduler.ts";

/** The first turns of a worker, if a seed of each test takes this many milliseconds. */
function turnsOf(costs: Readonly<Record<string, number>>, count: number, worker = 0, workers = 1) {
  const turns = TestScheduler.ofWorker(Object.keys(costs), worker, workers);
  return Array.from({ length: count }, () => {
    const next = scheduleNextSearchRun(turns);
    const millis = costs[next.test] ?? assert.fail(next.test);
    turns.spend(next.test, millis);
    return { ...next, millis };
  });
}

const namesOf = (turns: ReturnType<typeof turnsOf>) => turns.map((turn) => turn.test).join(" ");

test("quick tests get the same number of seeds, however quick they are", () => {
  assert.equal(namesOf(turnsOf({ A: 5, B: 200, C: 40 }, 6)), "A B C A B C");
});

test("every second seed of each test has harsh faults, and the first has not", () => {
  const turns = turnsOf({ A: 5, B: 5 }, 8).filter((turn) => turn.test === "B");
  assert.deepEqual(
    turns.map(({ faults }) => faults),
    ["own", "harsh", "own", "harsh"],
  );
});

test("an expensive test gets no more time than another slow test", () => {
  const turns = turnsOf({ Churn: 8000, Figure8: 500, Basic: 10 }, 1000);
  const spentOn = (name: string) =>
    turns.reduce((sum, turn) => sum + (turn.test === name ? turn.millis : 0), 0);
  assert(Math.abs(spentOn("Churn") - spentOn("Figure8")) <= 8000);
  assert(spentOn("Churn") > 8000);
});

test("the workers begin with different tests, so each test soon has a seed", () => {
  const costs = { A: 5, B: 5, C: 5, D: 5, E: 5 };
  assert.equal(namesOf(turnsOf(costs, 5, 0, 2)), "A C E B D");
  assert.equal(namesOf(turnsOf(costs, 5, 1, 2)), "B D A C E");
});

test("only one worker tries a churn test early, after its other tests", () => {
  const costs = { TestReliableChurn: 8000, A: 5, B: 5 };
  assert.equal(namesOf(turnsOf(costs, 4, 0, 2)), "B TestReliableChurn A B");
  assert.doesNotMatch(namesOf(turnsOf(costs, 30, 1, 2)), /Churn/);
  assert.match(namesOf(turnsOf(costs, 50, 1, 2)), /Churn/);
});
