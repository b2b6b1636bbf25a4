import { addToGroup } from "../../../platform/index.ts";
import type { Term } from "../../../raft/index.ts";
import type { ProblemKind } from "../../file-text/index.ts";
import { findLeaderClaims } from "../leaders/claims.ts";
import type { LeaderClaim } from "../leaders/leader-claim.ts";
import { successionOf } from "../leaders/leaderships.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import {
  isStatementOf,
  termOf,
  type NodeStatement,
  type NodeStatementOf,
} from "../runs/node-statement.ts";
import { visitLinesInSteps, type NodeTermState } from "../runs/node-term-tracker.ts";
import { CandidacyTracker } from "./candidacies.ts";
import { lineReference, relatedLogLocation } from "./locations.ts";
import {
  closestFirst,
  type LogViolationReporter,
  type SuspectedViolation,
} from "./violation-reporter.ts";

const twoLeaders: ProblemKind = { rule: "election-safety", severity: "error" };
const oldVotes: ProblemKind = { rule: "votes-of-old-term", severity: "error" };

interface Leader {
  readonly statement: NodeStatement;
  readonly before: NodeTermState;
  readonly claim: LeaderClaim;
}

/** §5.2: a term has at most one leader, and this leader was a candidate in the same term. */
export function* checkLeaders(
  cluster: LoggedCluster,
  reporter: LogViolationReporter,
): Generator<void, void> {
  const claims = new Map<NodeStatement, LeaderClaim>();
  const isContested = new Map<Term | null, boolean>();
  for (const claim of yield* findLeaderClaims(cluster.statements)) {
    if (claim.basis === "namedByOthers") continue;
    claims.set(claim.first.at, claim);
    isContested.set(claim.term, isContested.has(claim.term));
  }
  const candidacies = new CandidacyTracker(cluster.statements);
  const terms = new Map<Term, Leader[]>();
  /** Most terms have one leader and nothing suspicious. They are only counted, to save memory. */
  let plainTerms = 0;
  const votes = new Map<Term, NodeStatementOf<"votes">[]>();
  yield* visitLinesInSteps(cluster, (statement, ownTerm, before) => {
    candidacies.take(statement, ownTerm);
    if (isStatementOf(statement, "votes")) addToGroup(votes, ownTerm, statement);
    const claim = claims.get(statement);
    const term = claim?.term ?? 0;
    if (claim === undefined || term === 0) return;
    // An older term may be a fixed text. But a node that has stood for it again has lost its own term.
    if (term < before.term && !(statement.isGuess && claim.wasElected)) return;
    const leader = { statement, before, claim };
    if (isContested.get(term) === false && !countedOldVotes(leader, term)) plainTerms++;
    else addToGroup(terms, term, leader);
  });
  const [doubles, stale]: [SuspectedViolation[], SuspectedViolation[]] = [[], []];
  for (const [term, leaders] of terms) {
    const pairs = successivePairs(leaders).map((pair) => ({
      ...violationByTwo(term, pair, votes.get(term) ?? []),
      doubt: doubtAboutTwo(cluster, term, pair, candidacies),
      isInGap: pair.some((leader) => hasTermFromGap(leader, cluster)),
    }));
    // A doubtful pair must not hide a confirmed one, however close it is.
    const [closest, ...otherCases] = pairs.toSorted(
      (one, other) =>
        Number(isDoubtful(one)) - Number(isDoubtful(other)) || closestFirst(one, other),
    );
    if (closest !== undefined) doubles.push({ ...closest, otherCases });
    else if (leaders[0] !== undefined)
      stale.push(...violationByOldVotes(leaders[0], term, candidacies));
  }
  yield* reporter.weigh(twoLeaders, cluster, doubles, terms.size + plainTerms);
  yield* reporter.weigh(oldVotes, cluster, stale, terms.size + plainTerms);
}

function isDoubtful({ doubt, isInGap }: SuspectedViolation): boolean {
  return doubt !== null || isInGap === true;
}

/** Each leader of a term with the one before it, if that is another node. */
function successivePairs(leaders: readonly Leader[]): readonly (readonly [Leader, Leader])[] {
  return leaders.flatMap((second, at) => {
    const first = leaders[at - 1];
    return first && first.claim.leader !== second.claim.leader ? [[first, second] as const] : [];
  });
}

/** A win without a term takes that of the node's last election. A gap beside it may hide a later one. */
function hasTermFromGap({ claim, statement }: Leader, cluster: LoggedCluster): boolean {
  if (claim.isTermPrinted) return false;
  if (statement.log.inputDoubts !== undefined) return true;
  const { leaderships, gaps } = successionOf(cluster);
  return gaps.some(({ before }) =>
    [leaderships[before - 1], leaderships[before]].some((row) => {
      return row?.line === statement.line && row.file === statement.log.file;
    }),
  );
}

