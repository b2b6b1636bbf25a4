import { lastIndex, slice, type Log, type NodeId, type Term } from "../../raft/index.ts";
import type { ScenarioCluster } from "./scenario-cluster.ts";

/** At most this many entries of a log are shown. */
const maxItems = 12;

export function sameTerms(log: Log, terms: readonly Term[]): boolean {
  if (lastIndex(log) !== terms.length) return false;
  return slice(log, 1).every(({ term }, at) => term === terms[at]);
}

/** `n1 is follower of term 2, log 1 1 2, committed 2; n3 is down` */
export function formatNodeStates(cluster: ScenarioCluster, nodes: readonly NodeId[]): string {
  if (nodes.length === 0) return "no node was chosen";
  return nodes.map((id) => formatNodeState(cluster, id)).join("; ");
}

/** The last items of a list, and how many come before them. */
export function formatLogTail(items: readonly (string | number)[]): string {
  if (items.length === 0) return "nothing";
  const before = items.length > maxItems ? `${items.length - maxItems} more, then ` : "";
  return `${before}${items.slice(-maxItems).join(" ")}`;
}

function formatNodeState(cluster: ScenarioCluster, id: NodeId): string {
  const state = cluster.stateOf(id);
  if (state === undefined) return `${id} is down`;
  const { role, currentTerm, log, commitIndex } = state;
  const terms = slice(log, 1).map(({ term }) => term);
  return `${id} is ${role.kind} of term ${currentTerm}, log ${formatLogTail(terms)}, committed ${commitIndex}`;
}
