import type { Millis } from "../../../raft/index.ts";
import { logClockAt } from "../cluster/moment-time.ts";
import type { SourceInfo } from "../protocol/protocol.ts";
import { ticksIn, type TimeSpan } from "./model.ts";

/** The minimum distance between the times below the lanes, in pixels. */
const tickGaps = { seconds: 90, time: 90, day: 140, count: 90 };

/** The times to write below the lanes, and their distance. In a played log they are round by its own clock. */
export function roundTicks(
  source: Pick<SourceInfo, "logSummary">,
  window: TimeSpan,
  width: number,
): { readonly times: readonly Millis[]; readonly step: Millis } {
  const gap = tickGaps[logClockAt(source, window.to)?.shows ?? "seconds"];
  const plain = ticksIn(window, width, gap);
  const step = (plain[1] ?? 0) - (plain[0] ?? 0);
  if (source.logSummary?.clocks === undefined || step === 0) return { times: plain, step };
  const times: Millis[] = [];
  for (const time of [(plain[0] ?? 0) - step, ...plain]) {
    const clock = logClockAt(source, time);
    const shift = clock?.shift ?? 0;
    const round = Math.ceil((time + shift) / step) * step - shift;
    const isInSight = round >= window.from && round <= window.to && round + shift >= 0;
    // Where another run begins, its first round time may be too near to the last one of the run before.
    const hasRoom = round - (times.at(-1) ?? -Infinity) > 0.99 * step;
    if (isInSight && hasRoom && logClockAt(source, round)?.from === clock?.from) times.push(round);
  }
  return { times, step };
}
