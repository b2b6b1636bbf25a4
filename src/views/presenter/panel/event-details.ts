import type { History } from "../../../run/history/index.ts";
import { causeOfLoss, type TraceEvent } from "../../../trace/index.ts";
import { traitsOf, type SourceInfo } from "../../panel/index.ts";

/** Whether the list of events begins without its details. The tour may be about any line. */
export function hidesMinorEvents(source: SourceInfo): boolean {
  return !source.isGuided && traitsOf(source).hidesMinorEvents;
}

/**
 * True for the events that come with every election. With their lines, the crash, the candidate, the votes and the
 * win would not fit on one screen.
 */
export function isMinorEvent(event: TraceEvent, history: History): boolean {
  switch (event.kind) {
    // The lines of roles and votes name the term.
    case "termChanged":
      return true;
    case "voted":
      return event.candidate === event.node;
    case "sent":
      return event.message.kind === "RequestVote";
    case "dropped":
      return causeOfLoss(event) === "down";
    case "appended":
    case "applied":
      return event.entries.every(({ kind }) => kind === "noOp");
    case "committed":
      return history.annotationOf(event) === "onlyEmptyEntries";
    default:
      return false;
  }
}
