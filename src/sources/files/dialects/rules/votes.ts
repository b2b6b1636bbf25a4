import type { Findings, Rule } from "../../findings.ts";
import type { LoggedCluster } from "../clusters.ts";
import { isStatementOf, termOf, type NodeStatementOf } from "../node-statement.ts";
import { followInSteps } from "../nodes.ts";
import { lineText, placeOf, related } from "./places.ts";

const rule: Rule = { code: "one-vote-per-term", severity: "error", section: "5.2" };

/** §5.2: a node votes for at most one candidate in a term. Votes without a term prove nothing. */
export function* judgeVotes(cluster: LoggedCluster, found: Findings): Generator<void, void> {
  const first = new Map<string, NodeStatementOf<"votes">>();
  yield* followInSteps(cluster, (vote, term) => {
    if (!isStatementOf(vote, "votes") || termOf(vote) === null) return;
    const { node, said } = vote;
    const key = `${term} ${node}`;
    const before = first.get(key);
    first.set(key, before ?? vote);
    if (before === undefined || before.said.candidate === said.candidate) return;
    found.add(vote.log.file, rule, () => ({
      range: placeOf(vote).range,
      message: `${node} votes for ${said.candidate} in term ${term}, after it voted for ${before.said.candidate} (${lineText(before, vote)}). A node votes once in a term, or two candidates could both get a majority.`,
      related: [related(before, "Its first vote in this term.")],
    }));
  });
}
