import type { Millis } from "../../raft/index.ts";

/** The rate of a correct clock. */
const trueRate = 1000;

/**
 * The clock of a node. It may run too fast or too slowly, and it may jump. It shows whole milliseconds,
 * like the true time.
 */
export class NodeClock {
  readonly #trueTime: () => Millis;
  /** The clock counts this many milliseconds during one true second. */
  #rate = trueRate;
  /** What the clock showed when it was last changed. `#since` is the true time of that change. */
  #baseTime: Millis;
  #since: Millis;

  /** The clock begins with the true time plus `ahead`. */
  constructor(trueTime: () => Millis, ahead: Millis = 0) {
    this.#trueTime = trueTime;
    this.#since = trueTime();
    this.#baseTime = this.#since + ahead;
  }

  now(): Millis {
    // A simulation can continue the run of a live cluster, whose times have fractions of a millisecond. A
    // correct clock must keep them.
    if (this.#rate === trueRate) return this.#trueTime() + (this.#baseTime - this.#since);
    return this.#baseTime + Math.floor(((this.#trueTime() - this.#since) * this.#rate) / trueRate);
  }

  /** The true time at which this clock will show `time`, if nobody changes the clock before. */
  toTrueTime(time: Millis): Millis {
    if (this.#rate === trueRate) return time - (this.#baseTime - this.#since);
    return this.#since + Math.ceil(((time - this.#baseTime) * trueRate) / this.#rate);
  }

  /** From now on, the clock counts `rate` milliseconds during one true second. */
  setRate(rate: number): void {
    this.#set(this.now());
    this.#rate = rate;
  }

  /** Moves the clock forward, or back if `by` is negative. It never shows less than 0. */
  jump(by: Millis): void {
    this.#set(Math.max(0, this.now() + by));
  }

  #set(time: Millis): void {
    this.#baseTime = time;
    this.#since = this.#trueTime();
  }
}
