import type { MessageId } from "../../../../trace/index.ts";
import type { Setup } from "../../setup/index.ts";
import type { NodePipes, Wire, WireNode, WireRouter } from "../../wire.ts";
import { quotedStartOf, tooDeepText, type JsonObject } from "../json/index.ts";
import { parseEnvelopes, type Envelope } from "./envelopes.ts";
import { MaelstromClient } from "./maelstrom-client.ts";

/**
 * Maelstrom's protocol: each node reads messages from stdin and prints its own, as lines of JSON. Clients send
 * cas only if `hasCas`, because some libraries end the process at a type that has no handler.
 */
export function openMaelstromWire(
  setup: Pick<Setup, "nodes">,
  router: WireRouter,
  hasCas = false,
): Promise<Wire> {
  const ids = setup.nodes.map(({ id }, index) => id ?? `n${index}`);
  return Promise.resolve(new MaelstromWire(ids, router, hasCas));
}

/** A running process of a node. */
interface Life {
  readonly pipes: NodePipes;
  readonly requests: UnansweredRequests;
  /** A node gets nothing but `init` until it has sent something. Many would fail without their id. */
  isReady: boolean;
}

/** The stores and the clock that Maelstrom itself offers to nodes. */
const services: ReadonlySet<string> = new Set(["lin-kv", "seq-kv", "lww-kv", "lin-tso"]);

const notSupported = 10;

class MaelstromWire implements Wire {
  readonly nodes: readonly WireNode[];
  readonly client: MaelstromClient;
  readonly readsStdout = true;
  readonly silenceAdvice =
    "A node must answer init with init_ok, print each message to stdout as one line of JSON, and flush stdout after each line.";
  readonly #ids: readonly string[];
  readonly #router: WireRouter;
  readonly #lives = new Map<number, Life>();
  /** Maelstrom numbers all messages in a field `id` beside `src`, and some programs read it. */
  #nextId = 0;

  constructor(ids: readonly string[], router: WireRouter, hasCas: boolean) {
    this.client = new MaelstromClient(
      (node, src, body) => this.#write(node, this.#textTo(node, src, body)),
      hasCas,
    );
    this.#ids = ids;
    this.#router = router;
    this.nodes = ids.map((id) => ({ id, address: "", reaches: ids }));
  }

  started(node: number, pipes: NodePipes): void {
    const life: Life = { pipes, requests: new UnansweredRequests(), isReady: false };
    this.#lives.set(node, life);
    pipes.onLine((line) => {
      if (this.#lives.get(node) === life) this.#read(node, life, line);
    });
    const init = { type: "init", msg_id: 1, node_id: this.#ids[node], node_ids: this.#ids };
    pipes.write(`${this.#textTo(node, "c0", init)}\n`);
  }

  ended(node: number): void {
    this.#lives.delete(node);
  }

  close(): Promise<void> {
    this.#lives.clear();
    this.client.close();
    return Promise.resolve();
  }

  #read(node: number, life: Life, line: string): void {
    const { envelopes, rest } = parseEnvelopes(line);
    life.isReady ||= envelopes.length > 0;
    for (const envelope of envelopes) this.#route(node, life, envelope);
    if (rest.trim() === "") return;
    this.#router.print(node, rest);
    const tooDeep = tooDeepText(rest);
    if (tooDeep !== undefined)
      return this.#warn(node, "depth", `printed ${quotedStartOf(rest)} to stdout. ${tooDeep}`);
    this.#warn(
      node,
      "garbage",
      `printed ${quotedStartOf(rest)} to stdout, and that is not a message. A message is one line of JSON with src, dest and body. Print everything else to stderr.`,
    );
  }

