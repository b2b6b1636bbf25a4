import { addToGroup } from "../../../platform/index.ts";
import { invariant } from "../../../raft/index.ts";

/**
 * Finds the first of many words in a text that has one character for each byte. A regular expression tries
 * every word at every position, which would take most of the time of reading a long log. Here a table of the
 * words' first bytes rules out nearly every position.
 */
export class WordSearch {
  /** For the hash of a word's first three bytes, a bit for each fourth byte that may follow. */
  readonly #fourthBytes = new Int32Array(1 << 16);
  readonly #wordsByHash = new Map<number, string[]>();

  /** Each list must be nothing but plain words with `|` between them, each of three bytes or more in UTF-8. */
  constructor(lists: readonly RegExp[]) {
    for (const written of new Set(lists.flatMap(({ source }) => source.split("|")))) {
      invariant(!/[[(?*+.^$]/.test(written.replaceAll(/\\./g, "")), `${written} is no plain word`);
      const word = Buffer.from(written.replaceAll(/\\(?:x(..)|u(....)|(.))/g, unescaped)).toString(
        "latin1",
      );
      invariant(word.length >= 3, `${written} is too short to search for`);
      const hash = hashAt(word, 0);
      const bits = word.length === 3 ? ~0 : bitOf(word.charCodeAt(3));
      this.#fourthBytes[hash] = (this.#fourthBytes[hash] ?? 0) | bits;
      addToGroup(this.#wordsByHash, hash, word);
    }
  }

  /** The position of the first word from `from` on; -1 if there is none. */
  find(text: string, from: number): number {
    for (let at = this.#candidate(text, from); at !== -1; at = this.#candidate(text, at + 1)) {
      for (const word of this.#wordsByHash.get(hashAt(text, at)) ?? []) {
        if (text.startsWith(word, at)) return at;
      }
    }
    return -1;
  }

  /** The first position at which a word may begin; -1 if there is none. */
  #candidate(text: string, from: number): number {
    const [fourthBytes, length] = [this.#fourthBytes, text.length];
    if (from + 3 > length) return -1;
    let hash = hashAt(text, from);
    for (let at = from + 3; at < length; at++) {
      const byte = text.charCodeAt(at);
      if (((fourthBytes[hash] ?? 0) & bitOf(byte)) !== 0) return at - 3;
      hash = hashed(hash, byte);
    }
    // A word of three bytes may end the text.
    return length - 3;
  }
}

/** A shift uses only the lowest five bits of its count. They tell all letters apart. */
function bitOf(byte: number): number {
  return 1 << byte;
}

function hashAt(text: string, at: number): number {
  return hashed(hashed(text.charCodeAt(at), text.charCodeAt(at + 1)), text.charCodeAt(at + 2));
}

/** After three more bytes, nothing of a byte is left in the hash. */
function hashed(hash: number, byte: number): number {
  return ((hash << 6) ^ byte) & 0xffff;
}

function unescaped(_escape: string, byte?: string, unit?: string, character?: string): string {
  return character ?? String.fromCharCode(Number.parseInt(byte ?? unit ?? "", 16));
}
