/** This many terms are remembered. Messages of older terms have hardly any chance to be still under way. */
export const maxRememberedTerms = 256;

/**
 * Holds values for the newest keys, at most `limit` of them. The oldest key is forgotten first, so a long run
 * fits into memory. With `slotsOf`, a large value takes several slots. The newest value always stays.
 */
export class BoundedMap<Key, Value> {
  readonly #values = new Map<Key, Value>();
  readonly #limit: number;
  readonly #slotsOf: (value: Value) => number;
  #usedSlots = 0;

  constructor(limit: number, slotsOf: (value: Value) => number = () => 1) {
    this.#limit = limit;
    this.#slotsOf = slotsOf;
  }

  get(key: Key): Value | undefined {
    return this.#values.get(key);
  }

  /** If the key is known already, it keeps its position and does not become newer. */
  set(key: Key, value: Value): void {
    this.#usedSlots += this.#slotsOf(value) - this.#slotsAt(key);
    this.#values.set(key, value);
    if (this.#usedSlots <= this.#limit) return;
    for (const oldest of this.#values.keys()) {
      if (this.#usedSlots <= this.#limit || this.#values.size === 1) return;
      this.delete(oldest);
    }
  }

  delete(key: Key): void {
    this.#usedSlots -= this.#slotsAt(key);
    this.#values.delete(key);
  }

  #slotsAt(key: Key): number {
    const value = this.#values.get(key);
    return value === undefined ? 0 : this.#slotsOf(value);
  }
}
