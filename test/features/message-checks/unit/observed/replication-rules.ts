import type { BookRuleId, Finding } from "../../../../../src/rules/index.ts";
import {
  ObservedChecker,
  type ClusterFact,
} from "../../../../../src/features/message-checks/observed/index.ts";

/** The rules that rely on the rebuilt logs. */
export const replicationRules: readonly (BookRuleId | null)[] = [
  "follower-commits-what-matches",
  "log-is-what-was-accepted",
  "log-matching",
  "log-survives-restart",
  "only-success-is-counted",
  "previous-entry-is-checked",
  "request-describes-own-log",
  "up-to-date-log-gets-vote",
  "vote-for-up-to-date-log",
];

/** What all rules find in the facts that `run` tells. Each fact gets an event with its time. */
export function findingsOf(run: (onFact: (fact: ClusterFact) => void) => void): readonly Finding[] {
  const findings: Finding[] = [];
  const rules = new ObservedChecker(
    (finding) => findings.push(finding),
    () => undefined,
  );
  let seq = 0;
  run((fact) => {
    const event = { seq: seq++, time: fact.time, node: null, kind: "testBegan", name: "" } as const;
    if (fact.kind === "called") fact.call.requestEvent = event;
    if (fact.kind === "answered") fact.call.replyEvent = event;
    rules.take(fact, event);
  });
  return findings;
}
