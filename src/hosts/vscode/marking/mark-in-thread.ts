import { runInThread, type Thread } from "../../../platform/node/index.ts";
import type { Marking, MarkingProgress } from "./mark-job.ts";

/** Marks the class in a folder, in a thread of its own. Answers undefined if the signal stopped it. */
export async function markInThread(
  thread: Thread,
  folder: string,
  signal: AbortSignal,
  tell: (...progress: MarkingProgress) => void,
): Promise<Marking | undefined> {
  const hear = (progress: MarkingProgress) => tell(...progress);
  try {
    return await runInThread<MarkingProgress, Marking>(thread, folder, { signal, hear });
  } catch (error) {
    if (signal.aborted) return undefined;
    throw error;
  }
}
