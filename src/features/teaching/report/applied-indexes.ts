import type { LogIndex, NodeId } from "../../../raft/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";

/** What a node's files show of its past, although the node forgets it in a crash. */
export class AppliedIndexes {
  /** The last entry that each node has ever applied. */
  readonly applied = new Map<NodeId, LogIndex>();
  /** The last entry of the snapshot that each node has installed. */
  readonly installed = new Map<NodeId, LogIndex>();

  take(event: TraceEvent): void {
    if (event.kind !== "restored" && event.kind !== "applied") return;
    const { node } = event;
    const index = event.kind === "restored" ? event.index : event.first + event.entries.length - 1;
    if (event.kind === "restored") this.installed.set(node, index);
    this.noteApplied(node, index);
  }

  noteApplied(node: NodeId, index: LogIndex): void {
    this.applied.set(node, Math.max(index, this.applied.get(node) ?? 0));
  }
}
