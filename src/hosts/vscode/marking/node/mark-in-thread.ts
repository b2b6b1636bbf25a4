import { on } from "node:events";
import { Worker } from "node:worker_threads";
import type { MarkingTask, MarkingWord } from "./mark-worker.ts";

export type Marking = Exclude<MarkingWord, { readonly kind: "progress" }>;

/**
 * Marks a class in a thread of its own, which runs `module`. Answers undefined if the signal stopped it.
 */
export async function markInThread(
  module: string,
  task: MarkingTask,
  signal: AbortSignal,
  tell: (done: number, all: number) => void,
): Promise<Marking | undefined> {
  if (signal.aborted) return undefined;
  const worker = new Worker(module, { workerData: task });
  const stop = () => void worker.terminate();
  signal.addEventListener("abort", stop, { once: true });
  try {
    for await (const [said] of on(worker, "message", { close: ["exit"] })) {
      if (signal.aborted) return undefined;
      const word: MarkingWord = said;
      if (word.kind !== "progress") return word;
      tell(word.done, word.all);
    }
    return undefined;
  } finally {
    signal.removeEventListener("abort", stop);
    await worker.terminate();
  }
}
