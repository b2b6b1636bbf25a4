import { addToGroup } from "../../platform/index.ts";
import type { NodeId } from "../../raft/index.ts";
import type { EventOf, TraceEvent } from "../../trace/index.ts";
import { firstIndexAfter } from "./sliding-list.ts";

export type PrintEvent = EventOf<"printed">;

/** What a recorded program has printed. All lists are oldest first, and change with the run. */
export class PrintHistory {
  readonly #all: PrintEvent[] = [];
  readonly #byNode = new Map<NodeId, PrintEvent[]>();

  get all(): readonly PrintEvent[] {
    return this.#all;
  }

  get byNode(): ReadonlyMap<NodeId, readonly PrintEvent[]> {
    return this.#byNode;
  }

  take(event: TraceEvent): void {
    if (event.kind !== "printed") return;
    this.#all.push(event);
    if (event.node === null) return;
    addToGroup(this.#byNode, event.node, event);
  }

  /** A copy with the prints before the moment `seq`. */
  upTo(seq: number): PrintHistory {
    const copy = new PrintHistory();
    for (const print of this.#all.slice(0, countPrintsUpTo(this.#all, seq))) copy.take(print);
    return copy;
  }

  forgetBefore(seq: number): void {
    for (const list of [this.#all, ...this.#byNode.values()])
      list.splice(0, countPrintsUpTo(list, seq));
  }
}

/** How many of these prints had been printed at the moment `seq`. */
export function countPrintsUpTo(prints: readonly PrintEvent[], seq: number): number {
  return firstIndexAfter(prints, (print) => print.seq >= seq);
}
