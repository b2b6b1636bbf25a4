/** Calls `callback` soon after `schedule`, but at most once in `millis`. */
export class Throttle {
  readonly #callback: () => void;
  readonly #millis: number;
  #isScheduled = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(millis: number, callback: () => void) {
    this.#millis = millis;
    this.#callback = callback;
  }

  schedule(): void {
    this.#isScheduled = true;
    if (this.#timer === undefined) this.#wait(0);
  }

  dispose(): void {
    clearTimeout(this.#timer);
  }

  #wait(millis: number): void {
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      if (!this.#isScheduled) return;
      this.#isScheduled = false;
      this.#wait(this.#millis);
      this.#callback();
    }, millis);
  }
}
