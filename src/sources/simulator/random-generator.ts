import { draw, type Millis } from "../../raft/index.ts";

/** A range of times. Each whole number from `min` to `max` is equally probable. */
export interface TimeRange {
  readonly min: Millis;
  readonly max: Millis;
}

/** Random numbers. The same seed always gives the same numbers. */
export class RandomGenerator {
  #state: number;

  constructor(seed: number) {
    this.#state = seed;
  }

  /** A number in [0, 1). */
  next(): number {
    const { value, next } = draw(this.#state);
    this.#state = next;
    return value;
  }

  /** Returns true with this probability. For a probability of 0, it takes no random number. */
  happens(probability: number): boolean {
    return probability > 0 && this.next() < probability;
  }

  /** A whole number in [0, below). */
  below(below: number): number {
    return Math.floor(this.next() * below);
  }

  within({ min, max }: TimeRange): Millis {
    return min + this.below(max - min + 1);
  }

  /** A seed for other random numbers. */
  seed(): number {
    return this.below(2 ** 32);
  }

  pick<T>(choices: readonly T[]): T | undefined {
    return choices[this.below(choices.length)];
  }
}
