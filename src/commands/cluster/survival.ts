import type { NodeId } from "../../raft/index.ts";
import type { ClusterView, NodeView } from "../../trace/index.ts";

/**
 * True if the cluster survives the crash of any one node after this node is removed. For this, a majority
 * of the remaining voters must still be up (§5.1, §6).
 *
 * Also true if there is no leader, because then the node cannot be removed, and if the node has no vote,
 * because then its removal changes no majority.
 */
export function survivesCrashWithout(
  node: NodeId,
  { nodes }: ClusterView,
  leader: NodeView | undefined,
): boolean {
  const voters = leader?.configuration.voters ?? [];
  if (!voters.includes(node)) return true;
  const left = voters.filter((voter) => voter !== node);
  const up = left.filter((voter) => nodes.get(voter)?.life.kind === "running");
  return (up.length - 1) * 2 > left.length;
}
