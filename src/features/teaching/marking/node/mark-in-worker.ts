import {
  runInThread,
  ThreadOutOfMemory,
  type Job,
  type ThreadSpec,
} from "../../../../platform/node/index.ts";
import {
  failedMarkingResult,
  markOneSubmission,
  type MarkingConfig,
  type MarkingResult,
  type StoredSubmissionInput,
} from "../mark-one-submission.ts";
import { problemText } from "../reading/submission-file.ts";

interface SubmissionBatch {
  readonly inputs: readonly StoredSubmissionInput[];
  readonly config: MarkingConfig;
}

/** Marks submissions in order, and sends each result. The first message is null: the thread has started. */
export const markSubmissionsJob: Job<SubmissionBatch, MarkingResult | null, void> = async (
  batch,
  link,
) => {
  link.send(null);
  for (const input of batch.inputs) {
    // A result that still waits in this thread would be lost if the next submission ended the thread.
    await link.drain();
    link.send(await markOneSubmission(input, batch.config));
  }
};

export interface MarkingWorkerOptions {
  /** A thread that does `markSubmissionsJob`. */
  readonly thread: ThreadSpec;
  readonly signal?: AbortSignal | undefined;
  /** How long one submission may take. */
  readonly timeoutSeconds?: number;
}

/**
 * Marks submissions in a thread, and calls `onResult` with each result, in order. No `catch` helps against a
 * submission that fills the memory or never ends. Here it ends only the thread: it gets a row with the
 * reason, and a new thread marks the rest.
 */
export async function markInWorker(
  { inputs, config }: SubmissionBatch,
  { thread, signal, timeoutSeconds = 60 }: MarkingWorkerOptions,
  onResult: (marked: MarkingResult) => void,
): Promise<void> {
  let done = 0;
  while (done < inputs.length) {
    const late = new AbortController();
    let timer: NodeJS.Timeout | undefined;
    try {
      await runInThread<MarkingResult | null, void>(
        thread,
        { inputs: inputs.slice(done), config } satisfies SubmissionBatch,
        {
          signal: AbortSignal.any([late.signal, ...(signal ? [signal] : [])]),
          onMessage: (marked) => {
            clearTimeout(timer);
            timer = setTimeout(() => late.abort(), timeoutSeconds * 1000);
            if (marked === null) return;
            done++;
            onResult(marked);
          },
        },
      );
    } catch (error) {
      signal?.throwIfAborted();
      // If the thread has not even started, no submission is to blame.
      if (timer === undefined) throw error;
      const input = inputs[done++];
      const problem = late.signal.aborted
        ? `Raft Lab gave up on this submission after ${timeoutSeconds} seconds.`
        : error instanceof ThreadOutOfMemory
          ? "Raft Lab ran out of memory while it read this submission."
          : problemText(error);
      if (input !== undefined) onResult(failedMarkingResult(input, config.task, problem));
    } finally {
      clearTimeout(timer);
    }
  }
}
