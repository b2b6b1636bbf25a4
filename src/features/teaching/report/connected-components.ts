import type { NodeId } from "../../../raft/index.ts";
import { linkName, type ClusterView } from "../../../trace/index.ts";

/**
 * Divides the nodes into the parts of the network. The nodes of one part reach each other, directly or
 * through other nodes.
 */
export function connectedComponents({
  nodes,
  cutLinks,
}: ClusterView): readonly (readonly NodeId[])[] {
  const left = new Set(nodes.keys());
  const components: NodeId[][] = [];
  for (const first of nodes.keys()) {
    if (!left.delete(first)) continue;
    const component = [first];
    for (const from of component) {
      for (const to of left) {
        if (cutLinks.has(linkName(from, to)) && cutLinks.has(linkName(to, from))) continue;
        left.delete(to);
        component.push(to);
      }
    }
    components.push(component);
  }
  return components;
}
