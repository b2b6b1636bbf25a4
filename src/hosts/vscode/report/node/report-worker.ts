/** Entry of the thread that writes reports: drawing a picture takes longer than the editor may wait. */
import { parentPort, workerData } from "node:worker_threads";
import {
  writeReport,
  type ReportOutcome,
  type ReportRequest,
} from "../../../../teaching/report/index.ts";

/** A message from the thread. The thread itself gets only one message: `stop` cancels the report. */
export type ReportWord =
  | { readonly kind: "progress"; readonly share: number }
  | { readonly kind: "ended"; readonly outcome: ReportOutcome };

function say(word: ReportWord): void {
  parentPort?.postMessage(word);
}

if (parentPort !== null) {
  const port = parentPort;
  const stopping = new AbortController();
  port.on("message", () => stopping.abort());
  const request: ReportRequest = workerData;
  const progress = (share: number): void => say({ kind: "progress", share });
  void writeReport(request, { progress, signal: stopping.signal })
    .then((outcome) => say({ kind: "ended", outcome }))
    .catch((error: unknown) => {
      if (!stopping.signal.aborted) throw error;
    })
    .finally(() => port.close());
}
