import { runInThread, type ThreadSpec } from "../../../../platform/node/index.ts";
import type { ReportResult, ReportTask } from "./report-job.ts";

export interface ReportThreadOptions {
  readonly thread: ThreadSpec;
  readonly request: ReportTask;
  readonly signal: AbortSignal;
  readonly progress: (share: number) => void;
}

/** A cancelled report has this time to remove what it has half written. */
const stopTimeoutMillis = 1000;

/** Writes a report in a thread of its own. Rejects if it was cancelled. */
export function reportInThread(options: ReportThreadOptions): Promise<ReportResult> {
  const { thread, request, signal, progress } = options;
  return runInThread(thread, request, { signal, onMessage: progress, stopTimeoutMillis });
}
