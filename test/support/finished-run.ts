import { feedEvents, Run, type RunDescription } from "../../src/run/index.ts";
import type { TraceEvent } from "../../src/trace/index.ts";

/** A run of these events that is over, without findings. */
export async function finishedRun(
  description: RunDescription,
  events: readonly TraceEvent[] = [],
): Promise<Run> {
  const run = new Run({
    description,
    bringsFindings: true,
    feed: (into, signal) => feedEvents(events, into, signal),
  });
  await run.start(new AbortController().signal);
  return run;
}
