const firstDelayMillis = 250;
const maxDelayMillis = 2000;

/** Repeats a failed write, even if nothing new comes to be written. It never keeps the process alive. */
export class RetryTimer {
  readonly #retry: () => void;
  #delayMillis = firstDelayMillis;
  #timer: NodeJS.Timeout | undefined;

  constructor(retry: () => void) {
    this.#retry = retry;
  }

  /** Call this after a failure. The delay grows with each failure in a row. */
  schedule(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.#retry, this.#delayMillis).unref();
    this.#delayMillis = Math.min(2 * this.#delayMillis, maxDelayMillis);
  }

  /** Call this after a success, and when the file is closed. */
  cancel(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#delayMillis = firstDelayMillis;
  }
}
