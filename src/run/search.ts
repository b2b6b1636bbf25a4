import { TimeSlicer } from "../platform/index.ts";
import { ConditionMatcher, type History, type WaitCondition } from "./history/index.ts";

/** This many events are searched at a time. That takes a millisecond or two. */
const sliceLength = 8192;

/** The first moment after `seq` at which the condition holds; undefined if the run has none so far. */
export async function findMomentWhere(
  condition: WaitCondition,
  seq: number,
  history: History,
  signal: AbortSignal,
): Promise<number | "cancelled" | undefined> {
  const matcher = new ConditionMatcher(condition, history.moment(seq));
  const findingSeqs = new Set(history.findings.map(({ at }) => at.seq));
  const slicer = new TimeSlicer();
  // The run may go on during a rest, so the next slice begins where this one has really ended.
  for (let from = seq; from < history.count;) {
    const to = Math.min(from + sliceLength, history.count);
    const event = history
      .events(from, to)
      .find((each) => matcher.take(each, findingSeqs.has(each.seq)));
    if (event !== undefined) return event.seq + 1;
    from = to;
    if (from < history.count) await slicer.rest();
    if (signal.aborted) return "cancelled";
  }
  return undefined;
}
