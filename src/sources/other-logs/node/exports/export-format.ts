import { textOfBytes } from "../../../../platform/index.ts";
import { parseTimestampAt, timeInLine } from "../../index.ts";
import {
  beginsAsLog,
  formatDetectionBytes,
  identifyFile,
  type FileNotice,
} from "../../../file-text/index.ts";
import { LogDecoder } from "../log-decoder.ts";
import {
  hasFields,
  type ExportRow,
  type RowSampling,
  type RowSplitter,
  type RowsReader,
} from "./export-row.ts";
import {
  isKnownField,
  isTextField,
  isTimeField,
  nodeLabels,
  normalizeExportFieldName,
} from "./field-names.ts";
import { jsonLineSplitter, jsonRowSampling, readJsonRows } from "./json-rows.ts";
import { findLineForm, lineRowSplitter, readLineRows } from "./line-rows.ts";
import { rowContentOf } from "./row-content.ts";
import { readTableRows, tableRowSplitter, type TableLayout } from "./table-rows.ts";

export type ExportFormat =
  | RowsFormat
  /** The reason why the export cannot be read. */
  | Extract<FileNotice, { readonly kind: "unknownColumns" | "export" }>;

export interface RowsFormat {
  readonly kind: "rows";
  readonly read: RowsReader;
  /** Absent if only the parser can find the rows, as in indented JSON. */
  readonly newSplitter?: () => RowSplitter;
  /** Absent if no row can be found in the middle of the file. */
  readonly sampling?: RowSampling | undefined;
}

/** `aws logs … --output text` has no header and escapes nothing. Read as a plain log, its first word becomes a node. */
const awsTextRow = /^(?:EVENTS\s{1,8}\d{13}|RESULTS\s{1,8}@)/;

/** A title, or the query, may fill this many lines above a table. */
const linesLookedAt = 40;

