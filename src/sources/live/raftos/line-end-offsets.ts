import type { LogIndex } from "../../../raft/index.ts";

/** Old entries are forgotten this many at a time. */
const forgottenAtOnce = 1000;

/** Remembers where the lines of a `.log` end, so that the file can be cut after any entry of the log. */
export class LineEndOffsets {
  /** The entry before the first line here. Its own line ends at `#base`. */
  #start: LogIndex;
  #base: number;
  readonly #ends: number[];

  constructor(start: LogIndex, base: number, ends: number[] = []) {
    this.#start = start;
    this.#base = base;
    this.#ends = ends;
  }

  /** The entry of the last line. */
  get last(): LogIndex {
    return this.#start + this.#ends.length;
  }

  /** Where the last line ends. */
  get end(): number {
    return this.#ends.at(-1) ?? this.#base;
  }

  add(line: string): void {
    this.#ends.push(this.end + Buffer.byteLength(line));
  }

  /** Removes the lines after this entry. False if there are none. */
  cutAfter(entry: LogIndex): boolean {
    if (entry >= this.last) return false;
    this.#ends.length = entry - this.#start;
    return true;
  }

  /** The lines up to this entry will never be cut. */
  keepUpTo(entry: LogIndex): void {
    const kept = entry - this.#start;
    const base = this.#ends[kept - 1];
    if (kept < forgottenAtOnce || base === undefined) return;
    this.#base = base;
    this.#start = entry;
    this.#ends.splice(0, kept);
  }
}
