import { StateMachine } from "../../src/cluster/index.ts";
import type { Entry, LogIndex, NodeId } from "../../src/raft/index.ts";
import type { ActionId, Answer, TraceEvent } from "../../src/trace/index.ts";

type ReadResponse = Extract<Answer, { readonly kind: "read" }>;

interface State {
  /** The value of `x`. */
  readonly x: string | null;
  /** All values as text. */
  readonly all: string;
}

/** Compares the responses to reads with the entries that the cluster has applied. */
export class ReadChecker {
  readonly #failures: string[] = [];
  readonly #machine = new StateMachine();
  /** The state after each entry, by the index of the entry. */
  readonly #states: State[] = [{ x: null, all: "{}" }];
  readonly #names = new Map<ActionId, string | null>();
  readonly #readers = new Set<NodeId>();

  /** The wrong responses, as text. */
  get failures(): readonly string[] {
    return this.#failures;
  }

  /** Whether the node has answered a read since the last `forget`. */
  hasAnswered(node: NodeId): boolean {
    return this.#readers.has(node);
  }

  forget(): void {
    this.#readers.clear();
  }

  take(event: TraceEvent): void {
    switch (event.kind) {
      case "applied":
        for (const [offset, entry] of event.entries.entries()) {
          this.#applied(event.first + offset, entry);
        }
        return;
      case "readRequested":
        for (const { id, name } of event.reads) this.#names.set(id, name);
        return;
      case "answered":
        if (event.answer.kind === "read") this.#check(event.node, event.action, event.answer);
        return;
      default:
    }
  }

  /**
   * All nodes apply the same entries, so each entry is taken from the first node that applies it.
   */
  #applied(index: LogIndex, entry: Entry): void {
    if (index !== this.#states.length) return;
    if (entry.kind === "command") this.#machine.apply(entry.command);
    this.#states.push({ x: this.#machine.values.get("x") ?? null, all: this.#machine.text() });
  }

  #check(node: NodeId, action: ActionId, { index, value }: ReadResponse): void {
    this.#readers.add(node);
    const state = this.#states[index];
    const expected = this.#names.get(action) === null ? state?.all : state?.x;
    if (value === expected) return;
    this.#failures.push(`read: ${node} answered ${value} as of entry ${index}, not ${expected}`);
  }
}
