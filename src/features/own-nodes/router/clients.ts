import { membersOfCommand, type Action } from "../../../cluster/index.ts";
import type { ClientOperation, ClientOutcome, WireClient } from "../wire.ts";
import type { ObservationBacklog } from "./backlog.ts";
import type { ObservedClientRequest } from "./observation.ts";

/** Asks the nodes through the wire's client, and follows their redirects. */
export class RedirectFollowingClient {
  readonly #client: WireClient;
  readonly #backlog: ObservationBacklog;
  readonly #isUp: (node: number) => boolean;
  readonly #open = new Map<ObservedClientRequest, AbortController>();

  constructor(client: WireClient, backlog: ObservationBacklog, isUp: (node: number) => boolean) {
    this.#client = client;
    this.#backlog = backlog;
    this.#isUp = isUp;
  }

  /** The first node must be up. No node is asked twice, because two nodes may each name the other. */
  async ask(first: ObservedClientRequest, signal: AbortSignal): Promise<ClientOutcome> {
    const asked = new Set<number>();
    for (let question = first; ;) {
      asked.add(question.node);
      this.#backlog.add({ kind: "asked", question });
      const outcome = await this.#askOnce(question, signal);
      const leader = outcome.kind === "refused" ? outcome.leader : undefined;
      const isFollowed =
        leader !== undefined && !asked.has(leader) && this.#isUp(leader) && !signal.aborted;
      this.#backlog.add({ kind: "told", question, outcome, isFollowed });
      if (!isFollowed) return outcome;
      question = { ...question, node: leader };
    }
  }

  /** Stops waiting for the responses of a node that has ended. */
  giveUpOn(node: number): void {
    for (const [question, waiting] of this.#open) if (question.node === node) waiting.abort();
  }

  async #askOnce(question: ObservedClientRequest, signal: AbortSignal): Promise<ClientOutcome> {
    const waiting = new AbortController();
    const giveUp = () => waiting.abort();
    if (signal.aborted) return { kind: "refused" };
    signal.addEventListener("abort", giveUp);
    this.#open.set(question, waiting);
    try {
      return await this.#client.perform(question.node, question.operation, waiting.signal);
    } finally {
      this.#open.delete(question);
      signal.removeEventListener("abort", giveUp);
    }
  }
}

export type ClientAction = Extract<Action, { readonly kind: "submit" | "read" }>;

/** What a client asks for this action. Undefined unless the action is about exactly one key. */
export function operationOf(action: ClientAction): ClientOperation | undefined {
  if (action.kind === "read") {
    return action.name === null ? undefined : { kind: "read", key: action.name };
  }
  const [only, ...more] = membersOfCommand(action.command);
  if (only === undefined || more.length > 0) return undefined;
  const [key, json] = only;
  return { kind: "write", key, value: json.startsWith('"') ? String(JSON.parse(json)) : json };
}
