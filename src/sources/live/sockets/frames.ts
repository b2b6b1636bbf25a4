import * as v from "valibot";
import type { ClientActionOutcome, ClientSession } from "../../../cluster/index.ts";
import type { Message, NodeId } from "../../../raft/index.ts";
import {
  messageIdSchema,
  messageSchema,
  readJson,
  refusalSchema,
  responseSchema,
  type ActionId,
  type MessageId,
} from "../../../trace/index.ts";

/** Everything that goes over a socket. Each frame is a JSON text of its own. */
export type SocketFrame = OpeningFrame | MessageFrame | ResponseFrame;

/** The first frame of a connection. It shows whether a node or a client has connected. */
export type OpeningFrame = HelloFrame | ClientFrame;

/** What a client sends. */
export type ClientFrame = RequestFrame | ReadFrame;

/** Says which node of which cluster has connected. */
export interface HelloFrame {
  readonly kind: "hello";
  readonly node: NodeId;
  readonly cluster: string;
}

/** Carries a Raft message from one node to another. */
export interface MessageFrame {
  readonly kind: "message";
  readonly id: MessageId;
  readonly message: Message;
}

/** A client asks the node to store a command. The client chooses the `id`, and the response repeats it. */
export interface RequestFrame {
  readonly kind: "request";
  readonly id: ActionId;
  readonly command: string;
  readonly session?: ClientSession;
}

/** A client asks for the value of a name, or for all values if `name` is null. */
export interface ReadFrame {
  readonly kind: "read";
  readonly id: ActionId;
  readonly name: string | null;
}

/** The response to the request with this id. */
export interface ResponseFrame {
  readonly kind: "answer";
  readonly id: ActionId;
  readonly answer: ClientActionOutcome;
  /** The port of the leader, if the response names a leader and its port is known. */
  readonly leaderPort?: number;
}

/** The longest frame, in characters. The sockets use the same number as their limit in bytes. */
export const frameLimit = 1024 * 1024;

/** The most entries in one message. Our own messages have fewer; the limit is for other programs. */
const entryLimit = 1024;

const nameLimit = 64;

const nameSchema = v.pipe(v.string(), v.minLength(1), v.maxLength(nameLimit));

const clientResponseSchema = v.variant("kind", [
  responseSchema,
  v.strictObject({ kind: v.literal("refused"), reason: refusalSchema }),
  v.strictObject({ kind: v.literal("unanswered") }),
]);

const countSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const sessionSchema = v.strictObject({
  client: nameSchema,
  sequence: countSchema,
  opened: countSchema,
});

/** By kind: looking for the right schema among all of them takes longer than the check itself. */
const schemas = {
  message: v.strictObject({
    kind: v.literal("message"),
    id: messageIdSchema,
    message: v.pipe(messageSchema, v.check(isBounded)),
  }),
  hello: v.strictObject({ kind: v.literal("hello"), node: nameSchema, cluster: nameSchema }),
  request: v.strictObject({
    kind: v.literal("request"),
    id: nameSchema,
    command: v.string(),
    session: v.exactOptional(sessionSchema),
  }),
  read: v.strictObject({
    kind: v.literal("read"),
    id: nameSchema,
    name: v.nullable(v.string()),
  }),
  answer: v.strictObject({
    kind: v.literal("answer"),
    id: nameSchema,
    answer: clientResponseSchema,
    leaderPort: v.exactOptional(countSchema),
  }),
} as const;

export function encodeFrame(frame: SocketFrame): string {
  // This line compiles only if the schemas know every frame.
  const known: v.InferOutput<(typeof schemas)[SocketFrame["kind"]]> = frame;
  return JSON.stringify(known);
}

/** Decodes a frame that we have received; undefined if it is not one. Never throws. */
export function decodeFrame(raw: string | Buffer): SocketFrame | undefined {
  if (raw.length > frameLimit) return undefined;
  const json = readJson(raw.toString(), frameLimit);
  if (json.kind === "bad") return undefined;
  const kind = kindOf(json.value);
  if (kind === undefined) return undefined;
  const decoded = v.safeParse(schemas[kind], json.value, { abortEarly: true });
  return decoded.success ? decoded.output : undefined;
}

function kindOf(value: unknown): SocketFrame["kind"] | undefined {
  if (typeof value !== "object" || value === null || !("kind" in value)) return undefined;
  const { kind } = value;
  return typeof kind === "string" && isKind(kind) ? kind : undefined;
}

function isKind(kind: string): kind is SocketFrame["kind"] {
  return Object.hasOwn(schemas, kind);
}

function isBounded(message: Message): boolean {
  if (message.from.length > nameLimit || message.to.length > nameLimit) return false;
  if ("id" in message && message.id.length > nameLimit) return false;
  return message.kind !== "AppendEntries" || message.entries.length <= entryLimit;
}
