import assert from "node:assert/strict";
import { test } from "node:test";
import {
  ConditionMatcher,
  holdsAlready,
  type History,
  type WaitCondition,
} from "../../../../src/run/history/index.ts";
import { historyOf, simulateRun } from "./runs.ts";

// Conditions that a user can wait for in a run. The views before and after an event show whether a
// condition became true.

const histories = [1, 2, 3, 4, 5].map((seed) => historyOf(simulateRun(seed).events));

/** All moments at which the condition is reported, if the search goes on from there each time. */
function moments(condition: WaitCondition, history: History): readonly number[] {
  const found: number[] = [];
  let awaited = new ConditionMatcher(condition, history.moment(0));
  for (const event of history.events(0, history.count)) {
    if (!awaited.take(event, false)) continue;
    found.push(event.seq + 1);
    awaited = new ConditionMatcher(condition, history.moment(event.seq + 1));
  }
  return found;
}

/** For each condition, the difference between a moment and the one before it. */
const changes: readonly (readonly [WaitCondition, (here: Seen, before: Seen) => boolean])[] = [
  [{ kind: "election" }, (here) => here.candidates > 0],
  [{ kind: "leader" }, (here, before) => here.leaders > before.leaders],
  [{ kind: "commit", index: null }, (here, before) => here.commit > before.commit],
  [{ kind: "crash" }, (here, before) => here.up < before.up],
  [{ kind: "restart" }, (here, before) => here.up > before.up],
  [{ kind: "term", term: 3 }, (here) => here.term >= 3],
  [{ kind: "role", node: "n2" }, (here, before) => here.role !== before.role],
];

type Seen = ReturnType<typeof seen>;

function seen(history: History, seq: number) {
  const nodes = [...history.moment(seq).view.nodes.values()];
  return {
    candidates: nodes.filter(({ role }) => role === "candidate").length,
    leaders: nodes.filter(({ role }) => role === "leader").length,
    commit: Math.max(0, ...nodes.map(({ commitIndex }) => commitIndex)),
    up: nodes.filter(({ life }) => life.kind === "running").length,
    term: Math.max(0, ...nodes.map(({ currentTerm }) => currentTerm)),
    role: nodes.find(({ id }) => id === "n2")?.role,
  };
}

for (const [condition, isChange] of changes) {
  test(`one can wait for: ${condition.kind}`, () => {
    let count = 0;
    for (const history of histories) {
      for (const seq of moments(condition, history)) {
        count++;
        const here = seen(history, seq);
        assert(isChange(here, seen(history, seq - 1)), `${condition.kind} at ${seq}`);
      }
    }
    assert(count > 3, `only ${count}`);
  });
}

test("a commit is the leader's, not that of a follower who hears of it later", () => {
  const [history] = histories;
  assert(history);
  const events = history.events(0, history.count);
  const all = events.filter(({ kind }) => kind === "committed").length;
  assert(moments({ kind: "commit", index: null }, history).length < all);
});

test("one entry may be waited for, and a finding", () => {
  const [history] = histories;
  assert(history);
  const [first] = moments({ kind: "commit", index: 5 }, history);
  assert(first !== undefined && seen(history, first).commit >= 5);
  assert(seen(history, first - 1).commit < 5);
  const [event] = history.events(0, 1);
  assert(event);
  const awaited = new ConditionMatcher({ kind: "finding" }, history.moment(0));
  assert.deepEqual([awaited.take(event, false), awaited.take(event, true)], [false, true]);
});

test("nobody waits for a term or an entry that has been there", () => {
  const [history] = histories;
  assert(history);
  const [begin, end] = [history.moment(0), history.moment(history.count)];
  for (const condition of [
    { kind: "term", term: 1 },
    { kind: "commit", index: 1 },
  ] as const) {
    assert.deepEqual([holdsAlready(condition, begin), holdsAlready(condition, end)], [false, true]);
  }
  assert.equal(holdsAlready({ kind: "commit", index: null }, end), false);
  assert.equal(holdsAlready({ kind: "leader" }, end), false);
});
