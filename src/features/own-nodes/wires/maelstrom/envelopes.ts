import { readJson } from "../../../../trace/index.ts";
import { messageBytesLimit } from "../../wire.ts";
import { jsonObjectOf, type JsonObject } from "../json/index.ts";
import { namedBodyOf, type NamedBody } from "./named-body.ts";

/** One message of Maelstrom's protocol. */
export interface Envelope extends NamedBody {
  /** A node that forwards a client's message may leave the client here. */
  readonly src: unknown;
  readonly dest: string;
  /** A message that a node forwards whole still has the id that we gave it. */
  readonly hasId: boolean;
  /** Empty if the body is no object. */
  readonly body: JsonObject;
  /** As the node wrote it. The receiver gets this text, because parsing rounds long integers. */
  readonly text: string;
}

/**
 * The messages on a line of stdout, and the rest of the line from the first thing that is no message. A line
 * has several messages if two threads print at the same time.
 */
export function parseEnvelopes(line: string): { envelopes: readonly Envelope[]; rest: string } {
  const only = envelopeOf(line);
  if (only !== undefined) return { envelopes: [only], rest: "" };
  const envelopes: Envelope[] = [];
  let start = 0;
  for (;;) {
    const end = endOfObject(line, start);
    const envelope = envelopeOf(line.slice(start, end));
    if (envelope === undefined) return { envelopes, rest: line.slice(start) };
    envelopes.push(envelope);
    start = end;
  }
}

function envelopeOf(text: string): Envelope | undefined {
  const json = readJson(text, messageBytesLimit);
  const message = json.kind === "json" ? jsonObjectOf(json.value) : undefined;
  if (message === undefined) return undefined;
  const { src, dest, body } = message;
  if (typeof dest !== "string" || body === undefined || body === null) return undefined;
  const { name, values } = namedBodyOf(body);
  const hasId = "id" in message;
  return { src, dest, hasId, name, values, body: jsonObjectOf(body) ?? {}, text: text.trim() };
}

/** The position after the brace that closes the first one from `start` on, or the end of the line. */
function endOfObject(line: string, start: number): number {
  let depth = 0;
  let inString = false;
  for (let at = start; at < line.length; at++) {
    const unit = line[at];
    if (unit === '"') inString = !inString;
    else if (inString) at += unit === "\\" ? 1 : 0;
    else if (unit === "{") depth++;
    else if (unit === "}" && --depth === 0) return at + 1;
  }
  return line.length;
}
