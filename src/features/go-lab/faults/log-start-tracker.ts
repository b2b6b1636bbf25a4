import type { LogIndex } from "../../../raft/index.ts";
import type { NodeNumber, ObservedFact } from "../../message-checks/index.ts";

/** A node that is far behind gets the leader's newest snapshot, so older ones are forgotten. */
const maxSnapshots = 1000;

/** Follows where each node's snapshot ends, and so where its log begins. */
export class LogStartTracker {
  /** The index of each snapshot that a service has taken, by its checksum. */
  readonly #taken = new Map<number, LogIndex>();
  readonly #snapshots = new Map<NodeNumber, LogIndex>();
  /** How many slots a saved log has before its first entry; undefined until a saved log has shown that. */
  #placeholders: number | undefined;

  take(fact: ObservedFact): void {
    if (fact.kind === "snapshotTaken") {
      const [oldest = 0] = this.#taken.keys();
      if (this.#taken.size >= maxSnapshots) this.#taken.delete(oldest);
      this.#taken.set(fact.snapshot.hash, fact.index);
    }
    if (fact.kind === "snapshotSaved") this.#move(fact.node, this.#taken.get(fact.snapshot.hash));
    if (fact.kind !== "saved") return;
    const { log, placed } = fact.state;
    if (log === undefined || placed === undefined || placed.entries.length === 0) return;
    this.#move(fact.node, placed.start);
    this.#placeholders = log.length - placed.entries.length;
  }

  get hasSnapshots(): boolean {
    return this.#taken.size > 0;
  }

  /** The last entry in the node's snapshot; 0 if we know of none. */
  snapshotOf(node: NodeNumber): LogIndex {
    return this.#snapshots.get(node) ?? 0;
  }

  /** The index that a position in the node's slice of entries stands for, once it has a snapshot. */
  indexAt(node: NodeNumber, position: number): LogIndex | undefined {
    const [snapshot, placeholders] = [this.snapshotOf(node), this.#placeholders];
    if (snapshot === 0 || (placeholders !== 0 && placeholders !== 1)) return undefined;
    return snapshot + 1 - placeholders + position;
  }

  #move(node: NodeNumber, index = 0): void {
    this.#snapshots.set(node, Math.max(this.snapshotOf(node), index));
  }
}