  #route(from: number, life: Life, envelope: Envelope): void {
    const { dest } = envelope;
    const to = this.#ids.indexOf(dest);
    // A message to the sender itself crosses no network, so no fault can touch it.
    if (to === from) this.#write(to, this.#numbered(envelope));
    else if (to >= 0) this.#pass(from, to, life, envelope);
    else if (/^c\d{1,15}$/.test(dest)) this.client.receive(envelope);
    else if (services.has(dest)) this.#refuseService(from, envelope);
    else {
      this.#warn(
        from,
        "receiver",
        `sent a message to ${quotedStartOf(dest)}, which is neither a node nor a client. The nodes are ${this.#ids.join(", ")}.`,
      );
    }
  }

  #pass(from: number, to: number, life: Life, envelope: Envelope): void {
    const { src, name, values, body } = envelope;
    const text = this.#numbered(envelope);
    const { msg_id: msgId, in_reply_to: inReplyTo } = body;
    const replyTo = life.requests.take(to, inReplyTo);
    // The msg_id of a forwarded message is the client's, and its reply goes to the client.
    const awaitsReply = src === this.#ids[from] && replyTo === undefined;
    const deliver = (id: MessageId) => {
      if (!this.#write(to, text)) return false;
      if (awaitsReply) this.#lives.get(to)?.requests.add(from, msgId, id);
      return true;
    };
    this.#router.pass({
      from,
      to,
      name,
      values,
      bytes: text.length,
      ...(replyTo === undefined ? {} : { replyTo }),
      deliver,
      repeat: deliver,
      lose: () => {},
    });
  }

  #refuseService(node: number, { dest, body }: Envelope): void {
    this.#warn(
      node,
      "service",
      `sent a request to Maelstrom's service ${dest}. Raft Lab has no such services: the nodes must keep the data themselves.`,
    );
    const { msg_id: msgId } = body;
    if (msgId === undefined) return;
    const text = `Raft Lab has no service ${dest}`;
    const error = { type: "error", in_reply_to: msgId, code: notSupported, text };
    this.#write(node, this.#textTo(node, dest, error));
  }

  #numbered({ text, hasId }: Envelope): string {
    return hasId ? text : `{"id":${this.#nextId++},${text.slice(1)}`;
  }

  #textTo(node: number, src: string, body: JsonObject): string {
    return JSON.stringify({ id: this.#nextId++, src, dest: this.#ids[node], body });
  }

  #write(node: number, text: string): boolean {
    const life = this.#lives.get(node);
    return life?.isReady === true && life.pipes.write(`${text}\n`);
  }

  #warn(node: number, topic: string, predicate: string): void {
    this.#router.warn(node, topic, `${this.#ids[node]} ${predicate}`);
  }
}

/** Many messages never get a reply, so only the newest ones are kept. */
const requestsLimit = 4096;

/** The requests that one process has received, by their sender and their `msg_id`. */
class UnansweredRequests {
  /** Null if two requests have the same `msg_id`: a reply could then mean either. */
  #newer = new Map<string, MessageId | null>();
  #older = new Map<string, MessageId | null>();

  add(from: number, msgId: unknown, message: MessageId): void {
    const key = keyOf(from, msgId);
    if (key === undefined) return;
    this.#newer.set(key, this.#newer.has(key) || this.#older.delete(key) ? null : message);
    if (this.#newer.size < requestsLimit) return;
    this.#older = this.#newer;
    this.#newer = new Map();
  }

  /** The request that a reply to this node answers, if that is certain. */
  take(to: number, inReplyTo: unknown): MessageId | undefined {
    const key = keyOf(to, inReplyTo);
    if (key === undefined) return undefined;
    const requests = this.#newer.has(key) ? this.#newer : this.#older;
    const message = requests.get(key) ?? undefined;
    if (message !== undefined) requests.delete(key);
    return message;
  }
}

function keyOf(node: number, msgId: unknown): string | undefined {
  const isId = typeof msgId === "number" || (typeof msgId === "string" && msgId.length <= 64);
  return isId ? `${node} ${msgId}` : undefined;
}
