import type { ClientOutcome } from "../../wire.ts";

/**
 * The operations of clients that wait for a response, by the number of their client.
 *
 * A client asks one thing at a time, because a program may remember only the newest request of each
 * client. For the same reason a client whose last outcome is unknown never asks again.
 */
export class PendingClientRequests<Question> {
  readonly #open = new Map<number, { question: Question; end(outcome: ClientOutcome): void }>();
  readonly #idle: number[] = [];
  #clients = 0;

  /**
   * Chooses a client, and waits until `respond` is called for it. `send` returns false if the node cannot be
   * reached.
   */
  ask(
    question: Question,
    signal: AbortSignal,
    send: (client: number) => boolean,
  ): Promise<ClientOutcome> {
    if (signal.aborted) return Promise.resolve(unanswered);
    const client = this.#idle.pop() ?? ++this.#clients;
    return new Promise((resolve) => {
      const giveUp = (): void => end(unanswered);
      const end = (outcome: ClientOutcome): void => {
        signal.removeEventListener("abort", giveUp);
        this.#open.delete(client);
        if (outcome.kind !== "unknown") this.#idle.push(client);
        resolve(outcome);
      };
      signal.addEventListener("abort", giveUp);
      this.#open.set(client, { question, end });
      if (!send(client)) end({ kind: "refused" });
    });
  }

  *[Symbol.iterator](): Generator<readonly [client: number, question: Question]> {
    for (const [client, { question }] of this.#open) yield [client, question];
  }

  respond(client: number, outcome: ClientOutcome): void {
    this.#open.get(client)?.end(outcome);
  }

  close(): void {
    for (const client of this.#open.keys()) this.respond(client, unanswered);
  }
}

const unanswered: ClientOutcome = { kind: "unknown" };
