import * as v from "valibot";
import { nodeOutputCommands } from "./protocol.ts";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const request = v.variant("kind", [
  // The page has loaded, and needs everything.
  v.object({ kind: v.literal("ready") }),
  // Shows the moment of a line on the panel.
  v.object({ kind: v.literal("travel"), seq: count }),
  // Returns to the present, on the panel, too.
  v.object({ kind: v.literal("newest") }),
  // Asks for the lines around the one with this number.
  v.object({ kind: v.literal("look"), at: count }),
  // Opens the output of a node in an editor.
  v.object({ kind: v.literal("open"), node: v.pipe(v.string(), v.maxLength(200)) }),
  v.object({ kind: v.literal("run"), command: v.picklist(nodeOutputCommands) }),
]);

/** A request from the page to the host. */
export type NodeOutputRequest = Readonly<v.InferOutput<typeof request>>;

/** Reads a request of the page; undefined if it is not one that we know. */
export function decodeNodeOutputRequest(raw: unknown): NodeOutputRequest | undefined {
  const { success, output } = v.safeParse(request, raw);
  return success ? output : undefined;
}
