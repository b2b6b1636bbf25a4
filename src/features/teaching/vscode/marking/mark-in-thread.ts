import { runInThread, type ThreadSpec } from "../../../../platform/node/index.ts";
import type { JobName } from "../../../../hosts/vscode/ui/thread.ts";
import type { ClassToMark, MarkingProgress, MarkJobResult } from "./mark-job.ts";

/** Marks the class in a folder, in a thread of its own. Returns undefined if the signal stopped it. */
export async function markInThread(
  thread: ThreadSpec,
  folder: string,
  signal: AbortSignal,
  reportProgress: (...progress: MarkingProgress) => void,
): Promise<MarkJobResult | undefined> {
  const onMessage = (progress: MarkingProgress) => reportProgress(...progress);
  const job: JobName = "submissions";
  const asked: ClassToMark = { folder, thread: { ...thread, job } };
  try {
    return await runInThread<MarkingProgress, MarkJobResult>(thread, asked, { signal, onMessage });
  } catch (error) {
    if (signal.aborted) return undefined;
    throw error;
  }
}
