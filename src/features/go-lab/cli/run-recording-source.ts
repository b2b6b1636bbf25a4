import { Run, type RunSink, type RunSource } from "../../../run/index.ts";
import type { RecordedTests } from "../index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { RecordArguments } from "./record-arguments.ts";
import type { ReportedTest } from "../../message-checks/index.ts";

export interface Recording<Result = RecordedTests> {
  readonly result: Result;
  readonly chapters: readonly ReportedTest[];
  /** Undefined if it will not be saved. */
  readonly run: Run | undefined;
}

/** Runs the source of a recording to its end. */
export async function runRecordingSource<Result>(
  source: RunSource<Result>,
  { out }: Pick<RecordArguments, "out">,
  signal: AbortSignal,
): Promise<Recording<Result>> {
  const chapters: ReportedTest[] = [];
  const onEvent = (event: TraceEvent) => {
    if (event.kind === "testBegan") chapters.push({ name: event.name, from: event.time });
  };
  // The past of a run costs time and memory, so it is kept only if it will be saved.
  const run = out === undefined ? undefined : new Run(source);
  const result = await (run?.start(signal, { onEvent }) ??
    source.feed(discardingSink(onEvent), signal));
  return { result, chapters, run };
}

function discardingSink(take: RunSink["take"]): RunSink {
  return { take, begin() {}, note() {}, describe() {}, rest: () => undefined };
}
