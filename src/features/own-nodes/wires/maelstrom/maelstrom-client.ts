import { unreachable } from "../../../../raft/index.ts";
import type { ClientOperation, ClientOutcome, OperationName, WireClient } from "../../wire.ts";
import { PendingClientRequests, quotedStartOf, type JsonObject } from "../json/index.ts";
import type { Envelope } from "./envelopes.ts";

/** The clients of Maelstrom's workload `lin-kv`. They are called c1, c2 and so on. */
export class MaelstromClient implements WireClient {
  readonly operations: readonly OperationName[];
  readonly #questions = new PendingClientRequests<{ id: number; kind: OperationName }>();
  readonly #send: (node: number, client: string, body: JsonObject) => boolean;
  #requests = 0;

  constructor(send: (node: number, client: string, body: JsonObject) => boolean, hasCas: boolean) {
    this.operations = hasCas ? ["write", "read", "cas"] : ["write", "read"];
    this.#send = send;
  }

  perform(node: number, operation: ClientOperation, signal: AbortSignal): Promise<ClientOutcome> {
    const id = ++this.#requests;
    const kind = "from" in operation ? "cas" : operation.kind;
    return this.#questions.ask({ id, kind }, signal, (client) =>
      this.#send(node, `c${client}`, { ...requestBody(operation), msg_id: id }),
    );
  }

  /** Takes a message to a client. Any node may respond, because a node may forward a request. */
  receive(reply: Envelope): void {
    for (const [client, { id, kind }] of this.#questions) {
      if (reply.dest !== `c${client}` || reply.body["in_reply_to"] !== id) continue;
      this.#questions.respond(client, outcomeOf(kind, reply));
    }
  }

  close(): void {
    this.#questions.close();
  }
}

function requestBody(operation: ClientOperation): JsonObject {
  const key = typed(operation.key);
  switch (operation.kind) {
    case "read":
      return { type: "read", key };
    case "write":
      return operation.from === undefined
        ? { type: "write", key, value: typed(operation.value) }
        : { type: "cas", key, from: typed(operation.from), to: typed(operation.value) };
    default:
      return unreachable(operation);
  }
}

/** Maelstrom's own clients use only integers, and programs in typed languages rely on that. */
function typed(text: string): string | number {
  return /^(?:0|-?[1-9]\d{0,14})$/.test(text) ? Number(text) : text;
}

/** A value that a node has read from its store, as the text that a client wrote. */
function storedText(value: unknown): string | null {
  if (value === null || value === undefined) return null;
  return typeof value === "string" ? value : JSON.stringify(value);
}

const keyDoesNotExist = 20;
const preconditionFailed = 22;

/** The errors which promise that nothing has happened. All others, such as a timeout, leave that open. */
const definiteErrors: ReadonlySet<unknown> = new Set([1, 10, 11, 12, 14, 20, 21, 22, 30]);

function outcomeOf(kind: OperationName, { name: type, body }: Envelope): ClientOutcome {
  if (type === `${kind}_ok`) {
    return kind === "read" ? { kind: "ok", value: storedText(body["value"]) } : { kind: "ok" };
  }
  if (type !== "error") return { kind: "unknown", reply: `answered ${quotedStartOf(type)}.` };
  const { code, text } = body;
  if (kind === "read" && code === keyDoesNotExist) return { kind: "ok", value: null };
  if (kind === "cas" && code === preconditionFailed) return { kind: "differs" };
  const error = typeof code === "number" ? `error ${code}` : "an error";
  const reply = `answered with ${error}${typeof text === "string" ? `: ${quotedStartOf(text)}` : ""}.`;
  return { kind: definiteErrors.has(code) ? "refused" : "unknown", reply };
}
