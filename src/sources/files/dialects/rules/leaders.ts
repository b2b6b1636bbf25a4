import type { Term } from "../../../../raft/index.ts";
import { TermLeaders } from "../../../../rules/checks/index.ts";
import type { Findings, ProblemKind } from "../../findings.ts";
import type { LoggedCluster } from "../clusters.ts";
import { isStatementOf, type NodeStatement, type NodeStatementOf } from "../node-statement.ts";
import { followInSteps, type KnownNode } from "../nodes.ts";
import { lineText, placeOf, related } from "./places.ts";

const twoLeaders: ProblemKind = { rule: "election-safety", severity: "error" };
const oldVotes: ProblemKind = { rule: "votes-of-old-term", severity: "error" };

interface Leader {
  readonly statement: NodeStatement;
  readonly before: KnownNode;
}

/** §5.2: a term has at most one leader, and this leader was a candidate in the same term. */
export function* judgeLeaders(cluster: LoggedCluster, found: Findings): Generator<void, void> {
  const leaders = new TermLeaders<Leader>();
  const terms = new Map<Term, readonly [first: Leader, second?: Leader]>();
  const votes = new Map<Term, NodeStatementOf<"votes">[]>();
  yield* followInSteps(cluster, (statement, term, before) => {
    if (isStatementOf(statement, "votes")) {
      const others = votes.get(term);
      if (others === undefined) votes.set(term, [statement]);
      else others.push(statement);
    }
    // A node's term never falls. If a line has an older term, the term is a fixed text and proves nothing.
    if (statement.said.kind !== "leads" || term === 0 || term < before.term) return;
    const leader = { statement, before };
    const first = leaders.rivalOf(statement.node, term, leader);
    if (!terms.has(term)) terms.set(term, [leader]);
    else if (first !== undefined && terms.get(term)?.length === 1) terms.set(term, [first, leader]);
  });
  for (const [term, [first, second]] of terms) {
    if (second !== undefined) tellTwo(term, [first, second], votes.get(term) ?? [], found);
    else if (countedOldVotes(first, term) && first.before.since?.said.kind === "votes") {
      found.add(first.statement.log.file, oldVotes, () => ({
        range: placeOf(first.statement).range,
        text: `${first.statement.node} leads in term ${term}, but ${oldVotesText(first, term)}`,
        because: proofOf(first),
      }));
    }
  }
}

function tellTwo(
  term: Term,
  [first, second]: readonly [Leader, Leader],
  votes: readonly NodeStatementOf<"votes">[],
  found: Findings,
): void {
  const culprit = [first, second].find((leader) => countedOldVotes(leader, term));
  const at = culprit ?? second;
  const other = at === first ? second : first;
  const twice = culprit === undefined ? votedForBoth(votes, first, second) : undefined;
  found.add(at.statement.log.file, twoLeaders, () => ({
    range: placeOf(at.statement).range,
    text: `${at.statement.node} and ${other.statement.node} both lead in term ${term}. ${
      culprit === undefined
        ? twiceText(twice, at.statement)
        : `${culprit.statement.node} ${oldVotesText(culprit, term)}`
    }`,
    because: [
      related(other.statement, `${other.statement.node} leads in term ${term}, too.`),
      ...(culprit === undefined ? [] : proofOf(culprit)),
      ...(twice ?? []).map((vote) =>
        related(vote, `${vote.node} votes for ${vote.said.candidate}.`),
      ),
    ],
  }));
}

/**
 * True if the leader was last a candidate in an earlier term, and came to this one in another way. Then it
 * won with the votes of that earlier term.
 */
function countedOldVotes({ before }: Leader, term: Term): boolean {
  return before.stood !== null && before.stood.term < term && before.term === term;
}

function oldVotesText({ statement, before: { stood, since } }: Leader, term: Term): string {
  if (stood === null) return "";
  const came =
    since?.said.kind === "votes"
      ? `, and came to term ${term} when it voted for ${since.said.candidate} (${lineText(since, statement)})`
      : "";
  return (
    `was never a candidate in term ${term}: it was a candidate in term ${stood.term} (${lineText(stood.at, statement)})${came}. ` +
    `So it counted votes of term ${stood.term} as votes of term ${term}, but a vote counts only in the term for which a node asked.`
  );
}

function proofOf({ statement: { node }, before: { stood, since } }: Leader) {
  return [
    ...(stood === null ? [] : [related(stood.at, `${node} is a candidate in term ${stood.term}.`)]),
    ...(since?.said.kind === "votes"
      ? [related(since, `${node} votes for ${since.said.candidate}, in the newer term.`)]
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
  return `${first.node} voted for both (${lineText(first, at)} and ${lineText(second, at)}), but a node votes once in a term. Its votedFor must stay until its term grows.`;
}
