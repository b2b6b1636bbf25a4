import type { Member } from "../../cluster/index.ts";
import type { NodeId } from "../../raft/index.ts";
import { leaderIn, type NodeView } from "../../trace/index.ts";
import type { Host } from "../host/host.ts";
import type { PickItem } from "../host/prompts.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";
import { nodeSummary } from "./node-summary.ts";

/**
 * Finds the id of a node from its id, name or address. Returns an unknown text as it is, and the cluster
 * refuses it.
 */
export function resolveNodeId(nodeRef: string, { cluster }: RunningCluster): NodeId {
  return cluster.members.find((member) => matchesMember(nodeRef, member))?.id ?? nodeRef;
}

/** Whether this is the id, the name or the address of the node. */
export function matchesMember(nodeRef: string, { id, name, address }: Member): boolean {
  return [id, name, address].includes(nodeRef);
}

export function isRunningNode(node: NodeView): boolean {
  return node.life.kind === "running";
}

export function isCrashedNode(node: NodeView): boolean {
  return node.life.kind !== "running";
}

export function acceptAnyNode(): boolean {
  return true;
}

export interface PickNodeOptions {
  readonly title: string;
  readonly running: RunningCluster;
  readonly among: (node: NodeView) => boolean;
}

/** Asks the user which node is meant. If there is only one, it is chosen without a question. */
export async function pickNode(
  { title, running, among }: PickNodeOptions,
  host: Host,
): Promise<NodeId | undefined> {
  const { watch } = running;
  const items = nodePickItems(running, among);
  const [only, ...others] = items;
  if (others.length === 0) return only?.node;
  const leader = leaderIn(watch.view)?.id;
  const placeholder = "Which node?";
  const active = items.find(({ node }) => node === leader);
  return (await host.pickOne({ title, placeholder, items, active }))?.node;
}

/** Asks the user which nodes are meant. They may choose none. */
export async function pickNodes(
  {
    title,
    placeholder,
    running,
  }: Pick<PickNodeOptions, "title" | "running"> & { readonly placeholder: string },
  host: Host,
): Promise<readonly NodeId[] | undefined> {
  const chosen = await host.pickSome({
    title,
    placeholder,
    items: nodePickItems(running, acceptAnyNode),
    takesHighlighted: true,
  });
  return chosen?.map(({ node }) => node);
}

export function nodePickItems(
  { cluster, watch }: RunningCluster,
  among: PickNodeOptions["among"],
): readonly NodeItem[] {
  return cluster.members.flatMap((member): readonly NodeItem[] => {
    const node = watch.view.nodes.get(member.id);
    if (node === undefined || !among(node)) return [];
    const { word, facts, icon, colour } = nodeSummary(node, watch.view);
    const description = [word, ...facts].join(" · ");
    return [{ label: member.name, description, icon: { name: icon, colour }, node: member.id }];
  });
}

interface NodeItem extends PickItem {
  readonly node: NodeId;
}
