import * as v from "valibot";
import { marksColumnIds, type MarksRequest } from "./protocol.ts";

const folder = v.pipe(v.string(), v.maxLength(1_000));

const request = v.variant("kind", [
  v.object({ kind: v.picklist(["ready", "task", "again", "export"]) }),
  v.object({ kind: v.literal("look"), folder }),
  v.object({
    kind: v.literal("open"),
    folder,
    id: v.picklist(marksColumnIds),
  }),
]);

/** Reads a request of the page; undefined if it is not one that we know. */
export function decodeMarksRequest(raw: unknown): MarksRequest | undefined {
  const { success, output } = v.safeParse(request, raw);
  return success ? output : undefined;
}
