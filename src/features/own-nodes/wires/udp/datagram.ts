import { readJson } from "../../../../trace/index.ts";
import { messageBytesLimit } from "../../wire.ts";
import { jsonObjectOf, type JsonObject } from "../json/index.ts";

/** One message of the course's protocol. */
export interface Datagram {
  /** A node that forwards a client's message may leave the client here. */
  readonly src: unknown;
  readonly dst: string;
  readonly type: string;
  /** All other fields. */
  readonly values: JsonObject;
}

/** As `dst` it means all other nodes, and as `leader` that the leader is unknown. */
export const broadcastId = "FFFF";

export function parseDatagram(text: string): Datagram | undefined {
  const json = readJson(text, messageBytesLimit);
  const message = json.kind === "json" ? jsonObjectOf(json.value) : undefined;
  if (message === undefined) return undefined;
  const { src, dst, type, ...values } = message;
  // The course does not say that the type of a message between nodes is a text.
  if (typeof dst !== "string" || (typeof type !== "string" && typeof type !== "number")) {
    return undefined;
  }
  return { src, dst, type: String(type), values };
}

/** The id of a node or a client: four hexadecimal digits. */
export function fourDigitId(number: number): string {
  return number.toString(16).toUpperCase().padStart(4, "0");
}
