import type { Findings, ProblemKind } from "../../findings.ts";
import type { LoggedCluster } from "../clusters.ts";
import { followInSteps } from "../nodes.ts";
import { placeOf, related } from "./places.ts";

const kind: ProblemKind = { rule: "terms-never-go-back", severity: "warning", certainty: "likely" };

/**
 * §5.1: a node's term never falls, not even by a restart. Only lines that begin with the node's own term
 * are judged: a term within a sentence may be that of a message.
 */
export function* judgeTerms(cluster: LoggedCluster, found: Findings): Generator<void, void> {
  const told = new Set<string>();
  yield* followInSteps(cluster, (each, _term, { since }) => {
    const { node, ownTerm, log } = each;
    const before = since?.ownTerm;
    if (ownTerm === null || before == null || ownTerm >= before || told.has(node)) return;
    told.add(node);
    found.add(log.file, kind, () => ({
      range: placeOf(each).range,
      text: `The term of ${node} falls from ${before} to ${ownTerm}, but a term never goes back. Is it saved before the node stops? If it is, this line may be printed without the lock, with an old value.`,
      because: since === null ? [] : [related(since, `${node} is in term ${before}.`)],
    }));
  });
}
