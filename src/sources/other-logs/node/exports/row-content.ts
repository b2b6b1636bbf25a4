import type { Millis } from "../../../../raft/index.ts";
import { parseJsonFields, parseTimestampAt, timeInLine } from "../../index.ts";
import { hasFields, type RowFields } from "./export-row.ts";
import {
  isKnownField,
  labelGroups,
  nodeLabels,
  normalizeExportFieldName,
  textFields,
  timeFields,
} from "./field-names.ts";

/** The values of those `nodeLabels` that a row has. */
export type RowLabels = Readonly<Record<string, string>>;

export interface RowContent {
  /** The line that the program has printed. */
  readonly text: string;
  /** True if a collector has put further lines with their own dates into this row. */
  readonly hasSeveralLines: boolean;
  readonly time: Millis | null;
  readonly labels: RowLabels;
}

/** Finds the text, the time and the labels by the names of the fields. Null if the row has no text. */
export function rowContentOf(fields: RowFields): RowContent | null {
  const byName = new Map<string, unknown>();
  for (const name of Object.keys(fields)) byName.set(normalizeExportFieldName(name), fields[name]);
  const messages = textFields
    .map((name) => messageIn(byName.get(name)))
    .filter((each) => each !== "");
  // `line` may also be a location in the source code, which has no space.
  const message = messages.find((each) => each.includes(" ")) ?? messages[0];
  if (message === undefined) return null;
  // On EKS, the collector wraps each line in JSON, together with its pod.
  const { kubernetes, log } = parseJsonFields(message.includes('"kubernetes"') ? message : "");
  const isWrapped = hasFields(kubernetes);
  const entry = (isWrapped && typeof log === "string" ? log : message).trim();
  // An entry with several lines is read as one.
  const text = entry.replaceAll(/\r?\n/g, " ");
  return {
    text,
    hasSeveralLines: text !== entry && datedLine.test(entry),
    time: timeOf(byName, text),
    labels: rowLabelsOf(isWrapped ? { ...fields, kubernetes } : fields),
  };
}

const datedLine = /\n.{0,30}\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:/;

/** Logs Insights turns a line in JSON into an object. */
function messageIn(value: unknown): string {
  if (typeof value === "string") return value;
  return hasFields(value) ? JSON.stringify(value) : "";
}

/** `parseTimestampAt` puts a time without a certain date before this moment. */
const earliestDate: Millis = Date.UTC(2001, 0);

/** A spreadsheet may have rewritten the store's date as 5/6/2025. Then the line's own time is the better one. */
function timeOf(byName: ReadonlyMap<string, unknown>, text: string): Millis | null {
  let undated: Millis | null = null;
  for (const name of timeFields) {
    const time = parseTimestampAt(scalarIn(byName.get(name)), 0)?.time ?? null;
    if (time !== null && time >= earliestDate) return time;
    undated ??= time;
  }
  return timeInLine(text)?.time ?? undated;
}

/** The labels may be fields of the row, or stand together in one field. */
export function rowLabelsOf(fields: RowFields): RowLabels {
  const labels = ownLabelsOf(fields);
  for (const name of Object.keys(fields)) {
    if (labelGroups.includes(normalizeExportFieldName(name)))
      Object.assign(labels, ownLabelsOf(groupIn(fields[name])));
  }
  return labels;
}

/** The names of the other fields and labels. The user may know that one of them names the node. */
export function unknownLabelsOf(fields: RowFields): readonly string[] {
  const groups = Object.keys(fields)
    .filter((name) => labelGroups.includes(normalizeExportFieldName(name)))
    .map((name) => groupIn(fields[name]));
  return [...groups, fields].flatMap((each) =>
    Object.keys(each).filter((name) => !isKnownField(name) && scalarIn(each[name]) !== ""),
  );
}

/** CloudWatch allows no longer name for a stream. The labels of all streams stay in the heap. */
const maxLabelLength = 512;

function ownLabelsOf(fields: RowFields): Record<string, string> {
  const labels: Record<string, string> = {};
  for (const name of Object.keys(fields)) {
    const label = normalizeExportFieldName(name);
    const value = nodeLabels.includes(label) ? scalarIn(fields[name]) : "";
    if (value !== "") labels[label] = value.slice(0, maxLabelLength);
  }
  return labels;
}

/** In a table, the labels are JSON, or in Loki's own form: `{pod="n1", job="etcd"}`. */
function groupIn(value: unknown): RowFields {
  if (hasFields(value)) return value;
  if (typeof value !== "string") return {};
  if (/^\{\s{0,9}"/.test(value)) return parseJsonFields(value);
  const pairs = value.matchAll(/[{," ]([\w.@]{1,80})"?[=:] ?"([^"\\]{1,255})"/g);
  return Object.fromEntries([...pairs].map(([, name, each]) => [name, each]));
}

function scalarIn(value: unknown): string {
  return typeof value === "string" || typeof value === "number" ? String(value) : "";
}
