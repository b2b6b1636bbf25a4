import type { NodeId } from "../../../../raft/index.ts";
import {
  healthyLinks,
  isPartitioned,
  linksAfter,
  type ClusterView,
  type NetworkLinks,
  type TraceEvent,
} from "../../../../trace/index.ts";
import {
  requirementMet,
  requirementMissed,
  requirementPartlyMet,
  type RequirementEvidence,
} from "./requirement-evidence.ts";

/**
 * Finds whether the nodes were once split into sides without a link between them, and were then joined again. A
 * cluster that is started again has all its links, so that heals it, too.
 */
export class PartitionFinder {
  #nodes = new Set<NodeId>();
  #links: NetworkLinks = healthyLinks;
  #runs = 0;
  #file = "";
  #splitIn: string | undefined;
  #isHealed = false;

  /** The file that shows the first partition. */
  get splitIn(): string | undefined {
    return this.#splitIn;
  }

  get evidence(): RequirementEvidence {
    if (this.#isHealed) return requirementMet("The network was partitioned and then healed.");
    if (this.#splitIn !== undefined)
      return requirementPartlyMet(1 / 2, "The network was partitioned, but not healed.");
    const where = this.#runs > 1 ? "these runs" : "this run";
    return requirementMissed(`The network was not partitioned in ${where}.`);
  }

  /** `view` is the cluster before the first event that is taken from `file`. */
  begin(file: string, view: ClusterView, isNewRun: boolean): void {
    if (isNewRun || this.#runs === 0) this.#runs++;
    this.#file = file;
    this.#nodes = new Set(view.nodes.keys());
    this.#noteLinks(view);
  }

  take(event: TraceEvent): void {
    if (this.#isHealed) return;
    if (event.node !== null) this.#nodes.add(event.node);
    else if (event.kind === "nodeRemoved") this.#nodes.delete(event.member);
    else if (event.kind === "testBegan") {
      // Each test has a new cluster, so its whole network heals nothing.
      this.#nodes.clear();
      [this.#links, this.#splitIn] = [healthyLinks, undefined];
    } else {
      const links = linksAfter(this.#links, event);
      if (links.cutLinks === this.#links.cutLinks) this.#links = links;
      else this.#noteLinks(links);
    }
  }

  #noteLinks(links: NetworkLinks): void {
    this.#links = links;
    if (isPartitioned(this.#nodes, links)) this.#splitIn ??= this.#file;
    else if (this.#splitIn !== undefined) this.#isHealed = true;
  }
}
