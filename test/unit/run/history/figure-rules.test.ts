import assert from "node:assert/strict";
import { test } from "node:test";
import type { History } from "../../../../src/run/history/index.ts";
import type { RuleId } from "../../../../src/raft/index.ts";
import { figureRules, type FigureRule, type TraceEvent } from "../../../../src/trace/index.ts";
import { caseCount } from "../../../support/case-count.ts";
import { longTest } from "../../../support/long-test.ts";
import { explainStep } from "../../../../src/views/wording/narrator/long/explain-step.ts";
import { historyOf, simulateRun } from "./runs.ts";

// Tests which rules of Figure 2 were followed at a moment, and when a rule is followed next.

const histories = Array.from({ length: caseCount(20) }, (_, at) => {
  return historyOf(simulateRun(at + 1).events);
});

/** Each event of all runs, with its run and the moment after it. */
function* moments(): Generator<readonly [History, TraceEvent, number]> {
  for (const history of histories) {
    for (const event of history.events(0, history.count)) {
      yield [history, event, event.seq + 1];
    }
  }
}

/** Whether an event is about a snapshot. Figure 2 has no snapshots. */
function isOfSnapshot({ seq }: TraceEvent, history: History): boolean {
  const before = history.events(seq - 8, seq + 1);
  const received = before.findLast((event) => event.kind === "received");
  return (
    received?.kind === "received" &&
    history.journey(received.id)?.message.kind === "InstallSnapshot"
  );
}

/** The rules that were certainly followed, going by the event alone. */
function sureRules(event: TraceEvent, history: History): readonly FigureRule[] {
  if (event.node === null || isOfSnapshot(event, history)) return [];
  const role = history.moment(event.seq).view.nodes.get(event.node)?.role;
  const isLeader = role === "leader";
  switch (event.kind) {
    case "roleChanged":
      if (event.role === "leader") return ["win-by-majority"];
      return event.role === "candidate" ? ["begin-election"] : [];
    case "truncated":
      return ["remove-conflicts"];
    case "committed":
      return [isLeader ? "commit-own-term" : "follow-commit"];
    case "applied":
      return ["apply-committed"];
    default:
      return [];
  }
}

test("what an event shows was decided by the rule of Figure 2 that says so", () => {
  let seen = 0;
  for (const [history, event, seq] of moments()) {
    for (const rule of sureRules(event, history)) {
      seen++;
      assert(history.rulesAt(seq).includes(rule), `${rule}: ${JSON.stringify(event)}`);
    }
  }
  assert(seen > caseCount(500), `only ${seen}`);
});

test("in some runs with faults every rule of Figure 2 is followed", () => {
  const followed = new Set(histories.flatMap(({ ruleCounts }) => [...ruleCounts.keys()]));
  assert.deepEqual(
    figureRules.filter((rule) => !followed.has(rule)),
    [],
  );
});

/** For each rule that explanations name, the rules of the figure that say the same. */
const same: Partial<Readonly<Record<RuleId, readonly FigureRule[]>>> = {
  "one-vote-per-term": ["vote-once-and-up-to-date"],
  "up-to-date-log": ["vote-once-and-up-to-date"],
  "newer-terms-are-adopted": ["adopt-newer-term"],
  "old-terms-are-refused": ["refuse-old-candidate", "refuse-old-leader"],
  "previous-entry-matches": ["previous-entry-matches", "go-back-on-refusal", "append-missing"],
  "conflicts-are-replaced": ["remove-conflicts"],
};

longTest("explanations and the figure name the same rules", () => {
  const compared = new Set<RuleId>();
  for (const [history, event, seq] of moments()) {
    if (event.kind !== "received") continue;
    const rules = history.rulesAt(seq);
    const step = history.stepBehind(seq);
    for (const { rule, text } of step === undefined ? [] : explainStep(step)) {
      const wanted = rule === null ? undefined : same[rule];
      if (rule === null || wanted === undefined) continue;
      compared.add(rule);
      assert(
        wanted.some((each) => rules.includes(each)),
        `${rule}, but ${rules.join(" ")}: ${text}`,
      );
    }
  }
  assert.deepEqual([...compared].toSorted(), Object.keys(same).toSorted());
});

test("from the end one comes to the newest time a rule was followed, then to the first and through all", () => {
  for (const history of histories.slice(0, 5)) {
    const rule = "win-by-majority";
    const events = history.events(0, history.count);
    const wins = events.filter((event) => event.kind === "roleChanged" && event.role === "leader");
    const newest = history.nextFiringOf(rule, history.count) ?? assert.fail();
    const found = [newest];
    for (let at = 0; at < wins.length; at++) {
      const next = history.nextFiringOf(rule, found.at(-1) ?? 0) ?? assert.fail();
      assert(history.rulesAt(next).includes(rule));
      found.push(next);
    }
    assert.equal(found.at(-1), newest);
    assert.equal(new Set(found).size, wins.length);
  }
});

test("heartbeats to all others are one occasion", () => {
  const [history] = histories;
  assert(history);
  const first = history.nextFiringOf("send-heartbeats", 0) ?? assert.fail();
  const next = history.nextFiringOf("send-heartbeats", first) ?? assert.fail();
  assert(history.timeAt(next) > history.timeAt(first));
});

test("a rule that was never followed leads nowhere", () => {
  const { events } = simulateRun(1);
  const history = historyOf(events.slice(0, 3));
  assert.equal(history.nextFiringOf("win-by-majority", 2), undefined);
  assert.deepEqual(history.rulesAt(0), []);
});

test("a branch knows the rules of its past, and a long run forgets them with its events", () => {
  for (const history of histories.slice(0, 5)) {
    const seq = Math.round(history.count * 0.6);
    const branch = history.fork(seq);
    const alone = historyOf(history.events(0, seq));
    assert.deepEqual(branch.ruleCounts, alone.ruleCounts);
  }
  const { events } = simulateRun(5);
  const short = historyOf(events, 600);
  const first = short.nextFiringOf("send-heartbeats", 0) ?? assert.fail();
  assert(first > short.start.seq);
});
