import {
  runInThread,
  ThreadOutOfMemory,
  type Job,
  type ThreadSpec,
} from "../../../platform/node/index.ts";
import {
  markOne,
  problemText,
  unmarked,
  type MarkedOne,
  type Standard,
  type StoredSubmissionInput,
} from "../mark-one.ts";

interface Pile {
  readonly inputs: readonly StoredSubmissionInput[];
  readonly standard: Standard;
}

/** Marks submissions in order, and sends each result. The first message is null: the thread has started. */
export const submissionsJob: Job<Pile, MarkedOne | null, void> = async (pile, link) => {
  link.send(null);
  for (const input of pile.inputs) {
    // A result that still waits in this thread would be lost if the next submission ended the thread.
    await link.drain();
    link.send(await markOne(input, pile.standard));
  }
};

export interface ApartOptions {
  /** A thread that does `submissionsJob`. */
  readonly thread: ThreadSpec;
  readonly signal?: AbortSignal | undefined;
  /** How long one submission may take. */
  readonly timeoutSeconds?: number;
}

/**
 * Marks submissions in a thread, and calls `hear` with each result, in order. No `catch` helps against a
 * submission that fills the memory or never ends. Here it ends only the thread: it gets a row with the
 * reason, and a new thread marks the rest.
 */
export async function markApart(
  { inputs, standard }: Pile,
  { thread, signal, timeoutSeconds = 60 }: ApartOptions,
  onResult: (marked: MarkedOne) => void,
): Promise<void> {
  let done = 0;
  while (done < inputs.length) {
    const late = new AbortController();
    let timer: NodeJS.Timeout | undefined;
    try {
      await runInThread<MarkedOne | null, void>(
        thread,
        { inputs: inputs.slice(done), standard } satisfies Pile,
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
      if (input !== undefined) onResult(unmarked(input, standard.task, problem));
    } finally {
      clearTimeout(timer);
    }
  }
}
