/** The interval is this share of the time since the last change. */
const backoffShare = 1 / 20;
const maxSlowdown = 6;

/** Polls again and again, and less often while nothing changes. Each poll is costly on a network drive. */
export class Poller {
  readonly #poll: () => Promise<void>;
  readonly #minIntervalMillis: number;
  #changedAt = Date.now();
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  /** `poll` must not reject. */
  constructor(poll: () => Promise<void>, minIntervalMillis: number) {
    this.#poll = poll;
    this.#minIntervalMillis = minIntervalMillis;
    this.#schedule();
  }

  /** Returns to the shortest interval after the next poll. */
  onChange(): void {
    this.#changedAt = Date.now();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
  }

  #schedule(): void {
    if (this.#isClosed) return;
    const min = this.#minIntervalMillis;
    const backoff = (Date.now() - this.#changedAt) * backoffShare;
    const interval = Math.min(Math.max(backoff, min), maxSlowdown * min);
    this.#timer = setTimeout(
      () => void this.#poll().then(() => this.#schedule()),
      interval,
    ).unref();
  }
}
