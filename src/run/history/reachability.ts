import { isQuorum, newestConfiguration, type NodeId } from "../../raft/index.ts";
import {
  findLinkFault,
  linkName,
  type ClusterView,
  type DirectedLink,
  type Moment,
  type NodeView,
} from "../../trace/index.ts";

// Which nodes can reach each other at a moment. Users can cut a link or make it lose all messages.

/** Whether messages from one node can arrive at another. */
export function canDeliver(view: ClusterView, from: NodeId, to: NodeId): boolean {
  if (view.cutLinks.size === 0 && view.disturbances.length === 0) return true;
  return !view.cutLinks.has(linkName(from, to)) && (findLinkFault(view, from, to)?.loss ?? 0) < 1;
}

/** The links between these nodes over which nothing arrives, in the order of the nodes. */
export function deadLinksAmong(
  nodes: readonly NodeId[],
  view: ClusterView,
): readonly DirectedLink[] {
  if (view.cutLinks.size === 0 && view.disturbances.every(({ loss }) => loss < 1)) return [];
  return nodes.flatMap((from) =>
    nodes.filter((to) => to !== from && !canDeliver(view, from, to)).map((to) => ({ from, to })),
  );
}

/** Whether the network carries messages between two nodes in both directions. */
export function areLinked(view: ClusterView, one: NodeId, other: NodeId): boolean {
  return one === other || (canDeliver(view, one, other) && canDeliver(view, other, one));
}

export function isUp({ view }: Pick<Moment, "view">, node: NodeId): boolean {
  return view.nodes.get(node)?.life.kind === "running";
}

/** True if `other` is up and can answer a request of `node`. */
export function canRoundTrip({ view }: Pick<Moment, "view">, node: NodeId, other: NodeId): boolean {
  return isUp({ view }, other) && areLinked(view, node, other);
}

/** True if the node is up, and a quorum of this configuration can answer it. */
export function canRoundTripToQuorum(
  view: ClusterView,
  { id, configuration }: Pick<NodeView, "id" | "configuration">,
): boolean {
  return (
    isUp({ view }, id) && isQuorum(configuration, (other) => canRoundTrip({ view }, id, other))
  );
}

/** True if this node knows which nodes vote. The log of another program may not name them. */
export function hasVoters({ configuration }: Pick<NodeView, "configuration">): boolean {
  return configuration.voters.length > 0;
}

/** True if the node is up and a quorum of its own configuration can answer it. */
export function reachesQuorum(moment: Moment, node: NodeId): boolean {
  const nodeView = moment.view.nodes.get(node);
  if (nodeView === undefined) return false;
  const state = moment.states.get(node);
  const configuration = state === undefined ? nodeView.configuration : newestConfiguration(state);
  return canRoundTripToQuorum(moment.view, { id: node, configuration });
}