/** Parses the first bytes of a file, and says how its rows are read. Null if it is no export from a store of logs. */
export async function detectExportFormat(
  name: string,
  start: Uint8Array,
): Promise<ExportFormat | null> {
  const sample = new LogDecoder().decodeText(start.subarray(0, 4 * formatDetectionBytes));
  const lines = sample.split("\n");
  // JSON that was copied from a ticket may have a comment or a fence above it.
  const titleLines = lines.findIndex((line) => !/^(?:$|\/\/|#|```)/.test(line.trim()));
  if (/^[[{]/.test(lines[titleLines]?.trim() ?? "")) return formatOfJson(sample, titleLines);
  if (lines.some((line) => awsTextRow.test(line))) return { kind: "export", why: "awsText" };
  // The last line may be cut.
  if (lines.length > 1) lines.pop();
  const table = await formatOfTable(name, lines);
  if (table?.kind === "rows") return table;
  const form = findLineForm(name, lines.slice(0, linesLookedAt));
  if (form === null) return table;
  return formatOfLines(
    (pieces, take) => readLineRows(form, pieces, take),
    () => lineRowSplitter(form),
  );
}

/** A format in which each row begins a line. */
function formatOfLines(read: RowsReader, newSplitter: () => RowSplitter): RowsFormat {
  const sampling = { rowStart: /(?<=\n)/g, head: newSplitter().head, read };
  return { kind: "rows", read, newSplitter, sampling };
}

/** True if a file that begins with these bytes may be a printed log, or an export of logs. */
export async function mayHoldLogs(name: string, start: Uint8Array): Promise<boolean> {
  const { kind, basis } = identifyFile(name, textOfBytes(start.subarray(0, formatDetectionBytes)));
  if (kind === "log" && (basis === "text" || basis === "array")) return false;
  return (
    beginsAsLog(name, start) ||
    (/\.json$/i.test(name) && (await detectExportFormat(name, start)) !== null)
  );
}

async function formatOfJson(sample: string, titleLines: number): Promise<ExportFormat | null> {
  const rows: ExportRow[] = [];
  const read: RowsReader = (pieces, take, onResponse) =>
    readJsonRows(titleLines, pieces, take, onResponse);
  const end = await read([sample], (row) => rows.push(row));
  const isOneLongRow = rows.length === 0 && end?.kind === "export" && end.why === "tornRow";
  const hasRowPerLine = rows.length > 1 && rows.every(({ line }, at) => line === titleLines + at);
  if (isOneLongRow || areOfStore(rows))
    return {
      kind: "rows",
      read,
      sampling: jsonRowSampling(sample, rows),
      ...(hasRowPerLine && { newSplitter: jsonLineSplitter }),
    };
  // The reader of plain lines knows more kinds of single objects, such as those of the journal.
  return rows.some(({ isAlone }) => isAlone === true) ? null : unknownColumnsIn(rows);
}

async function formatOfTable(name: string, lines: readonly string[]): Promise<ExportFormat | null> {
  const isNamedAsTable = /\.[ct]sv(?:\.gz)?$/i.test(name);
  let unknown: ExportFormat | null = null;
  for (const layout of possibleLayouts(lines, isNamedAsTable)) {
    const read: RowsReader = (pieces, take) => readTableRows(layout, pieces, take);
    const rows: ExportRow[] = [];
    const end = await read([lines.join("\n")], (row) => rows.push(row));
    if (end?.kind === "unfitRows" && end.count > rows.length) continue;
    const isOneLongRow =
      rows.length === 0 &&
      isNamedAsTable &&
      namesIn(lines[layout.titleLines] ?? "", layout.delimiter).some(isTextField);
    if (isOneLongRow || areOfStore(rows))
      return formatOfLines(read, () => tableRowSplitter(layout, lines));
    // The lines of a plain log may each have a comma, too.
    if (isNamedAsTable || mostly(rows, ({ fields }) => Object.values(fields).some(isTime)))
      unknown ??= unknownColumnsIn(rows);
  }
  return unknown;
}

/** Markdown is first, because the query above such a table lists the same names, with commas. */
const delimiters = ["|", ",", ";", "\t"];
const insightsColumns: ReadonlySet<unknown> = new Set(["@message", "@timestamp", "@logStream"]);
/** Each try parses the sample again. */
const maxLayouts = 8;

function possibleLayouts(
  lines: readonly string[],
  isNamedAsTable: boolean,
): readonly TableLayout[] {
  const layouts = delimiters.flatMap((delimiter) =>
    lines.slice(0, linesLookedAt).flatMap((line, titleLines) => {
      const names = namesIn(line, delimiter);
      const isOnlyColumn = delimiter === "," && insightsColumns.has(names[0]);
      if (names.length < 2 && !isOnlyColumn) return [];
      const isFirstOfTable = isNamedAsTable && titleLines === 0;
      const areNames = names.every((name) => /^\D{0,60}$/.test(name));
      return isFirstOfTable || areNames || names.some(isTextField)
        ? [{ delimiter, titleLines }]
        : [];
    }),
  );
  return layouts.slice(0, maxLayouts);
}

function namesIn(line: string, delimiter: string): readonly string[] {
  return line.split(delimiter).map((name) => name.replaceAll('"', "").trim());
}

/** A store leaves out the text of some rows. Single objects without a text are the lines of a program. */
function areOfStore(rows: readonly ExportRow[]): boolean {
  if (rows.length > 0 && rows.every(({ fields }) => rowContentOf(fields) === null))
    return mostly(rows, isOfStoreWithoutText);
  return mostly(
    rows.filter(({ fields, isAlone }) => isAlone === true || rowContentOf(fields) !== null),
    isOfStore,
  );
}

/** The query may have left out the column with the text, or named a field that the lines do not have. */
function isOfStoreWithoutText({ fields }: ExportRow): boolean {
  if (holdsWholeLine(fields)) return false;
  const names = Object.keys(fields);
  const hasStoreField = names.some((name) => storeFields.includes(normalizeExportFieldName(name)));
  const hasOnlyKnownFields = names.every(isKnownField);
  return names.some(isTimeField)
    ? hasStoreField || hasOnlyKnownFields
    : hasStoreField && hasOnlyKnownFields;
}

const storeFields = ["logstream", "loggroup", "ingestiontime", "tsns"];

/**
 * A program may print rows, too, with its term or its node in other fields than the message. Those fields would be
 * lost, so a row counts only if it shows that its text is all that the program has printed.
 */
function isOfStore({ fields, isAlone = false }: ExportRow): boolean {
  const content = rowContentOf(fields);
  if (content === null) return false;
  const names = Object.keys(fields).map(normalizeExportFieldName);
  const hasTime = names.some(isTimeField);
  const isOfDocker = names.includes("log") && Object.keys(content.labels).length === 0;
  if (isAlone && (!hasTime || isOfDocker)) return false;
  const isOfCloudWatch = names.includes("logstream") || names.includes("ingestiontime");
  const isOfLoki = names.includes("tsns") || (names.includes("labels") && names.includes("line"));
  const isOfCollector = names.includes("log") && "pod" in content.labels;
  if (isOfCloudWatch || isOfLoki || isOfCollector || isWholeLine(content.text)) return true;
  if (isAlone) return false;
  const isOfGrafana =
    hasTime && names.includes("line") && !names.includes("message") && !names.includes("msg");
  const isOfInsights = "@message" in fields && !("@level" in fields);
  const isStoreLabel = (name: string) => name !== "node" && nodeLabels.includes(name);
  const hasNothingElse =
    hasTime && names.every((name) => isTextField(name) || isTimeField(name) || isStoreLabel(name));
  return isOfGrafana || isOfInsights || hasNothingElse;
}

function unknownColumnsIn(rows: readonly ExportRow[]): ExportFormat | null {
  if (!mostly(rows, ({ fields }) => holdsWholeLine(fields))) return null;
  return { kind: "unknownColumns", names: Object.keys(rows[0]?.fields ?? {}) };
}

function holdsWholeLine(value: unknown): boolean {
  if (hasFields(value)) return Object.values(value).some(holdsWholeLine);
  return typeof value === "string" && isWholeLine(value);
}

/** True if a text has a time of its own, and words. */
function isWholeLine(text: string): boolean {
  return (timeInLine(text) ?? parseTimestampAt(text, 0)) !== null && /[a-z]{2} [a-z]{2}/.test(text);
}

function isTime(value: unknown): boolean {
  return typeof value === "string" && parseTimestampAt(value, 0)?.end === value.length;
}

function mostly(rows: readonly ExportRow[], holds: (row: ExportRow) => boolean): boolean {
  return rows.filter(holds).length * 2 > rows.length;
}
