import { runInThread, type ThreadChannel, type ThreadSpec } from "../../../platform/node/index.ts";
import type { Millis } from "../../../raft/index.ts";
import {
  checkLab,
  type CheckOutcome,
  type CheckProgressMessage,
  type CheckTask,
} from "./check-lab.ts";

type WorkerRequest = CheckTask | "stop";

type WorkerMessage =
  | CheckProgressMessage
  | { readonly kind: "ready" }
  | { readonly kind: "ended"; readonly end: CheckOutcome };

/** How long a stopped check may take to end. After that, its thread is terminated. */
const stopTimeoutMillis: Millis = 5000;

/** An unused thread gives its memory back after this time. */
const idleTimeoutMillis: Millis = 15 * 60_000;

/**
 * Runs one check after the other in the same thread. A new thread must first load our code and the parser for Go,
 * which would add about half to the wait after each save.
 */
export class CheckWorker {
  readonly #closing = new AbortController();
  readonly #ready: Promise<void>;
  readonly #exited: Promise<CheckOutcome>;
  #send = (_request: WorkerRequest): void => {};
  #onMessage = (_message: WorkerMessage): void => {};
  #timeout: NodeJS.Timeout | undefined;

  /** `thread` serves `checkJob`. */
  constructor(thread: ThreadSpec) {
    this.#ready = new Promise((resolve) => void (this.#onMessage = () => resolve()));
    this.#exited = this.#runThread(thread);
    // A running check reports the error.
    this.#exited.catch(() => this.close());
  }

  get isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  /** Two calls must not overlap. */
  async check(
    task: CheckTask,
    signal: AbortSignal,
    onMessage: (message: CheckProgressMessage) => void,
  ): Promise<CheckOutcome> {
    clearTimeout(this.#timeout);
    const stop = (): void => {
      this.#send("stop");
      this.#closeAfter(stopTimeoutMillis);
    };
    try {
      await Promise.race([this.#ready, this.#exited]);
      if (signal.aborted) return { kind: "stopped" };
      const ended = new Promise<CheckOutcome>((resolve) => {
        this.#onMessage = (message) => {
          if (message.kind === "ended") resolve(message.end);
          else if (message.kind !== "ready") onMessage(message);
        };
      });
      this.#send(task);
      signal.addEventListener("abort", stop);
      return await Promise.race([ended, this.#exited]);
    } finally {
      signal.removeEventListener("abort", stop);
      this.#closeAfter(idleTimeoutMillis);
    }
  }

  /** Terminates the thread. Stop a running check first, so that it can save its result. */
  close(): void {
    clearTimeout(this.#timeout);
    this.#closing.abort();
  }

  #closeAfter(millis: Millis): void {
    clearTimeout(this.#timeout);
    this.#timeout = setTimeout(() => this.close(), millis).unref();
  }

  async #runThread(thread: ThreadSpec): Promise<CheckOutcome> {
    try {
      await runInThread<WorkerMessage, never>(thread, null, {
        signal: this.#closing.signal,
        onMessage: (message) => this.#onMessage(message),
        connect: (send) => void (this.#send = send),
      });
    } catch (error) {
      if (!this.isClosed) throw error;
    }
    return { kind: "stopped" };
  }
}

/** The thread's side of a `CheckWorker`. It ends only by an error. */
export function checkJob(_task: null, link: ThreadChannel<WorkerMessage>): Promise<never> {
  return new Promise((_resolve, reject) => {
    let stop = new AbortController();
    link.onRequest((request: WorkerRequest) => {
      if (request === "stop") return stop.abort();
      stop = new AbortController();
      const signal = AbortSignal.any([link.signal, stop.signal]);
      checkLab(request, { signal, send: (message) => link.send(message) }).then(
        (end) => link.send({ kind: "ended", end }),
        reject,
      );
    });
    link.send({ kind: "ready" });
  });
}
