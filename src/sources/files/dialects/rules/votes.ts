import { TermVotes } from "../../../../rules/checks/index.ts";
import type { Findings, ProblemKind } from "../../findings.ts";
import type { LoggedCluster } from "../clusters.ts";
import { isStatementOf, termOf, type NodeStatementOf } from "../node-statement.ts";
import { followInSteps } from "../nodes.ts";
import { lineText, placeOf, related } from "./places.ts";

const kind: ProblemKind = { rule: "one-vote-per-term", severity: "error" };

/** §5.2: a node votes for at most one candidate in a term. Votes without a term prove nothing. */
export function* judgeVotes(cluster: LoggedCluster, found: Findings): Generator<void, void> {
  const votes = new TermVotes<NodeStatementOf<"votes">>();
  yield* followInSteps(cluster, (vote, term) => {
    if (!isStatementOf(vote, "votes") || termOf(vote) === null) return;
    const { node, said } = vote;
    const before = votes.otherVoteOf(node, term, said.candidate, vote);
    if (before === undefined) return;
    found.add(vote.log.file, kind, () => ({
      range: placeOf(vote).range,
      text: `${node} votes for ${said.candidate} in term ${term}, after it voted for ${before.said.candidate} (${lineText(before, vote)}). A node votes once in a term, or two candidates could both get a majority.`,
      because: [related(before, "Its first vote in this term.")],
    }));
  });
}
