import type { BookRuleId } from "../../../rules/index.ts";
import { noActivity } from "./model/activity-counter.ts";
import type { ActivityCounts, Coverage } from "./model/assumptions.ts";

export const noCoverage: Coverage = {
  exercised: noActivity,
  judged: [],
  idle: [],
  unjudged: [],
  unread: [],
  guesses: [],
};

/** The coverage of several tests or runs together. A rule that could not be checked in one of them counts as unchecked. */
export function joinCoverage(parts: readonly Coverage[]): Coverage {
  const listed = new Set<BookRuleId>();
  const unlisted = (rules: readonly BookRuleId[]) => {
    const fresh = [...new Set(rules)].filter((rule) => !listed.has(rule));
    for (const rule of fresh) listed.add(rule);
    return fresh;
  };
  const unchecked = merged(
    parts
      .flatMap((part) => part.unjudged)
      .map((each) => ({ ...each, rules: unlisted(each.rules) }))
      .filter(({ rules }) => rules.length > 0),
    ({ text }) => text,
    (first, next) => ({ ...first, rules: [...first.rules, ...next.rules] }),
  );
  const checked = unlisted(parts.flatMap((part) => part.judged));
  const idle = unlisted(parts.flatMap((part) => part.idle));
  const unread = merged(
    parts.flatMap((part) => part.unread),
    ({ text }) => text,
    (first, next) => ({ ...first, count: first.count + next.count }),
  );
  const guesses = merged(
    parts.flatMap((part) => part.guesses),
    ({ text }) => text,
    (first) => first,
  );
  const exercised = parts.map((part) => part.exercised).reduce(sum, noActivity);
  const cut = parts.find((part) => part.cut !== undefined)?.cut;
  return {
    exercised,
    judged: checked,
    idle,
    unjudged: unchecked,
    unread,
    guesses,
    ...(cut && { cut }),
  };
}

function merged<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
  merge: (first: Item, next: Item) => Item,
): readonly Item[] {
  const byKey = new Map<string, Item>();
  for (const item of items) {
    const first = byKey.get(keyOf(item));
    byKey.set(keyOf(item), first === undefined ? item : merge(first, item));
  }
  return [...byKey.values()];
}

function sum(a: ActivityCounts, b: ActivityCounts): ActivityCounts {
  return {
    tests: a.tests + b.tests,
    failedTests: a.failedTests + b.failedTests,
    requests: a.requests + b.requests,
    elections: a.elections + b.elections,
    votes: a.votes + b.votes,
    leaderships: a.leaderships + b.leaderships,
    entries: a.entries + b.entries,
    commits: a.commits + b.commits,
    saves: a.saves + b.saves,
    restarts: a.restarts + b.restarts,
    snapshots: a.snapshots + b.snapshots,
  };
}
