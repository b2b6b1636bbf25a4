import * as v from "valibot";
import { nodeOutputCommands, type NodeOutputRequest } from "./protocol.ts";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const request = v.variant("kind", [
  v.object({ kind: v.literal("ready") }),
  v.object({ kind: v.literal("travel"), seq: count }),
  v.object({ kind: v.literal("newest") }),
  v.object({ kind: v.literal("look"), at: count }),
  v.object({ kind: v.literal("open"), node: v.pipe(v.string(), v.maxLength(200)) }),
  v.object({ kind: v.literal("run"), command: v.picklist(nodeOutputCommands) }),
]);

/** Reads a request of the page; undefined if it is not one that we know. */
export function decodeNodeOutputRequest(raw: unknown): NodeOutputRequest | undefined {
  const { success, output } = v.safeParse(request, raw);
  return success ? output : undefined;
}
