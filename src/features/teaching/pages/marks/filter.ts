import * as v from "valibot";
import { marksColumnIds, type MarkedRow, type MarksColumnId } from "./protocol.ts";

/** Which submissions are shown: all, those that lost points, those to mark by hand, or those that miss one requirement. */
export type MarksFilter = "all" | "failed" | "byHand" | MarksColumnId;

export function matchesMarksFilter(row: MarkedRow, filter: MarksFilter): boolean {
  if (filter === "all") return true;
  if (filter === "failed") return !row.byHand && !hasFullMarks(row);
  if (filter === "byHand") return row.byHand;
  return row.requirements.some(({ id, verdict }) => id === filter && verdict !== "met");
}

/** The same as `hasAllPoints` of the marking, which a page cannot import. */
function hasFullMarks({ problem, requirements, points, most }: MarkedRow): boolean {
  if (problem !== null) return false;
  return most > 0 ? points === most : requirements.every(({ verdict }) => verdict === "met");
}

const state = v.object({
  filter: v.picklist(["all", "failed", "byHand", ...marksColumnIds]),
  /** The question whose answers take the place of the marks, counted from 0. */
  question: v.nullish(v.number(), null),
});

export type MarksState = Readonly<v.InferOutput<typeof state>>;

/** Reads what an earlier page has kept. Without it, all marks are shown. */
export function readMarksState(raw: unknown): MarksState {
  const { success, output } = v.safeParse(state, raw);
  return success ? output : { filter: "all", question: null };
}
