/** Limits a search to a number of steps, and to the time until `isOver` returns true. */
export class StepBudget {
  #steps: number;
  readonly #isOver: () => boolean;
  #untilAsked = 0;

  /** Calls `isOver` at the first step, and then only once in many steps, so it may read a clock. */
  constructor(steps: number, isOver: () => boolean = () => false) {
    this.#steps = steps;
    this.#isOver = isOver;
  }

  get isUsedUp(): boolean {
    return this.#steps <= 0;
  }

  /** Uses up this many steps. Returns whether any are left. */
  take(steps: number): boolean {
    this.#steps -= steps;
    this.#untilAsked -= steps;
    if (this.#untilAsked <= 0) {
      this.#untilAsked = stepsBetween;
      if (this.#isOver()) this.#steps = 0;
    }
    return !this.isUsedUp;
  }
}

/** The steps from one call of `isOver` to the next. They take about a millisecond. */
const stepsBetween = 256;
