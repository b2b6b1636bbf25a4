import * as v from "valibot";
import type { PracticeRequest } from "./protocol.ts";

const turn = v.pipe(v.number(), v.safeInteger());
const text = v.pipe(v.string(), v.maxLength(10_000));

const request = v.variant("kind", [
  v.object({ kind: v.literal("ready") }),
  v.object({ kind: v.literal("move"), turn, line: text }),
  v.object({ kind: v.picklist(["undo", "startOver", "hint"]), turn }),
  v.object({ kind: v.literal("answer"), turn, picked: v.pipe(v.array(text), v.maxLength(1_000)) }),
  v.object({ kind: v.literal("another"), turn }),
  v.object({ kind: v.literal("play"), turn, film: v.picklist(["ruleBack", "solution", "proof"]) }),
  v.object({ kind: v.picklist(["closeFilm", "next", "download", "lesson"]), turn }),
]);

/** Reads a request of the page; undefined if it is not one that we know. */
export function decodePracticeRequest(raw: unknown): PracticeRequest | undefined {
  const { success, output } = v.safeParse(request, raw);
  return success ? output : undefined;
}
