import type { NodeId } from "../raft/index.ts";
import type { ClusterHappening, Disturbance } from "./event.ts";

/** What users have done to the links between the nodes. A link goes one way. */
export interface NetworkLinks {
  /** The links over which nothing arrives, by their `linkName`. */
  readonly cutLinks: ReadonlySet<string>;
  /** If several link faults include the same link, the last one counts. */
  readonly disturbances: readonly Disturbance[];
}

export const healthyLinks: NetworkLinks = { cutLinks: new Set(), disturbances: [] };

export function linkName(from: NodeId, to: NodeId): string {
  return `${from} → ${to}`;
}

/** One direction of a link. */
export interface DirectedLink {
  readonly from: NodeId;
  readonly to: NodeId;
}

/**
 * The groups of nodes that reach each other, directly or through others, without these links. Empty if there is only
 * one. Each is in the order of the nodes.
 */
export function partitionSides(
  nodes: readonly NodeId[],
  without: readonly DirectedLink[],
): readonly (readonly NodeId[])[] {
  if (without.length === 0) return [];
  const dead = new Set(without.map(({ from, to }) => linkName(from, to)));
  const left = new Set(nodes);
  const sides: (readonly NodeId[])[] = [];
  for (const first of nodes) {
    if (!left.delete(first)) continue;
    const side = new Set([first]);
    // The set grows during the loop, until no new node is reached.
    for (const here of side) {
      for (const there of left) {
        if (dead.has(linkName(here, there)) && dead.has(linkName(there, here))) continue;
        left.delete(there);
        side.add(there);
      }
    }
    sides.push(nodes.filter((node) => side.has(node)));
  }
  return sides.length < 2 ? [] : sides;
}

/** The cut links between these nodes, in the order of the nodes. */
export function cutLinksAmong(
  nodes: readonly { readonly id: NodeId }[],
  { cutLinks }: Pick<NetworkLinks, "cutLinks">,
): readonly DirectedLink[] {
  if (cutLinks.size === 0) return [];
  const ids = nodes.map(({ id }) => id);
  return ids.flatMap((from) =>
    ids.filter((to) => to !== from && cutLinks.has(linkName(from, to))).map((to) => ({ from, to })),
  );
}

/** What makes the messages of this link late or lost; undefined if nothing does. */
export function findLinkFault(
  { disturbances }: Pick<NetworkLinks, "disturbances">,
  from: NodeId,
  to: NodeId,
): Disturbance | undefined {
  return disturbances.findLast((each) => overlaps(each, { from, to }));
}

/** The links after this event. If it changes no link, the result is the same object. */
export function linksAfter(links: NetworkLinks, happening: ClusterHappening): NetworkLinks {
  const { cutLinks, disturbances } = links;
  switch (happening.kind) {
    case "linkCut": {
      const { from, to } = happening;
      return { disturbances, cutLinks: new Set(cutLinks).add(linkName(from, to)) };
    }
    case "linkHealed": {
      const left = new Set(cutLinks);
      left.delete(linkName(happening.from, happening.to));
      return { disturbances, cutLinks: left };
    }
    case "partitioned":
      return { disturbances, cutLinks: linksBetween(happening.groups) };
    case "allHealed":
      return healthyLinks;
    case "disturbed": {
      const { from, to, delay, loss } = happening;
      return { cutLinks, disturbances: withLinkFault(disturbances, { from, to, delay, loss }) };
    }
    default:
      return links;
  }
}

function linksBetween(groups: readonly (readonly NodeId[])[]): ReadonlySet<string> {
  const links = new Set<string>();
  for (const group of groups) {
    for (const other of groups) {
      if (other === group) continue;
      for (const from of group) for (const to of other) links.add(linkName(from, to));
    }
  }
  return links;
}

/**
 * Adds a link fault to the list. One without delay and loss is kept only if it makes an exception to an
 * earlier one.
 */
function withLinkFault(
  disturbances: readonly Disturbance[],
  linkFault: Disturbance,
): readonly Disturbance[] {
  const left = disturbances.filter((each) => !covers(linkFault, each));
  const isNoOp = linkFault.delay.max === 0 && linkFault.loss === 0;
  const isNeeded = !isNoOp || left.some((each) => overlaps(each, linkFault));
  return isNeeded ? [...left, linkFault] : left;
}

type LinkEnds = Pick<Disturbance, "from" | "to">;

/** True if this link fault includes every link of the other one. */
function covers({ from, to }: LinkEnds, other: LinkEnds): boolean {
  return (from === null || from === other.from) && (to === null || to === other.to);
}

/** Whether the two have a link in common. */
function overlaps(one: LinkEnds, other: LinkEnds): boolean {
  const isFrom = one.from === null || other.from === null || one.from === other.from;
  return isFrom && (one.to === null || other.to === null || one.to === other.to);
}

/** Whether some nodes cannot reach the others. A link that works in one direction still joins two nodes. */
export function isPartitioned(nodes: ReadonlySet<NodeId>, { cutLinks }: NetworkLinks): boolean {
  const reached = new Set([...nodes].slice(0, 1));
  for (const one of reached) {
    for (const other of nodes) {
      const isCut = cutLinks.has(linkName(one, other)) && cutLinks.has(linkName(other, one));
      if (!isCut) reached.add(other);
    }
  }
  return reached.size < nodes.size;
}
