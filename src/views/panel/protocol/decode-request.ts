import * as v from "valibot";
import { figureRules } from "../../../trace/index.ts";
import { panelCommands } from "./protocol.ts";
import { maxWatchedFutures } from "./commands.ts";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const name = v.pipe(v.string(), v.maxLength(200));
const time = v.pipe(v.number(), v.finite());

const selection = v.variant("kind", [
  v.object({ kind: v.literal("node"), node: name }),
  v.object({ kind: v.literal("entry"), index: count, term: v.exactOptional(count) }),
  v.object({ kind: v.literal("message"), id: count }),
  v.object({ kind: v.literal("restart"), seq: count }),
  v.object({ kind: v.literal("link"), from: name, to: name }),
  v.object({ kind: v.literal("finding"), seq: count, check: name }),
  v.object({ kind: v.literal("rules") }),
]);

const future = v.pipe(v.string(), v.maxLength(2000));

const request = v.variant("kind", [
  // The page has loaded or has become visible again, and needs the whole picture.
  v.object({ kind: v.literal("ready") }),
  // Travels to the moment after `seq` events. Beyond the end of the run, the panel goes live.
  v.object({ kind: v.literal("seek"), seq: count }),
  v.object({ kind: v.literal("seekTime"), time }),
  // Shows what caused the event before the moment `seq`. With `travels`, it also goes to that moment.
  v.object({ kind: v.literal("explain"), seq: count, travels: v.boolean() }),
  // The keys of the futures that the sentences in sight name.
  v.object({
    kind: v.literal("watchFutures"),
    futures: v.pipe(v.array(future), v.maxLength(maxWatchedFutures)),
  }),
  // Runs a command, as a key or a menu can do too.
  v.object({
    kind: v.literal("run"),
    command: v.picklist(panelCommands),
    node: v.exactOptional(name),
    nodes: v.exactOptional(v.pipe(v.array(name), v.maxLength(100), v.readonly())),
    message: v.exactOptional(count),
    seq: v.exactOptional(count),
    diagnosis: v.exactOptional(name),
    from: v.exactOptional(name),
    to: v.exactOptional(name),
    method: v.exactOptional(name),
    file: v.exactOptional(name),
    line: v.exactOptional(count),
    text: v.exactOptional(v.string()),
    isObject: v.exactOptional(v.boolean()),
    isOneWay: v.exactOptional(v.boolean()),
    isAgain: v.exactOptional(v.boolean()),
    inPapersWords: v.exactOptional(v.boolean()),
    plays: v.exactOptional(v.boolean()),
    future: v.exactOptional(future),
  }),
  // Cancels the user's entries that wait for a leader.
  v.object({ kind: v.literal("cancelEntries") }),
  // Answers the question with the choice at this index, from 0, and plays on. Null skips it.
  v.object({ kind: v.literal("predict"), choice: v.nullable(count) }),
  // Jumps to a beat of the lesson or the tour, from 0.
  v.object({ kind: v.literal("visit"), beat: count }),
  // Opens a row of the list into its events, or closes it.
  v.object({ kind: v.literal("openEpisode"), seq: count, isOpen: v.boolean() }),
  // Shows one of the runs.
  v.object({ kind: v.literal("showRun"), id: count }),
  v.object({ kind: v.literal("removeBookmark"), seq: count }),
  // Travels to the next moment at which this rule was followed.
  v.object({ kind: v.literal("toRule"), rule: v.picklist(figureRules) }),
  // Which columns of the log table fit. If `first` is null, it follows the end of the logs.
  v.object({
    kind: v.literal("look"),
    first: v.nullable(count),
    columns: v.pipe(count, v.minValue(1), v.maxValue(500)),
  }),
  // The pointer or the keyboard focus is on this index of the log table; null when it has left.
  v.object({ kind: v.literal("point"), index: v.nullable(count) }),
  // The response to a PageExportRequest: a PNG as a URL, or a part of the run. Null if there is none.
  v.object({
    kind: v.literal("answered"),
    ticket: count,
    answer: v.nullable(v.union([v.string(), v.object({ from: time, to: time })])),
  }),
  // The user has switched Details on or off. The host remembers that.
  v.object({ kind: v.literal("preferDetails"), isOn: v.boolean() }),
  // The same in a run that does not follow the user's preference.
  v.object({ kind: v.literal("showDetails"), isOn: v.boolean() }),
  // An unattended page needs fewer updates; see `IdleTracker`.
  v.object({ kind: v.literal("attention"), isUnattended: v.boolean() }),
  // The page got or lost the keyboard focus. The panel's keys work only while it has the focus.
  v.object({ kind: v.literal("focus"), hasFocus: v.boolean() }),
  v.object({ kind: v.literal("select"), selection: v.nullable(selection) }),
  // The node that the inspector shows while nothing is selected. No key or command acts on it.
  v.object({ kind: v.literal("inspect"), node: name }),
  v.object({
    kind: v.literal("choosePrints"),
    choice: v.object({ isAlone: v.boolean(), node: v.nullable(name), filter: v.string() }),
  }),
  // Which part of the run the lanes of the timeline show.
  v.object({ kind: v.literal("lookAtLanes"), from: time, to: time }),
  // The variable whose changes a node's details list.
  v.object({ kind: v.literal("chooseVariable"), name: v.nullable(v.string()) }),
]);

/** A request from the page to the host. */
export type PanelRequest = Readonly<v.InferOutput<typeof request>>;

/**
 * Decodes a request from the panel; undefined if we do not know it. The panel is a web page and may
 * be older or newer than the extension.
 */
export function decodePanelRequest(raw: unknown): PanelRequest | undefined {
  const { success, output } = v.safeParse(request, raw);
  return success ? output : undefined;
}
