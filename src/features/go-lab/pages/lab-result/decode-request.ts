import * as v from "valibot";

const request = v.variant("kind", [
  v.object({ kind: v.literal("ready") }),
  v.object({ kind: v.literal("press"), action: v.picklist(["own", "race", "real", "stop"]) }),
  v.object({ kind: v.picklist(["open", "show", "debug"]), bug: v.string() }),
]);

/** A request from the page to the host. `bug` is the key of a bug. */
export type LabResultRequest = Readonly<v.InferOutput<typeof request>>;

/** Reads a request of the page; undefined if it is not one that we know. */
export function decodeLabResultRequest(raw: unknown): LabResultRequest | undefined {
  const { success, output } = v.safeParse(request, raw);
  return success ? output : undefined;
}
