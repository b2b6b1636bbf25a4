import * as v from "valibot";
import { fieldKinds, reportActions } from "./protocol.ts";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const key = v.object({ kind: v.picklist(fieldKinds), label: v.string(), repeats: count });

const request = v.variant("kind", [
  v.object({ kind: v.literal("ready") }),
  // `turn` counts the changes of all fields.
  v.object({ kind: v.literal("typed"), key, text: v.string(), turn: count }),
  v.object({ kind: v.literal("pressed"), action: v.picklist(reportActions) }),
]);

/** A request from the page to the host. */
export type ReportPageRequest = Readonly<v.InferOutput<typeof request>>;

/** Reads a request of the page; undefined if it is not one that we know. */
export function decodeReportRequest(raw: unknown): ReportPageRequest | undefined {
  const { success, output } = v.safeParse(request, raw);
  return success ? output : undefined;
}
