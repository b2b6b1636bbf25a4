import assert from "node:assert/strict";
import { test } from "node:test";
import type { Exploration } from "../../../../src/run/history/index.ts";
import type { RuleId } from "../../../../src/raft/index.ts";
import { figureRules, type FigureRule, type TraceEvent } from "../../../../src/trace/index.ts";
import { drawn } from "../../../support/drawn.ts";
import { explorationOf, runOf } from "./runs.ts";

// Tests which rules of Figure 2 were followed at a moment, and when a rule is followed next.

const explorations = Array.from({ length: drawn(20) }, (_, at) => {
  return explorationOf(runOf(at + 1).events);
});

/** Each event of all runs, with its run and the moment after it. */
function* moments(): Generator<readonly [Exploration, TraceEvent, number]> {
  for (const exploration of explorations) {
    for (const event of exploration.events(0, exploration.count)) {
      yield [exploration, event, event.seq + 1];
    }
  }
}

/** Whether an event is about a snapshot. Figure 2 has no snapshots. */
function isOfSnapshot({ seq }: TraceEvent, exploration: Exploration): boolean {
  const before = exploration.events(seq - 8, seq + 1);
  const received = before.findLast((event) => event.kind === "received");
  return (
    received?.kind === "received" &&
    exploration.journey(received.id)?.message.kind === "InstallSnapshot"
  );
}

/** The rules that were certainly followed, judged by the event alone. */
function sureRules(event: TraceEvent, exploration: Exploration): readonly FigureRule[] {
  if (event.node === null || isOfSnapshot(event, exploration)) return [];
  const role = exploration.moment(event.seq).view.nodes.get(event.node)?.role;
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
  for (const [exploration, event, seq] of moments()) {
    for (const rule of sureRules(event, exploration)) {
      seen++;
      assert(exploration.rulesAt(seq).includes(rule), `${rule}: ${JSON.stringify(event)}`);
    }
  }
  assert(seen > drawn(500), `only ${seen}`);
});

test("in some runs with faults every rule of Figure 2 is followed", () => {
  const followed = new Set(explorations.flatMap(({ ruleCounts }) => [...ruleCounts.keys()]));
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

test("explanations and the figure name the same rules", () => {
  const compared = new Set<RuleId>();
  for (const [exploration, event, seq] of moments()) {
    if (event.kind !== "received") continue;
    const rules = exploration.rulesAt(seq);
    for (const { rule, text } of exploration.explain(seq)) {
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
  for (const exploration of explorations.slice(0, 5)) {
    const rule = "win-by-majority";
    const events = exploration.events(0, exploration.count);
    const wins = events.filter((event) => event.kind === "roleChanged" && event.role === "leader");
    const newest = exploration.nextFollowing(rule, exploration.count) ?? assert.fail();
    const found = [newest];
    for (let at = 0; at < wins.length; at++) {
      const next = exploration.nextFollowing(rule, found.at(-1) ?? 0) ?? assert.fail();
      assert(exploration.rulesAt(next).includes(rule));
      found.push(next);
    }
    assert.equal(found.at(-1), newest);
    assert.equal(new Set(found).size, wins.length);
  }
});

test("heartbeats to all others are one occasion", () => {
  const [exploration] = explorations;
  assert(exploration);
  const first = exploration.nextFollowing("send-heartbeats", 0) ?? assert.fail();
  const next = exploration.nextFollowing("send-heartbeats", first) ?? assert.fail();
  assert(exploration.timeAt(next) > exploration.timeAt(first));
});

test("a rule that was never followed leads nowhere", () => {
  const { events } = runOf(1);
  const exploration = explorationOf(events.slice(0, 3));
  assert.equal(exploration.nextFollowing("win-by-majority", 2), undefined);
  assert.deepEqual(exploration.rulesAt(0), []);
});

test("a branch knows the rules of its past, and a long run forgets them with its events", () => {
  for (const exploration of explorations.slice(0, 5)) {
    const seq = Math.round(exploration.count * 0.6);
    const branch = exploration.fork(seq);
    const alone = explorationOf(exploration.events(0, seq));
    assert.deepEqual(branch.ruleCounts, alone.ruleCounts);
  }
  const { events } = runOf(5);
  const short = explorationOf(events, 600);
  const first = short.nextFollowing("send-heartbeats", 0) ?? assert.fail();
  assert(first > short.start.seq);
});
