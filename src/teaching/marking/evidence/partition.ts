import type { NodeId } from "../../../raft/index.ts";
import type { OpenedRun } from "../../../sources/saved/index.ts";
import { linkName, linksAfter, wholeLinks, type Links } from "../../../trace/index.ts";
import { met, missed, partly, type RequirementEvidence } from "./found.ts";

type History = Extract<OpenedRun, { readonly kind: "run" }>["history"];

/** Whether the nodes were once split into sides without a link between them, and were then joined again. */
export function partitionIn(history: History): RequirementEvidence {
  const { start, count } = history;
  const { view } = history.moment(start.seq);
  const nodes = new Set(view.nodes.keys());
  let links: Links = view;
  let wasSplit = isSplit(nodes, links);
  for (const event of history.events(start.seq, count)) {
    if (event.node !== null) nodes.add(event.node);
    else if (event.kind === "nodeRemoved") nodes.delete(event.member);
    else if (event.kind === "testBegan") {
      // Each test has a new cluster, so its whole network heals nothing.
      nodes.clear();
      [links, wasSplit] = [wholeLinks, false];
    } else {
      const before = links;
      links = linksAfter(before, event);
      if (links.cutLinks === before.cutLinks) continue;
      if (isSplit(nodes, links)) wasSplit = true;
      else if (wasSplit) return met("The network was partitioned and then healed.");
    }
  }
  return wasSplit
    ? partly(1 / 2, "The network was partitioned, but not healed.")
    : missed("The network was not partitioned in this run.");
}

/** A link that works in one direction still joins two nodes. */
function isSplit(nodes: ReadonlySet<NodeId>, { cutLinks }: Links): boolean {
  const reached = new Set([...nodes].slice(0, 1));
  for (const one of reached) {
    for (const other of nodes) {
      const isCut = cutLinks.has(linkName(one, other)) && cutLinks.has(linkName(other, one));
      if (!isCut) reached.add(other);
    }
  }
  return reached.size < nodes.size;
}
