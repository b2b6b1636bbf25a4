import * as v from "valibot";
import { readJson } from "../../../../trace/index.ts";
import { messageBytesLimit } from "../../wire.ts";

const address = { host: v.pipe(v.string(), v.maxLength(255)), port: v.number() };

/** The first line of a shim: which node it is, and where that node listens. */
const greetingSchema = v.object({ ...address, token: v.string() });

/** Each later line: a message, and the address of its receiver. */
const sendingSchema = v.object({
  ...address,
  values: v.looseObject({ type: v.string() }),
  /** The bytes that the node's serializer has made, in Base64. */
  packed: v.string(),
  replyTo: v.nullable(v.number()),
});

export type ShimGreeting = v.InferOutput<typeof greetingSchema>;
export type ShimSendMessage = v.InferOutput<typeof sendingSchema>;

export function parseShimGreeting(line: string): ShimGreeting | undefined {
  return decoded(greetingSchema, line);
}

export function parseShimSendMessage(line: string): ShimSendMessage | undefined {
  return decoded(sendingSchema, line);
}

function decoded<Line>(schema: v.GenericSchema<unknown, Line>, line: string): Line | undefined {
  const json = readJson(line, messageBytesLimit);
  const result = v.safeParse(schema, json.kind === "json" ? json.value : undefined);
  return result.success ? result.output : undefined;
}
