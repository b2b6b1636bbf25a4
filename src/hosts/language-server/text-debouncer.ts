/** The text of a file; null if the file does not exist. */
export type FileTextOrMissing = string | null;

/**
 * Decides when the new text of a file counts.
 *
 * raftos empties a file and then writes it again, many times a second. It also appends an entry in several
 * writes. Between two writes the file is empty or ends in half a line, and reporting that as a mistake would
 * be a false positive. So a text that looks unfinished must stay so for some time before it counts.
 */
export class TextDebouncer {
  readonly #settleMillis: number;
  #settledText: FileTextOrMissing;
  #since: number | null = null;

  /** `settledText` is the text that counts now. An unfinished text counts after `settleMillis` milliseconds. */
  constructor(settledText: FileTextOrMissing, settleMillis: number) {
    this.#settledText = settledText;
    this.#settleMillis = settleMillis;
  }

  /** The text that counts now. */
  get settledText(): FileTextOrMissing {
    return this.#settledText;
  }

  /**
   * Returns how many milliseconds to wait before this text counts; 0 if it counts now. A text that was
   * written long ago counts at once.
   */
  observe(text: FileTextOrMissing, now: number, modified = now): number {
    if (now - modified >= this.#settleMillis || !isUnfinished(this.#settledText, text)) {
      return this.#settle(text);
    }
    this.#since ??= now;
    const left = this.#since + this.#settleMillis - now;
    return left > 0 ? left : this.#settle(text);
  }

  #settle(text: FileTextOrMissing): 0 {
    this.#settledText = text;
    this.#since = null;
    return 0;
  }
}

/** True if the new text looks as if a program is still writing it. */
function isUnfinished(old: FileTextOrMissing, text: FileTextOrMissing): boolean {
  if (text === null || text === "") return old !== text;
  if (old !== null && text.length < old.length && old.startsWith(text)) return true;
  return !endsAs(old === null || old === "" ? text.charAt(0) : old.slice(-1), text);
}

/**
 * Checks if a text ends like a complete file. `character` shows the format of the file: it is the last
 * character of the old text, or the first character of a new file.
 */
function endsAs(character: string, text: string): boolean {
  switch (character) {
    case "\n":
      return text.endsWith("\n");
    case "{":
    case "}":
      return text.endsWith("}") || text.endsWith("\n");
    default:
      return true;
  }
}
