import { on } from "node:events";
import { rm } from "node:fs/promises";
import { Worker } from "node:worker_threads";
import type { ReportOutcome, ReportRequest } from "../../../../teaching/report/index.ts";
import type { ReportWord } from "./report-worker.ts";

export interface ReportOptions {
  /** The path of the module that the thread runs. */
  readonly module: string;
  readonly request: ReportRequest;
  readonly signal: AbortSignal;
  readonly progress: (share: number) => void;
}

/** A cancelled thread must end within this time, or it is terminated. No file is left half written. */
const patienceMillis = 1000;

/** Writes a report in a thread of its own. Answers undefined if it was cancelled. */
export async function reportInThread({
  module,
  request,
  signal,
  progress,
}: ReportOptions): Promise<ReportOutcome | undefined> {
  if (signal.aborted) return undefined;
  const worker = new Worker(module, { workerData: request });
  let patience: NodeJS.Timeout | undefined;
  const stop = (): void => {
    worker.postMessage("stop");
    patience = setTimeout(() => void worker.terminate(), patienceMillis);
  };
  signal.addEventListener("abort", stop, { once: true });
  try {
    for await (const [said] of on(worker, "message", { close: ["exit"] })) {
      const word: ReportWord = said;
      if (word.kind === "ended") return word.outcome;
      progress(word.share);
    }
  } catch (error) {
    if (signal.aborted) return undefined;
    throw error;
  } finally {
    signal.removeEventListener("abort", stop);
    clearTimeout(patience);
    await worker.terminate();
  }
  if (signal.aborted) return undefined;
  throw new Error("the thread that writes the report ended too early");
}

/** Deletes a run that was saved only for a report. */
export function forget(path: string): Promise<void> {
  return rm(path, { force: true });
}
