import type { MessageId } from "../../../../trace/index.ts";
import type { WireMessage, WireRouter } from "../../wire.ts";
import { leafValuesOf } from "./reply-forms.ts";

/** How far the value of one trial write has come. */
export interface TrialValueReplication {
  /** The requests in which the leader has sent the value. */
  readonly appends: Set<MessageId>;
  readonly receivers: Set<number>;
  /** The nodes that have answered such a request, and the leader. */
  readonly holders: Set<number>;
}

/** Stands before the router, and looks for the values of trial writes in the messages between the nodes. */
export class TrialValueWatcher implements WireRouter {
  readonly #next: WireRouter;
  readonly #watched = new Map<string, TrialValueReplication & { readonly leader: number }>();
  readonly #requests = new Map<number, number>();

  constructor(next: WireRouter) {
    this.#next = next;
  }

  /** The result grows until `forget` is called. */
  watch(value: string, leader: number): TrialValueReplication {
    const spread = {
      leader,
      appends: new Set<MessageId>(),
      receivers: new Set<number>(),
      holders: new Set([leader]),
    };
    this.#watched.set(value, spread);
    return spread;
  }

  /** How many requests the node has sent to other nodes. */
  requestsBy(node: number): number {
    return this.#requests.get(node) ?? 0;
  }

  forget(): void {
    this.#watched.clear();
  }

  pass(message: WireMessage): MessageId {
    const id = this.#next.pass(message);
    const { from, to, replyTo } = message;
    if (replyTo === undefined) this.#requests.set(from, this.requestsBy(from) + 1);
    if (this.#watched.size === 0) return id;
    const text = replyTo === undefined ? textOf(message.values) : "";
    for (const [value, { leader, appends, receivers, holders }] of this.#watched) {
      // On a stream, nothing ties a reply to its request.
      const isResponse = replyTo === undefined ? receivers.has(from) : appends.has(replyTo);
      if (isResponse) holders.add(from);
      if (from !== leader || !text.includes(value)) continue;
      appends.add(id);
      receivers.add(to);
    }
    return id;
  }

  warn(node: number | null, topic: string, sentence: string): void {
    this.#next.warn(node, topic, sentence);
  }

  print(node: number, line: string): void {
    this.#next.print(node, line);
  }
}

/** All texts of a message. A command may be in base64, as Go writes bytes into JSON. */
function textOf(values: unknown): string {
  const texts = leafValuesOf(values).flatMap(([path, leaf]) => [
    path,
    String(leaf),
    typeof leaf === "string" ? Buffer.from(leaf, "base64").toString("latin1") : "",
  ]);
  return texts.join(" ");
}
