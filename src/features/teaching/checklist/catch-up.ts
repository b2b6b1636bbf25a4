import { isSubmitted } from "../../../cluster/index.ts";
import { termAt, type Log, type LogIndex, type NodeId } from "../../../raft/index.ts";
import type { History } from "../../../run/history/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { RequirementId, Task } from "../marking/index.ts";

/**
 * How much the student has seen of what the step with the entries asks about: an entry that is committed while a node
 * is down, and that node getting it. This decides the tick, and no points.
 */
export type CatchUp = "noneMissed" | "missed" | "caughtUp";

/** A teacher's questions replace ours, and fewer than three nodes commit nothing while one is down. */
export function asksAboutCatchUp({ questions, nodes, requirements }: Task): boolean {
  return questions.length === 0 && nodes >= 3 && requirements.some(({ id }) => id === "entries");
}

/** Whether the step with the entries is still open, even if it has earned its points. */
export function lacksCatchUp(id: RequirementId, catchUp: CatchUp | undefined): boolean {
  return id === "entries" && catchUp !== undefined && catchUp !== "caughtUp";
}

/** Finds the catch-up in the runs of one cluster. It takes their events one by one, each with constant work. */
export class CatchUpFinder {
  /** The log of each node that is down. */
  readonly #down = new Map<NodeId, Log>();
  /** The first submitted entry that each node has missed. */
  readonly #missed = new Map<NodeId, LogIndex>();
  #hasCaughtUp = false;

  get found(): CatchUp {
    if (this.#hasCaughtUp) return "caughtUp";
    return this.#missed.size === 0 ? "noneMissed" : "missed";
  }

  /** Takes the events in order. The history must have them already. */
  take(history: History, event: TraceEvent): void {
    if (event.kind === "nodeRemoved") {
      this.#down.delete(event.member);
      this.#missed.delete(event.member);
    }
    const { node } = event;
    if (node === null || this.#hasCaughtUp) return;
    if (event.kind === "started") this.#down.delete(node);
    if (event.kind === "crashed" || event.kind === "failed") {
      const log = history.moment(event.seq).view.nodes.get(node)?.log;
      if (log !== undefined) this.#down.set(node, log);
    }
    const goal = this.#missed.get(node) ?? Infinity;
    if (event.kind === "restored") this.#hasCaughtUp = event.index >= goal;
    if (event.kind !== "applied") return;
    this.#hasCaughtUp = event.first + event.entries.length > goal;
    const at = event.entries.findLastIndex(isSubmitted);
    const index = event.first + at;
    for (const [other, log] of at === -1 ? [] : this.#down) {
      const isLacking = index > log.start && termAt(log, index) !== event.entries[at]?.term;
      if (isLacking && !this.#missed.has(other)) this.#missed.set(other, index);
    }
  }
}
