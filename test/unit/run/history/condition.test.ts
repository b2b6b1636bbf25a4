import assert from "node:assert/strict";
import { test } from "node:test";
import {
  Awaited,
  holdsAlready,
  type Condition,
  type Exploration,
} from "../../../../src/run/history/index.ts";
import { explorationOf, runOf } from "./runs.ts";

// Conditions that a user can wait for in a run. The views before and after an event show whether a
// condition became true.

const explorations = [1, 2, 3, 4, 5].map((seed) => explorationOf(runOf(seed).events));

/** All moments at which the condition is reported, if the search goes on from there each time. */
function moments(condition: Condition, exploration: Exploration): readonly number[] {
  const found: number[] = [];
  let awaited = new Awaited(condition, exploration.moment(0));
  for (const event of exploration.events(0, exploration.count)) {
    if (!awaited.take(event, false)) continue;
    found.push(event.seq + 1);
    awaited = new Awaited(condition, exploration.moment(event.seq + 1));
  }
  return found;
}

/** For each condition, the difference between a moment and the one before it. */
const changes: readonly (readonly [Condition, (here: Seen, before: Seen) => boolean])[] = [
  [{ kind: "election" }, (here) => here.candidates > 0],
  [{ kind: "leader" }, (here, before) => here.leaders > before.leaders],
  [{ kind: "commit", index: null }, (here, before) => here.commit > before.commit],
  [{ kind: "crash" }, (here, before) => here.up < before.up],
  [{ kind: "restart" }, (here, before) => here.up > before.up],
  [{ kind: "term", term: 3 }, (here) => here.term >= 3],
  [{ kind: "role", node: "n2" }, (here, before) => here.role !== before.role],
];

type Seen = ReturnType<typeof seen>;

function seen(exploration: Exploration, seq: number) {
  const nodes = [...exploration.moment(seq).view.nodes.values()];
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
    for (const exploration of explorations) {
      for (const seq of moments(condition, exploration)) {
        count++;
        const here = seen(exploration, seq);
        assert(isChange(here, seen(exploration, seq - 1)), `${condition.kind} at ${seq}`);
      }
    }
    assert(count > 3, `only ${count}`);
  });
}

test("a commit is the leader's, not that of a follower who hears of it later", () => {
  const [exploration] = explorations;
  assert(exploration);
  const events = exploration.events(0, exploration.count);
  const all = events.filter(({ kind }) => kind === "committed").length;
  assert(moments({ kind: "commit", index: null }, exploration).length < all);
});

test("one entry may be waited for, and a finding", () => {
  const [exploration] = explorations;
  assert(exploration);
  const [first] = moments({ kind: "commit", index: 5 }, exploration);
  assert(first !== undefined && seen(exploration, first).commit >= 5);
  assert(seen(exploration, first - 1).commit < 5);
  const [event] = exploration.events(0, 1);
  assert(event);
  const awaited = new Awaited({ kind: "finding" }, exploration.moment(0));
  assert.deepEqual([awaited.take(event, false), awaited.take(event, true)], [false, true]);
});

test("nobody waits for a term or an entry that has been there", () => {
  const [exploration] = explorations;
  assert(exploration);
  const [begin, end] = [exploration.moment(0), exploration.moment(exploration.count)];
  for (const condition of [
    { kind: "term", term: 1 },
    { kind: "commit", index: 1 },
  ] as const) {
    assert.deepEqual([holdsAlready(condition, begin), holdsAlready(condition, end)], [false, true]);
  }
  assert.equal(holdsAlready({ kind: "commit", index: null }, end), false);
  assert.equal(holdsAlready({ kind: "leader" }, end), false);
});
