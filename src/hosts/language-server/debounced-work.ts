import { setTimeout as startTimer } from "node:timers";

/** Does a piece of work when the requests for it have paused, and never two pieces at once. No request is lost. */
export class DebouncedWork {
  readonly #work: () => Promise<void>;
  readonly #maxDelayMillis: number;
  #timer: NodeJS.Timeout | undefined;
  /** When the next piece was first asked for; undefined if none is due. */
  #firstRequestedAt: number | undefined;
  #needsRerun = false;
  #running: Promise<void> | undefined;
  #isClosed = false;

  /** If the requests never pause, the work begins after `maxDelayMillis` anyway. `work` must not reject. */
  constructor(work: () => Promise<void>, maxDelayMillis: number) {
    this.#work = work;
    this.#maxDelayMillis = maxDelayMillis;
  }

  /** The piece that is under way. */
  get running(): Promise<void> | undefined {
    return this.#running;
  }

  get isIdle(): boolean {
    return this.#running === undefined && this.#firstRequestedAt === undefined;
  }

  /** Asks for the work to begin after a pause of `millis`. */
  schedule(millis: number): void {
    const now = performance.now();
    this.#firstRequestedAt ??= now;
    this.#runAfter(
      Math.max(Math.min(millis, this.#firstRequestedAt + this.#maxDelayMillis - now), 0),
    );
  }

  /** Repeats the work after `millis`, unless it was asked for anyway. */
  repeatAfter(millis: number): void {
    if (this.#firstRequestedAt === undefined) this.#runAfter(millis);
  }

  /** Begins the work now, unless it is under way. Resolves when that piece has ended. */
  run(): Promise<void> {
    if (this.#running !== undefined) return this.#running;
    clearTimeout(this.#timer);
    this.#firstRequestedAt = undefined;
    this.#needsRerun = false;
    this.#running = this.#work().finally(() => {
      this.#running = undefined;
      if (this.#needsRerun) this.schedule(0);
    });
    return this.#running;
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
  }

  #runAfter(millis: number): void {
    if (this.#isClosed) return;
    clearTimeout(this.#timer);
    this.#timer = startTimer(() => {
      if (this.#running === undefined) void this.run();
      else this.#needsRerun = true;
    }, millis);
  }
}
