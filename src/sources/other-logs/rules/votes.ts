import type { Term } from "../../../raft/index.ts";
import { TermVotes } from "../../../rules/checks/index.ts";
import type { ProblemKind } from "../../file-text/index.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import {
  isStatementOf,
  termOf,
  type NodeStatement,
  type NodeStatementOf,
} from "../runs/node-statement.ts";
import { visitLinesInSteps } from "../runs/node-term-tracker.ts";
import { CandidacyTracker } from "./candidacies.ts";
import { lineReference, relatedLogLocation } from "./locations.ts";
import type { LogViolationReporter, SuspectedViolation } from "./violation-reporter.ts";

const kind: ProblemKind = { rule: "one-vote-per-term", severity: "error" };

const ownVoteDoubt = "a candidate may print its term before it increments it";

type Vote = NodeStatementOf<"votes">;

/** §5.2: a node votes for at most one candidate in a term. Votes without a term prove nothing. */
export function* checkVotes(
  cluster: LoggedCluster,
  reporter: LogViolationReporter,
): Generator<void, void> {
  const votes = new TermVotes<Vote>();
  const candidacies = new CandidacyTracker(cluster.statements);
  const twice: (readonly [first: Vote, second: Vote, term: Term])[] = [];
  let count = 0;
  yield* visitLinesInSteps(cluster, (vote, term) => {
    candidacies.take(vote, term);
    if (!isStatementOf(vote, "votes") || termOf(vote) === null) return;
    count++;
    const before = votes.otherVoteOf(vote.node, term, vote.said.candidate, vote);
    if (before !== undefined) twice.push([before, vote, term]);
  });
  const violations = twice.map(([before, vote, term]): SuspectedViolation => {
    const claim = `${vote.node} votes for ${vote.said.candidate} in term ${term}, after it voted for ${before.said.candidate}`;
    return {
      at: vote,
      others: [before],
      claim,
      doubt:
        doubtAbout(vote, term, candidacies) ??
        (vote.said.candidate === vote.node ? ownVoteDoubt : null) ??
        doubtAbout(before, term, candidacies) ??
        candidacies.doubtAboutRun(before, vote),
      details: () => ({
        fact: `${claim} (${lineReference(before, vote)}).`,
        explanation: "A node votes once in a term, or two candidates could both get a majority.",
        because: [relatedLogLocation(before, "Its first vote in this term.")],
      }),
    };
  });
  yield* reporter.weigh(kind, cluster, violations, count);
}

/** Why no other line confirms a guessed vote; null if the candidate's election or its count does. */
function doubtAbout(vote: Vote, term: Term, candidacies: CandidacyTracker): string | null {
  const { node, said, isGuess } = vote;
  const { candidate } = said;
  if (!isGuess || candidacies.hasCounted(candidate, node, term)) return null;
  if (candidacies.startOf(candidate, term) === undefined) {
    return `no recognised line shows that ${candidate} is a candidate in term ${term}`;
  }
  // Many programs print the voter's term before they update it.
  const next = candidacies.startOf(candidate, term + 1);
  if (next !== undefined && !isBefore(vote, next)) {
    return `${candidate} may have asked for term ${term + 1} by then`;
  }
  const own = candidacies.startOf(node, term);
  if (own === undefined || candidate === node) return null;
  // A candidate prints its requests in nearly the same words.
  return `${node} is a candidate itself, and no recognised line shows that ${candidate} counts this vote`;
}

function isBefore(one: NodeStatement, other: NodeStatement): boolean {
  if (one.log === other.log) return one.line < other.line;
  return one.time !== null && other.time !== null && one.time < other.time;
}
