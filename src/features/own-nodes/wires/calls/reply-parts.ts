import type { IncomingMessage } from "node:http";
import { jsonIn } from "./plain-values.ts";

/** Some bytes of a reply. */
export interface ReplyPart {
  readonly bytes: Buffer;
  /** The message in them. Undefined if they only keep the connection alive, as an empty line does. */
  readonly body: Buffer | undefined;
}

export type ReplyHead = Pick<IncomingMessage, "statusCode" | "headers">;

/** Whether the receiver may send a reply in parts, with any time between them. */
export function mayBeStreamed({ statusCode = 0, headers }: ReplyHead): boolean {
  return statusCode === 200 && !("content-length" in headers) && !("content-encoding" in headers);
}

/** Whether the head announces a stream. Such a head is no answer in itself. */
export function announcesStream({ headers }: ReplyHead): boolean {
  return /stream\+json|event-stream|ndjson|jsonl/i.test(headers["content-type"] ?? "");
}

/** Cuts a reply of unknown length into its messages: values of JSON, server-sent events, or pieces of text. */
export class ReplyStreamSplitter {
  readonly #hasEvents: boolean;
  #rest: Buffer = Buffer.alloc(0);

  constructor({ headers }: ReplyHead) {
    this.#hasEvents = /event-stream/i.test(headers["content-type"] ?? "");
  }

  /** The bytes that are no whole message yet. */
  get rest(): Buffer {
    return this.#rest;
  }

  /** The parts that this chunk completes. */
  take(chunk: Buffer): readonly ReplyPart[] {
    this.#rest = Buffer.concat([this.#rest, chunk]);
    const parts: ReplyPart[] = [];
    while (this.#rest.length > 0) {
      const part = this.#hasEvents ? firstEventIn(this.#rest) : firstValueIn(this.#rest);
      if (part === undefined) break;
      parts.push(part);
      this.#rest = this.#rest.subarray(part.bytes.length);
    }
    return parts;
  }
}

function firstEventIn(rest: Buffer): ReplyPart | undefined {
  const ends = ["\n\n", "\n\r\n"].flatMap((gap) => {
    const at = rest.indexOf(gap);
    return at < 0 ? [] : [at + gap.length];
  });
  if (ends.length === 0) return undefined;
  const bytes = rest.subarray(0, Math.min(...ends));
  const lines = bytes.toString().split("\n");
  const data = lines.filter((line) => line.startsWith("data:")).map((line) => line.slice(5).trim());
  return { bytes, body: data.length > 0 ? Buffer.from(data.join("\n")) : undefined };
}

function firstValueIn(rest: Buffer): ReplyPart | undefined {
  const line = rest.subarray(0, rest.indexOf("\n") + 1 || rest.length);
  const first = line.toString().trim().charAt(0);
  if (first === "") return { bytes: line, body: undefined };
  // XML is read when the reply has ended.
  if (first === "<") return undefined;
  const bytes = '{["'.includes(first)
    ? [line, rest].find((each) => jsonIn(each.toString()) !== undefined)
    : rest;
  return bytes && { bytes, body: bytes };
}
