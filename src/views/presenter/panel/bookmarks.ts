import type { Bookmark } from "../../../run/index.ts";

/** The bookmarks of one run, in the order of its moments. Each moment has at most one. */
export class Bookmarks {
  #items: readonly Bookmark[];

  constructor(items: readonly Bookmark[] = []) {
    this.#items = items.toSorted((one, other) => one.seq - other.seq);
  }

  get items(): readonly Bookmark[] {
    return this.#items;
  }

  at(seq: number): Bookmark | undefined {
    return this.#items.find((each) => each.seq === seq);
  }

  /** Marks a moment. If it was marked before, the new text takes the place of the old one. */
  set(bookmark: Bookmark): void {
    const others = this.#items.filter(({ seq }) => seq !== bookmark.seq);
    this.#items = [...others, bookmark].toSorted((one, other) => one.seq - other.seq);
  }

  /** Returns the removed bookmark; undefined if the moment was not marked. */
  remove(seq: number): Bookmark | undefined {
    const removed = this.at(seq);
    this.#items = this.#items.filter((each) => each !== removed);
    return removed;
  }

  /**
   * The next bookmark after a moment, or the last one before it. At either end of the run, the
   * search continues at the other end.
   */
  adjacent(seq: number, direction: 1 | -1): Bookmark | undefined {
    const items = this.#items;
    return direction === 1
      ? (items.find((each) => each.seq > seq) ?? items[0])
      : (items.findLast((each) => each.seq < seq) ?? items.at(-1));
  }
}
