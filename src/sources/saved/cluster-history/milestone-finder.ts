import { lastIndex, type NodeId } from "../../../raft/index.ts";
import { maxCommitIndex, OutageFinder, type History } from "../../../run/history/index.ts";
import { isPartitioned, type TraceEvent } from "../../../trace/index.ts";
import type { Milestone } from "./history-files.ts";

/** Finds the first event of each milestone in a run. */
export class MilestoneFinder {
  readonly #history: History;
  readonly #found = new Map<Milestone, number>();
  readonly #leading = new Set<NodeId>();
  readonly #outages = new OutageFinder();
  #crashed: NodeId | undefined;

  constructor(history: History) {
    this.#history = history;
  }

  /** The `seq` of the event of each milestone so far, oldest first. */
  get found(): ReadonlyMap<Milestone, number> {
    return this.#found;
  }

  /** Takes the events in order. The history must have them already. */
  take(event: TraceEvent): void {
    const milestone = this.#milestoneOf(event);
    if (milestone !== undefined && !this.#found.has(milestone))
      this.#found.set(milestone, event.seq);
    if (!this.#found.has("outage")) {
      this.#outages.take(this.#history, event);
      if (this.#outages.found !== undefined) this.#found.set("outage", event.seq);
    }
    if (this.#history.findings[0]?.at.seq === event.seq) this.#found.set("finding", event.seq);
  }

  #milestoneOf(event: TraceEvent): Milestone | undefined {
    switch (event.kind) {
      case "roleChanged":
        this.#leading.delete(event.node);
        if (event.role !== "leader") return undefined;
        this.#leading.add(event.node);
        return (this.#crashed ?? event.node) === event.node ? "election" : "successor";
      case "crashed":
      case "failed":
        if (!this.#leading.delete(event.node)) return undefined;
        this.#crashed = event.node;
        return "crash";
      case "answered":
        return event.answer.kind === "committed" ? "commit" : undefined;
      case "started": {
        const moment = this.#history.moment(event.seq + 1);
        const up = [...moment.view.nodes.values()].filter(({ life }) => life.kind === "running");
        const ends = up.map(({ log }) => lastIndex(log));
        // When the whole cluster starts, no node knows yet what is committed.
        const isBehind =
          event.action === null
            ? Math.min(...ends) < Math.max(...ends)
            : lastIndex(event.saved.log) < maxCommitIndex(moment);
        return isBehind ? "catchUp" : undefined;
      }
      case "linkCut":
      case "linkHealed":
      case "partitioned":
      case "allHealed": {
        const { view } = this.#history.moment(event.seq + 1);
        if (isPartitioned(new Set(view.nodes.keys()), view)) return "partition";
        return this.#found.has("partition") ? "heal" : undefined;
      }
      default:
        return undefined;
    }
  }
}
