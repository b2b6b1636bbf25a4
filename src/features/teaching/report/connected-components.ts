import type { NodeId } from "../../../raft/index.ts";
import { cutLinksAmong, partitionSides, type ClusterView } from "../../../trace/index.ts";

/**
 * Divides the nodes into the parts of the network. The nodes of one part reach each other, directly or
 * through other nodes.
 */
export function connectedComponents(view: ClusterView): readonly (readonly NodeId[])[] {
  const ids = [...view.nodes.keys()];
  const sides = partitionSides(ids, cutLinksAmong([...view.nodes.values()], view));
  return sides.length > 0 || ids.length === 0 ? sides : [ids];
}
