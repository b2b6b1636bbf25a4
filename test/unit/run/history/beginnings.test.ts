import assert from "node:assert/strict";
import { test } from "node:test";
import { History } from "../../../../src/run/history/index.ts";
import type { Message } from "../../../../src/raft/index.ts";
import { RandomGenerator } from "../../../../src/sources/simulator/index.ts";
import type { MessageId, TraceEvent } from "../../../../src/trace/index.ts";
import { caseCount } from "../../../support/case-count.ts";
import { findingOf } from "../../../support/findings.ts";
import { historyOf, simulateRun } from "./runs.ts";

// A run can be explored from any of its moments on, and can go on from there in more than one way.

const seeds = Array.from({ length: caseCount(30) }, (_, i) => i + 1);

/** Everything that a history shows from the moment `from` on. */
function told(history: History, from: number) {
  const { count, end, timeline, findings } = history;
  const moments = [from, Math.floor((from + count) / 2), count];
  return {
    count,
    end,
    findings,
    marks: timeline.marks.items.filter(({ seq }) => seq > from),
    moments: moments.map((seq) => history.moment(seq)),
    steps: moments.map((seq) => history.stepBehind(seq)),
    sent: history.sentBetween(from, count, 50),
  };
}

function landedBefore(events: readonly TraceEvent[], seq: number): ReadonlyMap<MessageId, Message> {
  const sent = new Map<MessageId, Message>();
  for (const event of events.slice(0, seq)) {
    if (event.kind === "sent") sent.set(event.id, event.message);
    if (event.kind !== "duplicated") continue;
    const message = sent.get(event.id);
    if (message !== undefined) sent.set(event.copy, message);
  }
  return sent;
}

test("a run that is explored from a moment on shows every later one as it was", () => {
  let copies = 0;
  for (const seed of seeds) {
    const { events } = simulateRun(seed, 40);
    const whole = historyOf(events);
    const begin = 1 + new RandomGenerator(seed).below(events.length);
    const landed = landedBefore(events, begin);
    const part = new History({ from: whole.moment(begin), landed });
    assert.equal(part.start.seq, begin);
    for (const event of events.slice(begin)) {
      part.take(event);
      if (event.kind === "duplicated" && landed.has(event.id)) copies++;
    }
    assert.deepEqual(part.moment(begin), whole.moment(begin));
    const later = Math.min(begin + 700, events.length);
    assert.deepEqual(told(part, later).moments, told(whole, later).moments, `seed ${seed}`);
  }
  assert(copies > 0, "no copy of an old message was made");
});

test("its timeline begins with what each node was", () => {
  const { events } = simulateRun(2, 60);
  const whole = historyOf(events);
  const from = whole.moment(Math.floor(events.length / 2));
  const { timeline } = new History({ from });
  for (const { id, life, role, currentTerm: term } of from.view.nodes.values()) {
    const what = life.kind === "running" ? role : "down";
    assert.deepEqual(timeline.lanes.get(id)?.items, [{ from: from.time, what, term }]);
  }
  const { leader, term } =
    whole.timeline.leaders.items.findLast((span) => span.from <= from.time) ?? {};
  assert.deepEqual(timeline.leaders.items, [{ from: from.time, seq: from.seq, leader, term }]);
});

test("a fork that is told the same events shows the same run", () => {
  for (const seed of seeds) {
    const { events } = simulateRun(seed, 50);
    const cut = new RandomGenerator(seed).below(events.length + 1);
    const whole = new History();
    for (const at of events) {
      whole.take(at);
      if (at.seq % 300 === 7) whole.addFinding(findingOf("election-safety", "y", at));
    }
    const fork = whole.fork(cut);
    assert.equal(fork.count, cut);
    for (const at of events.slice(cut)) {
      fork.take(at);
      if (at.seq % 300 === 7) fork.addFinding(findingOf("election-safety", "y", at));
    }
    assert.deepEqual(told(fork, 0), told(whole, 0), `seed ${seed}, fork at ${cut}`);
    assert.deepEqual(fork.timeline.leaders.items, whole.timeline.leaders.items);
    assert.deepEqual(fork.timeline.marks.items, whole.timeline.marks.items);
    assert.deepEqual(
      [...fork.timeline.lanes].map(([id, { items }]) => [id, items]),
      [...whole.timeline.lanes].map(([id, { items }]) => [id, items]),
    );
  }
});

test("what happens in a fork is nothing to the run that it came from", () => {
  const { events } = simulateRun(9, 50);
  const run = historyOf(events.slice(0, 1500));
  const before = structuredClone(told(run, 0));
  const fork = run.fork(1200);
  const { time } = fork.moment(1200);
  for (const id of fork.moment(1200).inFlight.keys()) {
    fork.take({ seq: fork.count, time, node: null, kind: "dropped", id, reason: "lost" });
  }
  assert.equal(fork.moment(fork.count).inFlight.size, 0);
  assert.deepEqual(structuredClone(told(run, 0)), before);
  for (const event of events.slice(1500)) run.take(event);
  assert.deepEqual(told(run, 0), told(historyOf(events), 0));
});

test("a run that has forgotten its beginning can be forked all the same", () => {
  const { events } = simulateRun(4, 150);
  const run = historyOf(events, 512);
  assert(run.start.seq > 0);
  for (const seq of [0, run.start.seq, run.start.seq + 700, run.count]) {
    const fork = run.fork(seq);
    const from = Math.max(seq, run.start.seq);
    assert.equal(fork.start.seq, run.start.seq);
    for (const event of events.slice(from)) fork.take(event);
    assert.deepEqual(told(fork, fork.start.seq).moments.at(-1), run.moment(run.count));
  }
});
