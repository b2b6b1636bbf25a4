/** Cuts a stream of bytes into lines. It keeps at most `limit` bytes of a line. */
export class LineSplitter {
  readonly #limit: number;
  readonly #take: (line: string, isCut: boolean) => void;
  #pieces: Buffer[] = [];
  #bytes = 0;
  /** The beginning of this line was given out already, and its rest is left out. */
  #isSkipping = false;

  constructor(limit: number, take: (line: string, isCut: boolean) => void) {
    this.#limit = limit;
    this.#take = take;
  }

  add(chunk: Buffer): void {
    let start = 0;
    for (let end = chunk.indexOf(10); end >= 0; end = chunk.indexOf(10, start)) {
      this.#keep(chunk.subarray(start, end));
      if (!this.#isSkipping) this.#give(false);
      this.#isSkipping = false;
      start = end + 1;
    }
    this.#keep(chunk.subarray(start));
  }

  /** Gives out a last line that has no line end. */
  end(): void {
    if (this.#bytes > 0) this.#give(false);
  }

  #keep(piece: Buffer): void {
    if (this.#isSkipping || piece.length === 0) return;
    const kept = piece.subarray(0, this.#limit - this.#bytes);
    this.#pieces.push(kept);
    this.#bytes += kept.length;
    if (kept.length === piece.length) return;
    this.#isSkipping = true;
    this.#give(true);
  }

  #give(isCut: boolean): void {
    const line = Buffer.concat(this.#pieces).toString();
    this.#pieces = [];
    this.#bytes = 0;
    this.#take(line.endsWith("\r") ? line.slice(0, -1) : line, isCut);
  }
}
