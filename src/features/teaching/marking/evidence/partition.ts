import type { OpenedRun } from "../../../../sources/saved/index.ts";
import {
  healthyLinks,
  isPartitioned,
  linksAfter,
  type NetworkLinks,
} from "../../../../trace/index.ts";
import {
  requirementMet,
  requirementMissed,
  requirementPartlyMet,
  type RequirementEvidence,
} from "./requirement-evidence.ts";

type History = Extract<OpenedRun, { readonly kind: "run" }>["history"];

/**
 * Whether the nodes were once split into sides without a link between them, and were then joined again. A cluster
 * that is started again has all its links, so that heals it, too. `histories` are of one cluster, oldest first.
 */
export function checkPartitionHealed(histories: readonly History[]): RequirementEvidence {
  const found = histories.map(partitionOf);
  const first = found.findIndex((each) => each !== "none");
  if (first === -1) {
    const where = histories.length > 1 ? "these runs" : "this run";
    return requirementMissed(`The network was not partitioned in ${where}.`);
  }
  return found.slice(first).every((each) => each === "split") &&
    !histories.slice(first + 1).some(isFromStart)
    ? requirementPartlyMet(1 / 2, "The network was partitioned, but not healed.")
    : requirementMet("The network was partitioned and then healed.");
}

function partitionOf(history: History): "none" | "split" | "healed" {
  const { start, count } = history;
  const { view } = history.moment(start.seq);
  const nodes = new Set(view.nodes.keys());
  let links: NetworkLinks = view;
  let wasSplit = isPartitioned(nodes, links);
  for (const event of history.events(start.seq, count)) {
    if (event.node !== null) nodes.add(event.node);
    else if (event.kind === "nodeRemoved") nodes.delete(event.member);
    else if (event.kind === "testBegan") {
      // Each test has a new cluster, so its whole network heals nothing.
      nodes.clear();
      [links, wasSplit] = [healthyLinks, false];
    } else {
      const before = links;
      links = linksAfter(before, event);
      if (links.cutLinks === before.cutLinks) continue;
      if (isPartitioned(nodes, links)) wasSplit = true;
      else if (wasSplit) return "healed";
    }
  }
  return wasSplit ? "split" : "none";
}

function isFromStart({ start }: History): boolean {
  return start.seq === 0;
}
