import { entryAt, isQuorum, type LogIndex, type NodeId } from "../../raft/index.ts";
import type { ClusterView, NodeView, TraceEvent } from "../../trace/index.ts";

/** A fact about an event that only the state before the event shows. */
export type EventAnnotation =
  /** A node commits nothing but empty entries. */
  | "onlyEmptyEntries"
  /** A node becomes a candidate while so many voters are down that the others are no majority. */
  | "noMajorityUp";

/**
 * Annotates events as they come, because it is slow to rebuild the moment of each. An annotation lives as long as
 * its event, so a history and its forks can share the annotations.
 */
export class EventAnnotations {
  readonly #annotations = new WeakMap<TraceEvent, EventAnnotation>();

  take(event: TraceEvent, before: ClusterView): void {
    if (event.kind !== "committed" && event.kind !== "roleChanged") return;
    const node = before.nodes.get(event.node);
    if (node === undefined) return;
    if (event.kind === "committed") {
      if (commitsOnlyEmpty(node, event.index)) this.#annotations.set(event, "onlyEmptyEntries");
    } else if (event.role === "candidate" && lacksMajority(node, before)) {
      this.#annotations.set(event, "noMajorityUp");
    }
  }

  of(event: TraceEvent): EventAnnotation | undefined {
    return this.#annotations.get(event);
  }
}

function commitsOnlyEmpty({ log, commitIndex }: NodeView, upTo: LogIndex): boolean {
  for (let index = upTo; index > commitIndex; index--) {
    if (entryAt(log, index)?.kind !== "noOp") return false;
  }
  return upTo > commitIndex;
}

/** Whether too many of the voters that a node knows are down. A node that is slow to start is not down. */
export function lacksMajority({ configuration }: NodeView, { nodes }: ClusterView): boolean {
  const mayBeUp = (id: NodeId) => (nodes.get(id)?.life.kind ?? "running") === "running";
  return configuration.voters.length > 0 && !isQuorum(configuration, mayBeUp);
}
