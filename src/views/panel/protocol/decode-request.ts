import * as v from "valibot";
import { figureRules } from "../../../trace/index.ts";
import { panelCommands, type PanelRequest } from "./protocol.ts";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const name = v.pipe(v.string(), v.maxLength(200));
const time = v.pipe(v.number(), v.finite());

const selection = v.variant("kind", [
  v.object({ kind: v.literal("node"), node: name }),
  v.object({ kind: v.literal("entry"), index: count }),
  v.object({ kind: v.literal("message"), id: count }),
  v.object({ kind: v.literal("link"), from: name, to: name }),
  v.object({ kind: v.literal("finding"), seq: count, check: name }),
  v.object({ kind: v.literal("rules") }),
]);

const request = v.variant("kind", [
  v.object({ kind: v.literal("ready") }),
  v.object({ kind: v.literal("seek"), seq: count }),
  v.object({ kind: v.literal("seekTime"), time }),
  v.object({
    kind: v.literal("run"),
    command: v.picklist(panelCommands),
    node: v.exactOptional(name),
    nodes: v.exactOptional(v.pipe(v.array(name), v.maxLength(100))),
    message: v.exactOptional(count),
    from: v.exactOptional(name),
    to: v.exactOptional(name),
    method: v.exactOptional(name),
    file: v.exactOptional(name),
    line: v.exactOptional(count),
    isOneWay: v.exactOptional(v.boolean()),
    isAgain: v.exactOptional(v.boolean()),
  }),
  v.object({ kind: v.literal("predict"), choice: v.nullable(count) }),
  v.object({ kind: v.literal("showRun"), id: count }),
  v.object({ kind: v.literal("removeBookmark"), seq: count }),
  v.object({ kind: v.literal("toRule"), rule: v.picklist(figureRules) }),
  v.object({
    kind: v.literal("look"),
    first: v.nullable(count),
    columns: v.pipe(count, v.minValue(1), v.maxValue(500)),
  }),
  v.object({
    kind: v.literal("answered"),
    ticket: count,
    answer: v.nullable(v.union([v.string(), v.object({ from: time, to: time })])),
  }),
  v.object({ kind: v.literal("attention"), isUnattended: v.boolean() }),
  v.object({ kind: v.literal("focus"), hasFocus: v.boolean() }),
  v.object({ kind: v.literal("select"), selection: v.nullable(selection) }),
  v.object({ kind: v.literal("inspect"), node: name }),
  v.object({
    kind: v.literal("choosePrints"),
    choice: v.object({ isAlone: v.boolean(), node: v.nullable(name), filter: v.string() }),
  }),
  v.object({ kind: v.literal("lookAtLanes"), from: time, to: time }),
  v.object({ kind: v.literal("chooseVariable"), name: v.nullable(v.string()) }),
]);

/**
 * Decodes a request from the panel; undefined if we do not know it. The panel is a web page and may
 * be older or newer than the extension.
 */
export function decodePanelRequest(raw: unknown): PanelRequest | undefined {
  const { success, output } = v.safeParse(request, raw);
  return success ? output : undefined;
}
