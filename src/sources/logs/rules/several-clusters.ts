import type { Term } from "../../../raft/index.ts";
import { type Findings, type ProblemKind, shownText } from "../../text/index.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import { isStatementOf, type NodeStatementOf } from "../runs/node-statement.ts";
import { follow } from "../runs/nodes.ts";
import { placeOfLine, related } from "./places.ts";

const kind: ProblemKind = { rule: "several-clusters", severity: "information" };

/**
 * Logs of clusters without a common node are judged apart, so two leaders in one term are right. But if the
 * user meant to start one cluster, this is the only sign that it became two. So it is told once.
 */
export function tellOfSeveralClusters(clusters: readonly LoggedCluster[], found: Findings): void {
  const leaders = new Map<string, { leader: NodeStatementOf<"leads">; cluster: LoggedCluster }>();
  for (const cluster of clusters.filter(({ isApart }) => isApart)) {
    for (const [term, leader] of leadersOf(cluster)) {
      const key = `${term} ${portOf(leader.node)}`;
      const other = leaders.get(key);
      if (other === undefined) leaders.set(key, { leader, cluster });
      if (other === undefined || other.cluster.group === cluster.group) continue;
      found.add(leader.log.file, kind, () => ({
        range: placeOfLine(leader).range,
        text: `These logs are of clusters that have no node in common, so they were checked separately: ${shownText(other.cluster.group, 100)}; ${shownText(cluster.group, 100)}. If they should be one cluster, it was started twice: each new node must join the first one.`,
        because: [related(other.leader, `${other.leader.node} leads in term ${term}, too.`)],
      }));
      return;
    }
  }
}

function leadersOf(cluster: LoggedCluster): ReadonlyMap<Term, NodeStatementOf<"leads">> {
  const leaders = new Map<Term, NodeStatementOf<"leads">>();
  follow(cluster, (statement, term) => {
    if (isStatementOf(statement, "leads") && !leaders.has(term)) leaders.set(term, statement);
  });
  return leaders;
}

/** Consul and Nomad run on the same hosts, but on other ports. Nobody takes them for one cluster. */
function portOf(node: string): string {
  return /:(\d{1,5})$/.exec(node)?.[1] ?? "";
}
