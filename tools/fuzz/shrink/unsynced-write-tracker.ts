import {
  lastIndex,
  lastTerm,
  type LogIndex,
  type NodeId,
  type Persistent,
  type Term,
} from "../../../src/raft/index.ts";
import type { TraceEvent } from "../../../src/trace/index.ts";

/** The values that show whether the saved data on a disk has changed. */
interface Held {
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly index: LogIndex;
  readonly term: Term;
}

interface Disk {
  readonly held: Held;
  /** The vote that is being written; undefined if no write is under way, or if it has no vote. */
  readonly vote: NodeId | null | undefined;
}

/** Follows the disks in a trace, to tell whether an unfinished write survived a crash. */
export class UnsyncedWriteTracker {
  readonly #disks = new Map<NodeId, Disk>();

  take(event: TraceEvent): void {
    if (event.kind === "started") {
      this.#disks.set(event.node, { held: heldBy(event.saved), vote: undefined });
      return;
    }
    const disk = event.node === null ? undefined : this.#disks.get(event.node);
    if (disk === undefined || event.node === null) return;
    if (event.kind === "saving") {
      const vote = event.changes.findLast((change) => change.vote !== null)?.vote?.votedFor;
      this.#disks.set(event.node, { ...disk, vote });
    } else if (event.kind === "saved") {
      const { currentTerm, index, term } = event;
      const votedFor = disk.vote === undefined ? disk.held.votedFor : disk.vote;
      const held = { currentTerm, votedFor, index, term };
      this.#disks.set(event.node, { held, vote: undefined });
    }
  }

  /** Whether a node that starts again has more on its disk than it had reported as saved. */
  holdMore(node: NodeId, saved: Persistent): boolean {
    const before = this.#disks.get(node)?.held;
    const now = heldBy(saved);
    return (
      before !== undefined &&
      (before.currentTerm !== now.currentTerm ||
        before.votedFor !== now.votedFor ||
        before.index !== now.index ||
        before.term !== now.term)
    );
  }
}

function heldBy({ currentTerm, votedFor, log }: Persistent): Held {
  return { currentTerm, votedFor, index: lastIndex(log), term: lastTerm(log) };
}
