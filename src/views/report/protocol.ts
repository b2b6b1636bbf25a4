import * as v from "valibot";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const key = v.object({
  kind: v.picklist(["name", "date", "answer", "earlierAnswer"]),
  label: v.string(),
  repeats: count,
});

/** What a button can ask for. `openPage` and `downloadPage` let the user print in their own browser. */
const action = v.picklist([
  "pdf",
  "openPage",
  "downloadPage",
  "anew",
  "run",
  "showFile",
  "downloadFile",
  "other",
]);

const request = v.variant("kind", [
  v.object({ kind: v.literal("ready") }),
  /** `turn` counts the changes of all fields. */
  v.object({ kind: v.literal("typed"), key, text: v.string(), turn: count }),
  v.object({ kind: v.literal("pressed"), action }),
]);

const update = v.variant("kind", [
  v.object({
    kind: v.literal("report"),
    /** HTML that can neither run nor load anything. The element of a field has its number in `data-field`. */
    body: v.string(),
    styles: v.string(),
    fields: v.array(v.object({ key, text: v.string() })),
    actions: v.array(action),
    isReadOnly: v.boolean(),
    /** Whether the file carries a run, node files or practice, so that it can be marked alone. */
    carries: v.boolean(),
    strings: v.record(v.string(), v.string()),
  }),
  /** The file has all changes up to this one. */
  v.object({ kind: v.literal("saved"), turn: count }),
  v.object({ kind: v.literal("notSaved"), text: v.string() }),
  v.object({ kind: v.literal("download"), name: v.string(), base64: v.string() }),
]);

export type FieldName = v.InferOutput<typeof key>;
export type ReportAction = v.InferOutput<typeof action>;
export type ReportPageRequest = v.InferOutput<typeof request>;
export type ReportUpdate = v.InferOutput<typeof update>;
export type ShownReport = Extract<ReportUpdate, { readonly kind: "report" }>;

/** Reads a request of the page; undefined if it is not one that we know. */
export function decodeReportRequest(raw: unknown): ReportPageRequest | undefined {
  const { success, output } = v.safeParse(request, raw);
  return success ? output : undefined;
}

/** Reads an update from the extension host; undefined if it is not one that we know. */
export function decodeReportUpdate(raw: unknown): ReportUpdate | undefined {
  const { success, output } = v.safeParse(update, raw);
  return success ? output : undefined;
}
