import * as v from "valibot";
import { requirementIds, type MarksUpdate } from "./protocol.ts";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const requirement = v.picklist(requirementIds);

const cell = v.object({
  id: requirement,
  verdict: v.picklist(["met", "missed", "notJudged"]),
  points: count,
  most: count,
  reason: v.string(),
  place: v.nullable(v.object({ file: v.string(), line: v.nullable(count) })),
  practice: v.optional(v.object({ missing: v.array(v.string()) })),
});

const row = v.object({
  name: v.string(),
  folder: v.string(),
  points: count,
  most: count,
  problem: v.nullable(v.string()),
  byHand: v.boolean(),
  remarks: v.array(v.string()),
  uncounted: v.array(v.string()),
  requirements: v.array(cell),
});

const update = v.object({
  kind: v.literal("marked"),
  marks: v.object({
    folder: v.string(),
    task: v.nullable(v.string()),
    nodes: count,
    entries: count,
    requirements: v.array(v.object({ id: requirement, most: count })),
    submissions: v.array(row),
    likenesses: v.array(v.object({ folders: v.array(v.string()), reason: v.string() })),
    notes: v.array(v.string()),
  }),
  strings: v.record(v.string(), v.string()),
});

/** Reads an update from the extension host; undefined if it is not one that we know. */
export function decodeMarksUpdate(raw: unknown): MarksUpdate | undefined {
  const { success, output } = v.safeParse(update, raw);
  return success ? output : undefined;
}
