import { isQuorum, lastTerm } from "../../raft/index.ts";
import { leaderIn, type ClusterView, type NodeView } from "../../trace/index.ts";

/**
 * Whether a node still acts as the leader, though another one has won a newer term, or too many voters are in one. An
 * entry of a newer term shows such a win, also after the winner has crashed. `configuration` has the voters that the node counts.
 */
export function isStaleLeaderIn(
  view: ClusterView,
  node: NodeView,
  configuration = node.configuration,
): boolean {
  if (node.life.kind !== "running" || node.role !== "leader") return false;
  // No line of a played log has given the node's term.
  if (node.logged !== undefined && node.currentTerm === 0) return false;
  const nodes = [...view.nodes.values()];
  if (nodes.some(({ log }) => lastTerm(log) > node.currentTerm)) return true;
  const later = nodes.filter(
    ({ life, currentTerm }) => life.kind === "running" && currentTerm > node.currentTerm,
  );
  if (later.length === 0) return false;
  const isReplaced = later.some(({ role }) => role === "leader");
  return isReplaced || !isQuorum(configuration, (voter) => later.every(({ id }) => id !== voter));
}

/** The leader, unless it is stale. */
export function currentLeaderIn(view: ClusterView): NodeView | undefined {
  const leader = leaderIn(view);
  return leader === undefined || isStaleLeaderIn(view, leader) ? undefined : leader;
}
