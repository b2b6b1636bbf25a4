import type { Term } from "../../../raft/index.ts";
import type { ProblemKind } from "../../file-text/index.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import type { NodeStatement } from "../runs/node-statement.ts";
import { visitLinesInSteps } from "../runs/node-term-tracker.ts";
import { relatedLogLocation } from "./locations.ts";
import type { LogViolationReporter, SuspectedViolation } from "./violation-reporter.ts";

const kind: ProblemKind = { rule: "terms-never-go-back", severity: "warning", certainty: "likely" };
/** A correct node may stop before it has saved its new term, so this rule costs no points. */
const ofRestart: ProblemKind = { ...kind, rule: "term-never-falls" };

/**
 * §5.1: a node's term never falls, not even by a restart. Only lines that begin with the node's own term
 * are checked: a term within a sentence may be that of a message. A known program also prints its saved term at a start.
 */
export function* checkTerms(
  cluster: LoggedCluster,
  reporter: LogViolationReporter,
): Generator<void, void> {
  const falls = new Map<string, SuspectedViolation>();
  const restarts = new Map<string, SuspectedViolation>();
  /** The fall of each node that is still in the lower term. */
  const ongoing = new Map<string, SuspectedViolation>();
  yield* visitLinesInSteps(cluster, (at, term, { since, term: highestTerm }) => {
    const { node, ownTerm, said, isGuess } = at;
    // A start without any data has a rule of its own.
    const restartsLower = said.kind === "starts" && !isGuess && term > 0 && term < highestTerm;
    if (restartsLower && ownTerm === null && since !== null && !restarts.has(node))
      restarts.set(node, fallAtRestart(at, since, term, highestTerm));
    const before = since?.ownTerm;
    if (ownTerm === null || since === null || before == null) return;
    const fall = ongoing.get(node);
    if (ownTerm >= before) {
      // The node has read its saved term, and has done nothing until then.
      if (fall?.at.ownTerm === 0 && ownTerm === before && falls.get(node) === fall)
        falls.delete(node);
      ongoing.delete(node);
    } else if (fall === undefined) {
      const begun = fallInLine(at, since, ownTerm, before);
      ongoing.set(node, begun);
      if (!falls.has(node)) falls.set(node, begun);
    } else if (actsInTerm.has(said.kind) && falls.get(node)?.doubt !== null)
      falls.set(node, { ...fall, doubt: null });
  });
  yield* reporter.weigh(kind, cluster, [...falls.values()], cluster.statements.length);
  yield* reporter.weigh(ofRestart, cluster, [...restarts.values()], cluster.statements.length);
}

/** A node may print term 0 until it has read its saved term. Only these lines show that it has really lost it. */
const actsInTerm: ReadonlySet<NodeStatement["said"]["kind"]> = new Set([
  "stands",
  "votes",
  "counts",
  "leads",
  "actsAsLeader",
]);

function fallInLine(
  at: NodeStatement,
  since: NodeStatement,
  term: Term,
  before: Term,
): SuspectedViolation {
  const { node } = at;
  return {
    at,
    others: [since],
    claim: `the term of ${node} falls from ${before} to ${term}`,
    doubt: "no later line confirms it",
    details: () => ({
      fact: `The term of ${node} falls from ${before} to ${term}, but a term never goes back.`,
      explanation:
        "Is it saved before the node stops? If it is, this line may be printed without the lock, with an old value.",
      because: [relatedLogLocation(since, `${node} is in term ${before}.`)],
    }),
  };
}

function fallAtRestart(
  at: NodeStatement,
  since: NodeStatement,
  term: Term,
  before: Term,
): SuspectedViolation {
  const { node } = at;
  return {
    at,
    others: [since],
    claim: `${node} restarts in term ${term}, although it was in term ${before}`,
    doubt: null,
    details: () => ({
      fact: `${node} restarts in term ${term}, although it was in term ${before} before.`,
      explanation:
        "Unless it stopped before it had saved that term, its files were lost or restored from an old copy. It may now vote twice in one term.",
      because: [relatedLogLocation(since, `${node} is in term ${before}.`)],
    }),
  };
}
