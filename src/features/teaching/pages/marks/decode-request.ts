import * as v from "valibot";
import { marksColumnIds } from "./protocol.ts";

const folder = v.pipe(v.string(), v.maxLength(1_000));

const request = v.variant("kind", [
  // The page has loaded, and needs everything.
  v.object({ kind: v.literal("ready") }),
  // Opens the task of the class, or begins a new one.
  v.object({ kind: v.literal("task") }),
  v.object({ kind: v.picklist(["again", "export", "exportAnswers"]) }),
  // Lets the user choose a file of a submission.
  v.object({ kind: v.literal("look"), folder }),
  // Opens the file that shows why a requirement has this mark.
  v.object({ kind: v.literal("open"), folder, id: v.picklist(marksColumnIds) }),
]);

/** A request from the page to the host. */
export type MarksRequest = Readonly<v.InferOutput<typeof request>>;

/** Reads a request of the page; undefined if it is not one that we know. */
export function decodeMarksRequest(raw: unknown): MarksRequest | undefined {
  const { success, output } = v.safeParse(request, raw);
  return success ? output : undefined;
}
