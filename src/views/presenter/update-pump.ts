/** The thing that a page shows, and the updates about it. */
export interface UpdateSource<Update> {
  /** True while the run goes on by itself, so there are updates without a request. */
  readonly runs: boolean;
  /**
   * The next update; undefined if the page knows everything; `later` if other work should come
   * first. `isRequested` is false if only time has passed since the last call.
   */
  next(isRequested: boolean): Update | "later" | undefined;
}

export interface UpdatePumpOptions<Update> {
  /** The thing that the page shows now; undefined if there is none. */
  readonly subject: () => UpdateSource<Update> | undefined;
  /** The update to send while there is nothing to show. */
  readonly closed: () => Update;
  /** The minimum time between two updates. */
  readonly restMillis: () => number;
  /** Sends an update to the page. Settles when the page has it or will never get it. */
  readonly post: (update: Update) => PromiseLike<unknown>;
  readonly isVisible: () => boolean;
  /** Called after an error. The page gets no more updates until `reset` is called. */
  readonly failed: (error: unknown) => void;
  /** Real time in milliseconds, from any origin. */
  readonly now: () => number;
}

/**
 * Sends updates to a page: with a pause of `restMillis` between them, one at a time, and none while
 * the page is hidden. It sleeps until `requestUpdate` is called, so that a cluster at rest costs nothing.
 */
export class UpdatePump<Update> {
  readonly #options: UpdatePumpOptions<Update>;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isRequested = false;
  /** The update that was sent but has not arrived yet. */
  #inFlight: Update | undefined;
  #isDisposed = false;
  #hasFailed = false;
  /**
   * When the page last got an update, or when we last looked for one while the run went on by
   * itself.
   */
  #sentAt = Number.NEGATIVE_INFINITY;
  #lastClosedJson = "";

  constructor(options: UpdatePumpOptions<Update>) {
    this.#options = options;
  }

  /** Call this if something may have changed. */
  requestUpdate(): void {
    this.#isRequested = true;
    this.#schedule();
  }

  /** The page has lost everything, so it needs the next update in any case. */
  reset(): void {
    this.#lastClosedJson = "";
    this.#hasFailed = false;
    // This update was sent to the page before. It no longer matters whether that page gets it.
    this.#inFlight = undefined;
    this.requestUpdate();
  }

  dispose(): void {
    this.#isDisposed = true;
    clearTimeout(this.#timer);
  }

  #schedule(): void {
    if (this.#timer !== undefined || this.#inFlight !== undefined) return;
    if (this.#isDisposed || this.#hasFailed) return;
    const { now, isVisible, restMillis } = this.#options;
    if (!isVisible()) return;
    const wait = Math.max(0, this.#sentAt + restMillis() - now());
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#pump().catch((error: unknown) => {
        // The same error would come again with every event.
        this.#hasFailed = true;
        this.#options.failed(error);
      });
    }, wait);
  }

  async #pump(): Promise<void> {
    const { subject: subjectNow, isVisible, now, post } = this.#options;
    if (!isVisible() || this.#isDisposed) return;
    const isRequested = this.#isRequested;
    this.#isRequested = false;
    const subject = subjectNow();
    const update = subject === undefined ? this.#nextClosedUpdate() : subject.next(isRequested);
    if (update === "later") return this.requestUpdate();
    if (subject !== undefined) this.#lastClosedJson = "";
    if (update !== undefined || subject?.runs === true) this.#sentAt = now();
    if (update !== undefined) {
      this.#inFlight = update;
      await post(update);
      if (this.#inFlight === update) this.#inFlight = undefined;
    }
    if (this.#isRequested || subjectNow()?.runs === true) this.#schedule();
  }

  #nextClosedUpdate(): Update | undefined {
    const update = this.#options.closed();
    const json = JSON.stringify(update);
    if (json === this.#lastClosedJson) return undefined;
    this.#lastClosedJson = json;
    return update;
  }
}
