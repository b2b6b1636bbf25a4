import * as v from "valibot";
import { marksColumnIds, type MarkedRow, type MarksColumnId } from "./protocol.ts";

/** Which submissions are shown: all, those that lost points, those to mark by hand, or those that miss one requirement. */
export type Filter = "all" | "failed" | "byHand" | MarksColumnId;

export function isShown(row: MarkedRow, filter: Filter): boolean {
  if (filter === "all") return true;
  if (filter === "failed") return !row.byHand && !hasFullMarks(row);
  if (filter === "byHand") return row.byHand;
  return row.requirements.some(({ id, verdict }) => id === filter && verdict !== "met");
}

/** The same as `isFull` of the marking, which a page cannot import. */
function hasFullMarks({ problem, requirements, points, most }: MarkedRow): boolean {
  if (problem !== null) return false;
  return most > 0 ? points === most : requirements.every(({ verdict }) => verdict === "met");
}

const state = v.object({
  filter: v.picklist(["all", "failed", "byHand", ...marksColumnIds]),
});

/** Reads the filter that an earlier page has kept; `all` if there is none. */
export function readFilter(raw: unknown): Filter {
  const { success, output } = v.safeParse(state, raw);
  return success ? output.filter : "all";
}
