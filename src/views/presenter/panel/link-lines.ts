import type { NodeId } from "../../../raft/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import { eventText, type FormatContext } from "../../wording/sentences/index.ts";

/** Whether all of these events cut or heal links. */
export function areLinkEvents(group: readonly TraceEvent[]): group is readonly LinkEvent[] {
  return group.every(({ kind }) => kind === "linkCut" || kind === "linkHealed");
}

type LinkEvent = Extract<TraceEvent, { readonly kind: "linkCut" | "linkHealed" }>;

/** The tester cuts off a node link by link. Links that it cuts within this time belong together. */
const mergeWindowMillis = 5;

/** Whether the tester cut, or healed, two links in one go. The earlier event comes first. */
export function isSameNetworkChange(one: TraceEvent, other: TraceEvent): boolean {
  return (
    one.kind === other.kind && areLinkEvents([one]) && other.time - one.time < mergeWindowMillis
  );
}

/**
 * Names the nodes whose links were cut or healed, and no more nodes than necessary: if one node is cut
 * off from all others, only that node.
 */
export function formatLinkChanges(links: readonly LinkEvent[], format: FormatContext): string {
  const [first] = links;
  if (links.length === 1 && first !== undefined) return eventText(first, format);
  const nodes: NodeId[] = [];
  let others = links;
  while (others.length > 0) {
    const counts = new Map<NodeId, number>();
    for (const node of others.flatMap(({ from, to }) => [from, to])) {
      counts.set(node, (counts.get(node) ?? 0) + 1);
    }
    const [[mostCommon] = [""]] = [...counts].toSorted(([, one], [, other]) => other - one);
    nodes.push(mostCommon);
    others = others.filter(({ from, to }) => from !== mostCommon && to !== mostCommon);
  }
  const names = nodes.toSorted().map(format.nameOf).join(", ");
  return first?.kind === "linkCut"
    ? `The links to and from ${names} are cut`
    : `The links to and from ${names} are healed`;
}
