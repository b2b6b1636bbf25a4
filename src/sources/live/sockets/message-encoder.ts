import { charactersOf, type Entry } from "../../../raft/index.ts";
import { encodeFrame, type MessageFrame } from "./frames.ts";

/** A message with fewer characters of commands is cheap to encode, so its text is not kept. */
const minCharacters = 1024;

/**
 * Encodes the messages of one node. A leader sends the same entries to all its peers, one after the other.
 * So the encoder keeps the text of the last entries, and uses it again.
 */
export class MessageEncoder {
  #entries: readonly Entry[] = [];
  #text = "";

  /** The text decodes to the same frame as that of `encodeFrame`. */
  readonly encode = (frame: MessageFrame): string => {
    const { kind, id, message } = frame;
    if (message.kind !== "AppendEntries" || charactersOf(message.entries) < minCharacters) {
      return encodeFrame(frame);
    }
    const { entries, ...others } = message;
    const unclosed = JSON.stringify({ kind, id, message: others }).slice(0, -"}}".length);
    return `${unclosed},"entries":${this.#textOf(entries)}}}`;
  };

  #textOf(entries: readonly Entry[]): string {
    const last = this.#entries;
    if (entries.length !== last.length || entries.some((entry, at) => entry !== last[at])) {
      this.#entries = entries;
      this.#text = JSON.stringify(entries);
    }
    return this.#text;
  }
}
