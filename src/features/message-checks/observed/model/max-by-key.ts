/** The highest term or index that was noted for each key; 0 until one is noted. */
export class MaxByKey<Key> {
  readonly #values = new Map<Key, number>();

  of(key: Key): number {
    return this.#values.get(key) ?? 0;
  }

  raise(key: Key, value: number): void {
    this.#values.set(key, Math.max(this.of(key), value));
  }

  /** The keys whose value has been raised to this one or beyond. */
  reaching(value: number): readonly Key[] {
    return [...this.#values.keys()].filter((key) => this.of(key) >= value);
  }

  highestFirst(): readonly number[] {
    return [...this.#values.values()].toSorted((one, other) => other - one);
  }
}
