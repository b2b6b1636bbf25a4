import { randomBytes } from "node:crypto";
import type { ClientOperation, ClientOutcome, WireClient } from "../../wire.ts";
import { PendingClientRequests, quotedStartOf } from "../json/index.ts";
import { broadcastId, fourDigitId, type Datagram } from "./datagram.ts";

interface Question {
  readonly node: number;
  readonly mid: string;
  readonly kind: "read" | "write";
  /**
   * The node has called itself the leader while it had the request. It may then have put a write into its
   * log, and a redirect does not promise that the write will never be committed.
   */
  mayBeLogged: boolean;
}

/** The ids of clients are C000 to EFFF, far from those of the nodes. */
const firstClient = 0xc000;
const clientsLimit = 0x3000;

/** The longest datagram that every system sends on loopback. macOS allows no more by default. */
const requestBytesLimit = 9216;

/** The clients of the course: they send `get` and `put`, and get `ok`, `fail` or `redirect`. */
export class UdpClient implements WireClient {
  readonly operations = ["write", "read"] as const;
  readonly #questions = new PendingClientRequests<Question>();
  /** The nodes that have named themselves as the leader, and no other node since. */
  readonly #leaders = new Set<number>();
  readonly #ids: readonly string[];
  readonly #send: (node: number, bytes: Buffer) => boolean;

  constructor(ids: readonly string[], send: (node: number, bytes: Buffer) => boolean) {
    this.#ids = ids;
    this.#send = send;
  }

  perform(node: number, operation: ClientOperation, signal: AbortSignal): Promise<ClientOutcome> {
    const { kind, key } = operation;
    if (kind === "write" && operation.value === "") {
      // In the course's protocol, an empty value means that the key has none.
      return refusal();
    }
    // It must differ from the requests of earlier runs, which a node may have saved.
    const mid = randomBytes(8).toString("hex").toUpperCase();
    const request = kind === "read" ? { type: "get" } : { type: "put", value: operation.value };
    const dst = this.#ids[node];
    const bytesFrom = (src: string): Buffer =>
      Buffer.from(JSON.stringify({ src, dst, leader: broadcastId, MID: mid, key, ...request }));
    if (bytesFrom(broadcastId).length > requestBytesLimit) {
      return refusal();
    }
    const question = { node, mid, kind, mayBeLogged: this.#leaders.has(node) };
    return this.#questions.ask(question, signal, (client) =>
      this.#send(node, bytesFrom(fourDigitId(firstClient + (client % clientsLimit)))),
    );
  }

  /** Takes note of any message of a node. */
  overhear(node: number, { values }: Datagram): void {
    if (values["leader"] === broadcastId) return;
    if (values["leader"] !== this.#ids[node]) {
      this.#leaders.delete(node);
      return;
    }
    this.#leaders.add(node);
    for (const [, question] of this.#questions) question.mayBeLogged ||= question.node === node;
  }

  isClient(id: string): boolean {
    return /^[C-E][\dA-F]{3}$/.test(id);
  }

  /** Takes a message to a client. Any node may respond, because a node may forward a request. */
  receive(node: number, reply: Datagram): void {
    for (const [client, question] of this.#questions) {
      if (reply.values["MID"] !== question.mid) continue;
      this.#questions.respond(client, this.#outcomeOf(question, node, reply));
    }
  }

  close(): void {
    this.#questions.close();
  }

  #outcomeOf(question: Question, node: number, { type, values }: Datagram): ClientOutcome {
    const isRead = question.kind === "read";
    if (type === "ok") {
      if (!isRead) return { kind: "ok" };
      if (!("value" in values)) return { kind: "unknown" };
      const { value } = values;
      // The course asks for an empty text if the key has no value, but its tests never read such a key. So
      // programs also return [], null or -1. Clients write only texts.
      return { kind: "ok", value: typeof value === "string" && value !== "" ? value : null };
    }
    const reply = `answered ${quotedStartOf(type)}.`;
    const isUntouched = type === "redirect" && node === question.node && !question.mayBeLogged;
    // The course lets a node return `fail` for a write that is committed later.
    if (!isUntouched && !isRead) return { kind: "unknown", reply };
    const leader = this.#ids.findIndex((id) => id === values["leader"]);
    return { kind: "refused", reply, ...(leader < 0 || leader === node ? {} : { leader }) };
  }
}

function refusal(): Promise<ClientOutcome> {
  return Promise.resolve({ kind: "refused" });
}
