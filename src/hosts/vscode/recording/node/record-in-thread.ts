import { on } from "node:events";
import { setImmediate } from "node:timers/promises";
import { Worker } from "node:worker_threads";
import type { Finding } from "../../../../rules/index.ts";
import type { Excerpt } from "../../../../run/history/index.ts";
import { unreachable } from "../../../../raft/index.ts";
import type { TraceEvent } from "../../../../trace/index.ts";
import { Unpacker } from "../../../../run/index.ts";
import type { RecorderTask, RecorderWord, ToldTests } from "./recorder-worker.ts";

export interface RecordingOptions {
  /** The path of the module that the thread runs. */
  readonly module: string;
  readonly task: Omit<RecorderTask, "taken">;
  readonly signal: AbortSignal;
  readonly onOutput: (text: string) => void;
  readonly onEvent: (event: TraceEvent) => void;
  readonly onFinding: (finding: Finding) => void;
  /** The first events of the run were not kept. The events that follow begin at this moment. */
  readonly onLater: (beginning: Omit<Excerpt, "events">) => void;
  /** Gets the number of runs that have passed so far. */
  readonly onPassed: (runs: number) => void;
}

export interface Recorded {
  readonly result: ToldTests;
  /** The number of the run that failed, counted from 1. If no run failed, the number of runs. */
  readonly run: number;
}

/** How long a stopped test may take to end. After that, its thread is terminated. */
const patienceMillis = 5000;

/**
 * Records tests in a separate thread. The events arrive a few at a time, so that the extension host can
 * do other work in between. Answers undefined if the recording was stopped.
 */
export async function recordInThread(options: RecordingOptions): Promise<Recorded | undefined> {
  const { module, task, signal } = options;
  if (signal.aborted) return undefined;
  const taken = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT);
  const worker = new Worker(module, { workerData: { ...task, taken } satisfies RecorderTask });
  let patience: NodeJS.Timeout | undefined;
  const stop = () => {
    worker.postMessage("stop");
    patience = setTimeout(() => void worker.terminate(), patienceMillis);
  };
  signal.addEventListener("abort", stop, { once: true });
  try {
    return await hear(worker, options, new Int32Array(taken));
  } finally {
    signal.removeEventListener("abort", stop);
    clearTimeout(patience);
    await worker.terminate();
  }
}

async function hear(
  worker: Worker,
  options: RecordingOptions,
  taken: Int32Array,
): Promise<Recorded | undefined> {
  const unpacker = new Unpacker();
  let recorded: Recorded | undefined;
  for await (const [said] of on(worker, "message", { close: ["exit"] })) {
    const word: RecorderWord = said;
    switch (word.kind) {
      case "output":
        options.onOutput(word.text);
        break;
      case "events":
        for (const event of unpacker.unpack(word)) options.onEvent(event);
        Atomics.add(taken, 0, 1);
        Atomics.notify(taken, 0);
        await setImmediate();
        break;
      case "later":
        options.onLater(word);
        break;
      case "finding":
        options.onFinding(word.finding);
        break;
      case "passed":
        options.onPassed(word.runs);
        break;
      case "ended":
        recorded = { result: word.result, run: word.run };
        break;
      default:
        return unreachable(word);
    }
  }
  if (recorded === undefined && !options.signal.aborted) {
    throw new Error("the thread that records the test ended too early");
  }
  return recorded;
}