/** Why other lines do not confirm that both nodes lead; null if their elections or the tester confirm it. */
function doubtAboutTwo(
  { test }: LoggedCluster,
  term: Term,
  leaders: readonly [Leader, Leader],
  candidacies: CandidacyTracker,
): string | null {
  const isComplaint = test?.complaints.some(({ complaint }) => {
    return complaint.about === "leaders" && complaint.term === term;
  });
  if (isComplaint === true) return null;
  for (const leader of leaders) {
    const { claim, statement } = leader;
    if (!statement.isGuess) continue;
    if (term < leader.before.term)
      return `${claim.leader} was in term ${leader.before.term} before`;
    if (claim.basis !== "win")
      return `no recognised line shows that ${claim.leader} wins this term`;
    // The term of a win is weak if it is taken from a line that may have been printed before the increment.
    if (!claim.isTermPrinted) return `the term of ${claim.leader} is taken from other lines`;
    const hasStood = candidacies.startOf(claim.leader, term) !== undefined;
    if (!claim.wasElected && !hasStood && !countedOldVotes(leader, term)) {
      return `no recognised line shows that ${claim.leader} is a candidate in term ${term}`;
    }
  }
  return candidacies.doubtAboutRun(leaders[0].statement, leaders[1].statement);
}

function violationByTwo(
  term: Term,
  [first, second]: readonly [Leader, Leader],
  votes: readonly NodeStatementOf<"votes">[],
): Omit<SuspectedViolation, "doubt"> {
  const culprit = [first, second].find((leader) => countedOldVotes(leader, term));
  const at = (culprit ?? second).statement;
  const other = (culprit === first ? second : first).statement;
  const claim = `${at.node} and ${other.node} both lead in term ${term}`;
  const details = () => {
    const twice = culprit === undefined ? votedForBoth(votes, first, second) : undefined;
    return {
      fact: `${claim}.`,
      explanation:
        culprit === undefined
          ? twiceText(twice, at)
          : `${at.node} ${oldVotesText(culprit, term)} ${oldVotesExplanation(culprit, term)}`,
      because: [
        relatedLogLocation(other, `${other.node} leads in term ${term}, too.`),
        ...(culprit === undefined ? [] : proofOf(culprit)),
        ...(twice ?? []).map((vote) =>
          relatedLogLocation(vote, `${vote.node} votes for ${vote.said.candidate}.`),
        ),
      ],
    };
  };
  return { at, others: [other], claim, details };
}

function violationByOldVotes(
  leader: Leader,
  term: Term,
  candidacies: CandidacyTracker,
): readonly SuspectedViolation[] {
  const { statement: at, before, claim } = leader;
  const { since, stood } = before;
  if (since?.said.kind !== "votes" || stood === null || !countedOldVotes(leader, term)) return [];
  const { candidate } = since.said;
  const isConfirmed = claim.basis === "win" && candidacies.startOf(candidate, term) !== undefined;
  return [
    {
      at,
      others: [stood.at, since],
      isInGap: at.log.inputDoubts !== undefined,
      claim: `${at.node} leads in term ${term} with the votes of term ${stood.term}`,
      doubt: isConfirmed ? null : `no line confirms its vote for ${candidate} in term ${term}`,
      details: () => ({
        fact: `${at.node} leads in term ${term}, but ${oldVotesText(leader, term)}`,
        explanation: oldVotesExplanation(leader, term),
        because: proofOf(leader),
      }),
    },
  ];
}

/**
 * True if the leader was last a candidate in an earlier term, and came to this one as a voter or a follower.
 * Then it won with the votes of that earlier term.
 */
function countedOldVotes({ before: { stood, since, term: own } }: Leader, term: Term): boolean {
  if (stood === null || since === null || stood.term >= term || own !== term) return false;
  // A node that starts an election without naming the term may be a candidate in this one.
  if (termOf(stood.at) === null) return false;
  const { said, node } = since;
  return said.kind === "follows" || (said.kind === "votes" && said.candidate !== node);
}

function oldVotesText({ statement, before: { stood, since } }: Leader, term: Term): string {
  if (stood === null) return "";
  const came =
    since?.said.kind === "votes"
      ? `, and came to term ${term} when it voted for ${since.said.candidate} (${lineReference(since, statement)})`
      : "";
  return `was never a candidate in term ${term}: it was a candidate in term ${stood.term} (${lineReference(stood.at, statement)})${came}.`;
}

function oldVotesExplanation({ before: { stood } }: Leader, term: Term): string {
  if (stood === null) return "";
  return `So it counted votes of term ${stood.term} as votes of term ${term}, but a vote counts only in the term for which a node asked.`;
}

function proofOf({ statement: { node }, before: { stood, since } }: Leader) {
  return [
    ...(stood === null
      ? []
      : [relatedLogLocation(stood.at, `${node} is a candidate in term ${stood.term}.`)]),
    ...(since?.said.kind === "votes"
      ? [relatedLogLocation(since, `${node} votes for ${since.said.candidate}, in the newer term.`)]
      : []),
  ];
}

function votedForBoth(
  votes: readonly NodeStatementOf<"votes">[],
  { statement: { node: one } }: Leader,
  { statement: { node: other } }: Leader,
): readonly [NodeStatementOf<"votes">, NodeStatementOf<"votes">] | undefined {
  for (const vote of votes) {
    if (vote.said.candidate !== one) continue;
    const second = votes.find(({ node, said }) => node === vote.node && said.candidate === other);
    if (second !== undefined) return [vote, second];
  }
  return undefined;
}

function twiceText(twice: readonly NodeStatement[] | undefined, at: NodeStatement): string {
  const [first, second] = twice ?? [];
  if (first === undefined || second === undefined) {
    return "Two majorities share a node, and a node votes once in a term. So a vote was given twice, or counted twice, or a node counted too few votes as a majority.";
  }
  return `${first.node} voted for both (${lineReference(first, at)} and ${lineReference(second, at)}), but a node votes once in a term. Its votedFor must stay until its term grows.`;
}
