// A node that Continue keeps down starts and crashes at one time, so that it repairs its files and the trace has its log.

import type { TraceEvent } from "../../trace/index.ts";
import type { History } from "./history.ts";

/** These nodes come first in their run, within this many events. */
const maxKeptDownEvents = 64;

/** Whether an event is the start or the crash of such a node. The user caused neither. */
export function isKeptDownOnResume(
  history: History,
  { kind, node, time, seq }: TraceEvent,
): boolean {
  if (seq >= maxKeptDownEvents || (kind !== "started" && kind !== "crashed")) return false;
  const kinds = history
    .events(0, maxKeptDownEvents)
    .filter((each) => each.node === node && each.time === time)
    .flatMap((each) => ("action" in each && each.action === null ? each.kind : []));
  return kinds.join() === "started,crashed";
}
