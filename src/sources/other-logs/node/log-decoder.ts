import { StringDecoder } from "node:string_decoder";
import { encodingOf } from "../../../platform/index.ts";

/**
 * Turns the pieces of a log into UTF-8 with `\n` at the end of each line. The result has one character for
 * each byte (Latin-1), which is fast. Only the lines about Raft are decoded later.
 */
export class LogDecoder {
  /** Reads UTF-16; null for UTF-8. */
  #decoder: InstanceType<typeof TextDecoder> | null = null;
  #isFirst = true;
  /** The character that ends the lines; null until a line has ended. */
  #lineEnd: "\n" | "\r" | null = null;
  readonly #utf8 = new StringDecoder();

  get isUtf16(): boolean {
    return this.#decoder !== null;
  }

  decode(piece: Uint8Array): string {
    const isMarked = this.#isFirst && piece[0] === 0xef && piece[1] === 0xbb && piece[2] === 0xbf;
    if (this.#isFirst && encodingOf(piece) !== "utf-8")
      this.#decoder = new TextDecoder(encodingOf(piece));
    this.#isFirst = false;
    const bytes =
      this.#decoder === null
        ? Buffer.from(piece.buffer, piece.byteOffset, piece.length)
        : Buffer.from(this.#decoder.decode(piece, { stream: true }));
    // A no-break space would hide a phrase such as "newer term" from the search for words.
    const text = bytes.toString("latin1", isMarked ? 3 : 0).replaceAll("\u00C2\u00A0", " ");
    this.#lineEnd ??= text.includes("\n") ? "\n" : /\r[^\r]/.test(text) ? "\r" : null;
    return this.#lineEnd === "\r" ? text.replaceAll(/\r\n?/g, "\n") : text;
  }

  /** As `decode`, but the result has the real characters. A copy from a web page gets its plain spaces back. */
  decodeText(piece: Uint8Array): string {
    return this.#utf8.write(Buffer.from(this.decode(piece), "latin1")).replaceAll("\u00A0", " ");
  }
}
