/**
 * A list that grows at its end and forgets its oldest items. Every item keeps its number, even when older
 * items are forgotten.
 */
export class SlidingList<Item> {
  readonly #items: Item[];
  #forgotten: number;

  /** `forgotten` is the number of forgotten items before `items`. */
  constructor(items: readonly Item[] = [], forgotten = 0) {
    this.#items = [...items];
    this.#forgotten = forgotten;
  }

  /** The number that the next item will get. */
  get end(): number {
    return this.#forgotten + this.#items.length;
  }

  /** The items that are not forgotten. This is no copy: it changes with the list. */
  get items(): readonly Item[] {
    return this.#items;
  }

  get newest(): Item | undefined {
    return this.#items.at(-1);
  }

  push(item: Item): void {
    this.#items.push(item);
  }

  /** The items with the number `from` or a higher one. */
  since(from: number): readonly Item[] {
    return this.#items.slice(Math.max(from - this.#forgotten, 0));
  }

  /** A copy of the list as it was when its `end` had this value. */
  upTo(end: number): SlidingList<Item> {
    return new SlidingList(
      this.#items.slice(0, Math.max(end - this.#forgotten, 0)),
      this.#forgotten,
    );
  }

  forgetFirst(count: number): void {
    if (count <= 0) return;
    // We change the array itself. A new array would have no free space, so the next `push` would copy it
    // again.
    this.#items.splice(0, count);
    this.#forgotten += count;
  }
}

/**
 * The index of the first item for which `isAfter` is true, or the length if there is none. `isAfter` must
 * be false for all items before that one and true for all later ones.
 */
export function firstIndexAfter<Item>(
  items: readonly Item[],
  isAfter: (item: Item) => boolean,
): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const item = items[middle];
    if (item !== undefined && isAfter(item)) high = middle;
    else low = middle + 1;
  }
  return low;
}
