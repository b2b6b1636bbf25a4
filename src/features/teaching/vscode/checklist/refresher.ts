/** After work that took long, the pause is that much longer. So the work leaves the CPU to the cluster. */
const restPerWork = 2;
/** Work also takes long if the computer stalls or sleeps. Without a limit, the list would then stand still. */
const restMillis = { min: 300, max: 800 };
/** An entry is stored, committed and applied on all nodes within a heartbeat or so. */
const burstMillis = 800;

/** A user waits for an `urgent` request, so it skips the pause. A `burst` is the first of several, and waits for the others. */
export type Urgency = "urgent" | "normal" | "burst";

/** Does slow work again after it was asked for, one piece at a time. No request is lost. */
export class Refresher {
  readonly #work: (signal: AbortSignal) => Promise<void>;
  readonly #stopping = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isWorking = false;
  #isAsked = false;
  #isUrgent = false;

  /** `work` must not reject. */
  constructor(work: (signal: AbortSignal) => Promise<void>) {
    this.#work = work;
  }

  /** True if a request has come since the last piece of work began. */
  get isAsked(): boolean {
    return this.#isAsked;
  }

  ask(urgency: Urgency = "normal"): void {
    const isUrgent = urgency === "urgent";
    this.#isAsked = true;
    this.#isUrgent ||= isUrgent;
    if (!this.#isWorking && (isUrgent || this.#timer === undefined))
      this.#workAfter(urgency === "burst" ? burstMillis : 0);
  }

  dispose(): void {
    this.#stopping.abort();
    clearTimeout(this.#timer);
  }

  #workAfter(millis: number): void {
    clearTimeout(this.#timer);
    if (!this.#stopping.signal.aborted)
      this.#timer = setTimeout(() => void this.#workIfAsked(), millis);
  }

  async #workIfAsked(): Promise<void> {
    this.#timer = undefined;
    if (!this.#isAsked) return;
    this.#isAsked = false;
    this.#isUrgent = false;
    this.#isWorking = true;
    const began = performance.now();
    await this.#work(this.#stopping.signal);
    this.#isWorking = false;
    this.#workAfter(this.#restAfter(performance.now() - began));
  }

  #restAfter(workMillis: number): number {
    if (this.#isUrgent) return 0;
    return Math.min(Math.max(restMillis.min, restPerWork * workMillis), restMillis.max);
  }
}
