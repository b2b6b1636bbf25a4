import type { History } from "../../../run/history/index.ts";
import { linkName, type TraceEvent } from "../../../trace/index.ts";

/** Heal and a new partition drop such messages for the user, who has not chosen them. */
export function isDropOnCutLink(event: TraceEvent, history: History): boolean {
  if (event.kind !== "dropped" || event.action === undefined) return false;
  const { from = "", to = "" } = history.journey(event.id)?.message ?? {};
  const wasCut =
    dropsOnCutLinks.get(event) ?? history.moment(event.seq).view.cutLinks.has(linkName(from, to));
  dropsOnCutLinks.set(event, wasCut);
  return wasCut;
}

/** It is slow to build a moment, and the rows are made again after every change. */
const dropsOnCutLinks = new WeakMap<TraceEvent, boolean>();
