import type { Term } from "../../../raft/index.ts";
import type { ProblemKind } from "../../text/index.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import { visitLinesInSteps } from "../runs/node-term-tracker.ts";
import { relatedLogLocation } from "./locations.ts";
import type { LogViolationReporter, SuspectedViolation } from "./violation-reporter.ts";

const kind: ProblemKind = { rule: "terms-never-go-back", severity: "warning", certainty: "likely" };

/**
 * §5.1: a node's term never falls, not even by a restart. Only lines that begin with the node's own term
 * are checked: a term within a sentence may be that of a message.
 */
export function* checkTerms(
  cluster: LoggedCluster,
  reporter: LogViolationReporter,
): Generator<void, void> {
  const falls = new Map<string, SuspectedViolation>();
  /** For each node whose last line shows a fall, the term before the fall. */
  const highest = new Map<string, Term>();
  yield* visitLinesInSteps(cluster, (at, _term, { since }) => {
    const { node, ownTerm } = at;
    const before = since?.ownTerm;
    if (ownTerm === null || since === null || before == null) return;
    const fall = falls.get(node);
    if (fall !== undefined) {
      // A node that has really lost its term stays in an old one for more than a line.
      if (ownTerm < (highest.get(node) ?? 0)) falls.set(node, { ...fall, doubt: null });
      highest.delete(node);
    } else if (ownTerm < before) {
      highest.set(node, before);
      falls.set(node, {
        at,
        others: [since],
        claim: `the term of ${node} falls from ${before} to ${ownTerm}`,
        doubt: "no later line confirms it",
        details: () => ({
          fact: `The term of ${node} falls from ${before} to ${ownTerm}, but a term never goes back.`,
          explanation:
            "Is it saved before the node stops? If it is, this line may be printed without the lock, with an old value.",
          because: [relatedLogLocation(since, `${node} is in term ${before}.`)],
        }),
      });
    }
  });
  yield* reporter.weigh(kind, cluster, [...falls.values()], cluster.statements.length);
}
