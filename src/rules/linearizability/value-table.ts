/**
 * A value that a key can have. The same value is always the same object.
 *
 * The texts that occur in responses are numbered. This value is one of the texts from `start` up to
 * `end`, or can grow into them; `end` itself does not count.
 */
export interface InternedValue {
  readonly id: number;
  readonly start: number;
  readonly end: number;
  readonly length: number;
}

/**
 * The values of one key, as far as responses can tell them apart. A value that occurs in no response,
 * and cannot grow into one that does, is always `unseen`.
 */
export class ValueTable {
  /** Whether text is ever appended. If not, a value cannot grow into another. */
  readonly grow: boolean;
  /** The value of a key that was never written. */
  readonly none: InternedValue;
  readonly unseen: InternedValue;
  /**
   * The texts, numbered from 1. If values can grow, texts with the same beginning are neighbours.
   */
  readonly #texts: readonly string[];
  readonly #byText = new Map<string, InternedValue>();
  readonly #byKey = new Map<number, InternedValue>();
  #made = 2;

  /** `seen` are the texts that occur in responses. */
  constructor(seen: Iterable<string>, grow: boolean) {
    this.grow = grow;
    const texts = [...new Set(seen)];
    this.#texts = grow ? texts.toSorted((one, other) => (one < other ? -1 : 1)) : texts;
    const end = texts.length + 1;
    this.none = { id: 0, start: 0, end: grow ? end : 1, length: 0 };
    this.unseen = { id: 1, start: end, end: end + 1, length: 0 };
    if (grow) return;
    for (const [i, text] of texts.entries()) {
      this.#byText.set(text, { id: this.#made++, start: i + 1, end: i + 2, length: text.length });
    }
  }

  /** How many numbers there are: one for each text, one for no value and one for all unseen. */
  get count(): number {
    return this.#texts.length + 2;
  }

  of(text: string | null): InternedValue {
    if (text === null) return this.none;
    const known = this.#byText.get(text);
    if (known !== undefined || !this.grow) return known ?? this.unseen;
    const value = this.#longer({ start: 1, end: this.#texts.length + 1, length: 0 }, text);
    this.#byText.set(text, value);
    return value;
  }

  /** The value with this text added to its end. */
  appended(value: InternedValue, text: string): InternedValue {
    if (value === this.none) return this.of(text);
    return value === this.unseen ? value : this.#longer(value, text);
  }

  /**
   * Takes the texts that begin with the value. Returns the next `wanted` characters of each,
   * without repetition.
   */
  following({ start, end, length }: InternedValue, wanted: number): readonly string[] {
    const found: string[] = [];
    for (let at = start; at < end;) {
      const part = this.#partOf(at, length, length + wanted);
      if (part.length === wanted) found.push(part);
      at = partitionPoint(
        (each) => this.#partOf(each, length, length + wanted) === part,
        at + 1,
        end,
      );
    }
    return found;
  }

  /**
   * Adds `text` to a value. Looks only among the texts that begin with the shorter value.
   */
  #longer({ start, end, length }: Omit<InternedValue, "id">, text: string): InternedValue {
    const whole = length + text.length;
    const first = partitionPoint((at) => this.#partOf(at, length, whole) < text, start, end);
    const last = partitionPoint((at) => this.#partOf(at, length, whole) === text, first, end);
    if (first === last) return this.unseen;
    // Two values of the same length that begin the same texts are the same value.
    const key = whole * this.count + first;
    let value = this.#byKey.get(key);
    if (value === undefined) {
      value = { id: this.#made++, start: first, end: last, length: whole };
      this.#byKey.set(key, value);
    }
    return value;
  }

  #partOf(at: number, start: number, end: number): string {
    return this.#texts[at - 1]?.slice(start, end) ?? "";
  }
}

/**
 * The first position for which `holds` returns false, by binary search. It must return false for all
 * later positions, too.
 */
export function partitionPoint(holds: (at: number) => boolean, start: number, end: number): number {
  let [low, high] = [start, end];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
