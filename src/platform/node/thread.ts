import { on, once } from "node:events";
import { setImmediate } from "node:timers/promises";
import { getHeapStatistics } from "node:v8";
import {
  parentPort,
  Worker,
  workerData,
  type MessagePort,
  type ResourceLimits,
} from "node:worker_threads";
import { hasErrorCode } from "./errors.ts";

/**
 * Work for a thread of its own.
 * It may send messages before its result, such as its progress or a pack of events.
 * Its task, its messages and its result are plain data.
 */
export type Job<Task, Message, Result> = (
  task: Task,
  channel: ThreadChannel<Message>,
) => Promise<Result>;

/** A job's end of the channel to the thread that started it. */
export interface ThreadChannel<Message> {
  /** Aborts when the job must stop. */
  readonly signal: AbortSignal;
  send(message: Message): void;
  /** Backpressure: resolves when the send queue is empty. Undefined if it is empty already. */
  drain(): Promise<void> | undefined;
  /** Registers the listener for requests. The job must send a message before it can expect any. */
  onRequest(listener: (request: never) => void): void;
}

/** Where a job is: the path of a module that calls `serveJobs`, and the job's name there. */
export interface ThreadSpec {
  readonly module: string;
  readonly job: string;
  /** The limit of its heap, in place of the default. */
  readonly heapMegabytes?: number;
}

export interface ThreadOptions<Message> {
  readonly signal: AbortSignal;
  /** Called for each worker message, in order. Other work can run between two messages. */
  readonly onMessage?: (message: Message) => void;
  /** Called once, with a function that sends a request to the job while it works. A request is plain data. */
  readonly connect?: (send: (request: unknown) => void) => void;
  /** How long a stopped job may take to clean up. After that, or by default at once, its thread is ended. */
  readonly stopTimeoutMillis?: number;
}

type ThreadMessage<Message, Result> =
  | { readonly kind: "message"; readonly message: Message }
  | { readonly kind: "result"; readonly result: Result };

/** The parent acknowledges each message, so that the channel needs no shared memory. */
type ParentMessage<Request = unknown> = "ack" | "stop" | { readonly request: Request };

/** The job has filled its heap, and its thread has ended. The message is for the user. */
export class ThreadOutOfMemory extends Error {
  override readonly name = "ThreadOutOfMemory";

  constructor(cause: unknown) {
    super("Raft Lab ran out of memory.", { cause });
  }
}

/**
 * A submission at the limits of marking needs less than half of this. In VS Code, all threads share 4 GB of
 * heap. So with Node's own limit of 4 GB, the whole extension host would run out of memory first.
 */
const maxHeapMegabytes = 2048;

function limitsFor(heapMegabytes = maxHeapMegabytes): ResourceLimits {
  // On a small computer, Node's own limit is lower.
  const ownMegabytes = getHeapStatistics().heap_size_limit / 2 ** 20;
  return {
    maxOldGenerationSizeMb: Math.min(heapMegabytes, ownMegabytes),
    // Node ends the whole process if a thread passes its limit by more than 16 MB at once. One collection
    // can move a third of the young generation to the old one.
    maxYoungGenerationSizeMb: 24,
  };
}

/**
 * Runs a job in a new thread. Rejects with the job's error, or with the signal's reason if it was stopped.
 *
 * @throws ThreadOutOfMemory
 */
export async function runInThread<Message, Result>(
  { module, job, heapMegabytes }: ThreadSpec,
  task: unknown,
  { signal, onMessage, connect, stopTimeoutMillis = 0 }: ThreadOptions<Message>,
): Promise<Result> {
  signal.throwIfAborted();
  const worker = new Worker(module, {
    workerData: { job, task },
    resourceLimits: limitsFor(heapMegabytes),
  });
  connect?.((request) => worker.postMessage({ request } satisfies ParentMessage));
  let stopTimer: NodeJS.Timeout | undefined;
  const stop = (): void => {
    worker.postMessage("stop" satisfies ParentMessage);
    stopTimer = setTimeout(() => void worker.terminate(), stopTimeoutMillis);
  };
  signal.addEventListener("abort", stop, { once: true });
  try {
    for await (const [message] of on(worker, "message", { close: ["exit"] })) {
      if (stopTimeoutMillis === 0) signal.throwIfAborted();
      const received: ThreadMessage<Message, Result> = message;
      if (received.kind === "result") return received.result;
      onMessage?.(received.message);
      worker.postMessage("ack" satisfies ParentMessage);
      await setImmediate();
    }
    throw new Error(`the thread of the job "${job}" ended too early`);
  } catch (error) {
    signal.throwIfAborted();
    throw hasErrorCode(error, "ERR_WORKER_OUT_OF_MEMORY") ? new ThreadOutOfMemory(error) : error;
  } finally {
    signal.removeEventListener("abort", stop);
    clearTimeout(stopTimer);
    await worker.terminate();
  }
}

/** Loads one job. Its task and its messages are not checked here: both ends of the channel are our own code. */
export type JobLoader = () => Promise<
  (task: never, channel: ThreadChannel<unknown>) => Promise<unknown>
>;

/** Does the job for which `runInThread` has started this thread. If the job fails, so does the thread. */
export async function serveJobs(jobs: Readonly<Record<string, JobLoader>>): Promise<void> {
  if (parentPort === null) throw new Error("jobs are served only in a thread");
  const { job, task }: { readonly job: string; readonly task: never } = workerData;
  const load = jobs[job];
  if (load === undefined) throw new Error(`there is no job "${job}"`);
  const channel = new PortChannel(parentPort);
  let result: unknown;
  try {
    result = await (await load())(task, channel);
  } finally {
    // An error reaches the parent through another channel, and could arrive before the last messages.
    await channel.allAcknowledged();
  }
  parentPort.postMessage({ kind: "result", result } satisfies ThreadMessage<never, unknown>);
}

/** The parent deserializes all queued messages at once, so we limit how many are in flight. */
const maxUnacknowledged = 4;

class PortChannel implements ThreadChannel<unknown> {
  readonly #port: MessagePort;
  readonly #abortController = new AbortController();
  readonly #unsent: unknown[] = [];
  readonly #drainWaiters: (() => void)[] = [];
  #unacknowledged = 0;
  #requestListener: ((request: never) => void) | undefined;

  readonly signal = this.#abortController.signal;

  constructor(port: MessagePort) {
    this.#port = port;
    port.on("message", (message: ParentMessage<never>) => {
      if (message === "stop") return this.#abortController.abort();
      if (message !== "ack") return this.#requestListener?.(message.request);
      this.#unacknowledged--;
      this.#flush();
    });
  }

  send(message: unknown): void {
    this.#unsent.push(message);
    this.#flush();
  }

  drain(): Promise<void> | undefined {
    if (this.#unsent.length === 0) return undefined;
    return new Promise((resolve) => this.#drainWaiters.push(resolve));
  }

  onRequest(listener: (request: never) => void): void {
    this.#requestListener = listener;
  }

  /** Resolves when the parent has acknowledged every message. */
  async allAcknowledged(): Promise<void> {
    while (this.#unacknowledged > 0) await once(this.#port, "message");
  }

  #flush(): void {
    for (
      ;
      this.#unacknowledged < maxUnacknowledged && this.#unsent.length > 0;
      this.#unacknowledged++
    ) {
      const message = this.#unsent.shift();
      this.#port.postMessage({ kind: "message", message } satisfies ThreadMessage<unknown, never>);
    }
    if (this.#unsent.length === 0) for (const resolve of this.#drainWaiters.splice(0)) resolve();
  }
}
