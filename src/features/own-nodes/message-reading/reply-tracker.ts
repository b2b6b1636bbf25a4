import type { Call, NodeNumber } from "../../message-checks/index.ts";
import type { RequestKind } from "./message-kind.ts";

/**
 * Follows whose answers we see. A node may end a call with an empty reply, and send its answer to an address
 * that the request names. That answer goes past the router.
 */
export class ReplyVisibilityTracker {
  /** For each kind of request and each node that has replied: whether a reply has ever been an answer. */
  readonly #answers = new Map<RequestKind, Map<NodeNumber, boolean>>();

  note({ to, request: { kind } }: Call, isAnswer: boolean): void {
    const nodes = this.#answers.get(kind) ?? new Map<NodeNumber, boolean>();
    this.#answers.set(kind, nodes.set(to, isAnswer || nodes.get(to) === true));
  }

  /** Whether the caller may have got answers that we have not seen. */
  mayMiss(kind: RequestKind, caller: NodeNumber): boolean {
    const nodes = [...(this.#answers.get(kind) ?? [])];
    return nodes.length === 0 || nodes.some(([node, has]) => node !== caller && !has);
  }

  /** Whether calls of this kind have ended, but never with an answer. */
  areAllEmpty(kind: RequestKind): boolean {
    const nodes = this.#answers.get(kind);
    return nodes !== undefined && ![...nodes.values()].includes(true);
  }
}
