/** The least pause between two pieces of work, in milliseconds. */
const leastRest = 300;
/** After work that took long, the pause is that much longer. So the work never takes a whole processor. */
const restPerWork = 2;

/** Does slow work again after it was asked for, one piece at a time. No request is lost. */
export class Refresher {
  readonly #work: (signal: AbortSignal) => Promise<void>;
  readonly #stopping = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isAsked = false;

  /** `work` must not reject. */
  constructor(work: (signal: AbortSignal) => Promise<void>) {
    this.#work = work;
  }

  /** True if a request has come since the last piece of work began. */
  get isAsked(): boolean {
    return this.#isAsked;
  }

  ask(): void {
    this.#isAsked = true;
    if (this.#timer === undefined) this.#workAfter(0);
  }

  dispose(): void {
    this.#stopping.abort();
    clearTimeout(this.#timer);
  }

  #workAfter(millis: number): void {
    if (!this.#stopping.signal.aborted)
      this.#timer = setTimeout(() => void this.#workIfAsked(), millis);
  }

  async #workIfAsked(): Promise<void> {
    if (!this.#isAsked) {
      this.#timer = undefined;
      return;
    }
    this.#isAsked = false;
    const began = Date.now();
    await this.#work(this.#stopping.signal);
    this.#workAfter(Math.max(leastRest, restPerWork * (Date.now() - began)));
  }
}
