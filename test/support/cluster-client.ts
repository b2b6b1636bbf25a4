import {
  nextStepAfter,
  ClientSessions,
  type ClientActionOutcome,
} from "../../src/cluster/index.ts";
import { nanoid } from "nanoid";
import { connectClient, type Client, type ClientResponse } from "./connect-client.ts";

export interface ClusterClientOptions {
  /**
   * The ports on which the nodes listen now. They can change, because a node that starts again may find its
   * port taken. The client can ask any node for the leader.
   */
  readonly ports: () => readonly number[];
  readonly token: string;
}

/** If no node could answer, the client waits this long before it asks again. */
const againMillis = 50;

/** A node must answer within this time. A leader that is cut off from the other nodes never answers. */
const timeoutMillis = 2000;

/**
 * A client of a whole cluster. It may run in another process than the nodes. It finds the leader, and asks
 * again if it gets no response. The cluster still stores each command only once (§8, dissertation §6.3).
 */
export class ClusterClient {
  readonly #options: ClusterClientOptions;
  readonly #sessions = new ClientSessions(nanoid, () => 0);
  readonly #connections = new Map<number, Promise<Client>>();
  /** The port of the node to ask next; undefined if we do not know the leader. */
  #port: number | undefined;
  #asked = 0;

  constructor(options: ClusterClientOptions) {
    this.#options = options;
  }

  /**
   * Resolves when the command is committed, or when it is useless to ask again. Rejects when `signal`
   * aborts; the command may still be committed after that.
   */
  async submit(command: string, signal: AbortSignal): Promise<ClientActionOutcome> {
    let session = this.#sessions.begin();
    let isInDoubt = false;
    try {
      for (;;) {
        signal.throwIfAborted();
        const { answer } = await this.#ask((client, id) => client.request(id, command, session));
        const next = nextStepAfter(answer, isInDoubt);
        if (next.kind === "end") return answer;
        if (next.kind === "anew") session = this.#sessions.beginAnew(next.opened);
        isInDoubt ||= answer.kind === "unanswered" || answer.kind === "superseded";
      }
    } finally {
      this.#sessions.end(session);
    }
  }

  close(): void {
    for (const connection of this.#connections.values()) end(connection);
  }

  /** Asks one node. If the node cannot be reached or goes away, the response is `unanswered`. */
  async #ask(
    question: (client: Client, id: string) => Promise<ClientResponse>,
  ): Promise<ClientResponse> {
    const port = this.#port ?? this.#nextPort();
    const connection = this.#connect(port);
    try {
      const client = await connection;
      const response = await Promise.race([question(client, `r${++this.#asked}`), silence()]);
      this.#port = response.answer.kind === "committed" ? port : response.leaderPort;
      if (this.#port === undefined) await pause();
      return response;
    } catch {
      // Another request may have opened a new connection meanwhile.
      if (this.#connections.get(port) === connection) this.#connections.delete(port);
      end(connection);
      this.#port = undefined;
      await pause();
      return { answer: { kind: "unanswered" } };
    }
  }

  #nextPort(): number {
    const ports = this.#options.ports();
    return ports[this.#asked % ports.length] ?? 0;
  }

  #connect(port: number): Promise<Client> {
    let connection = this.#connections.get(port);
    if (connection === undefined) {
      connection = connectClient({ port, token: this.#options.token });
      this.#connections.set(port, connection);
    }
    return connection;
  }
}

function end(connection: Promise<Client>): void {
  void connection.then(
    (client) => client.close(),
    () => {}, // This connection never opened.
  );
}

function silence(): Promise<never> {
  return new Promise((_, fail) => {
    setTimeout(() => fail(new Error("the node does not answer")), timeoutMillis).unref();
  });
}

function pause(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, againMillis));
}
