import { finished } from "node:stream/promises";
import { CsvError, parse } from "csv-parse";
import { parseTimestampAt } from "../../index.ts";
import { inputLimits, joinedNotices, type FileNotice } from "../../../file-text/index.ts";
import { withoutTitle, type ExportRow, type RowSplitter, type TextChunks } from "./export-row.ts";
import { isTextField, isTimeField } from "./field-names.ts";

export interface TableLayout {
  /** A bar means a table in Markdown, which has no quotes. */
  readonly delimiter: string;
  /** The number of lines above the header. */
  readonly titleLines: number;
}

/**
 * More than a spreadsheet has columns. The rest of a row becomes one cell, because the parser's limit for a row
 * counts only the text of cells, and millions of empty ones would fill the heap.
 */
const maxCells = 20_000;

/** Reads a table in CSV or Markdown. Its header names the fields. */
export async function readTableRows(
  { delimiter, titleLines }: TableLayout,
  pieces: TextChunks,
  take: (row: ExportRow) => void,
): Promise<FileNotice | null> {
  let header: readonly string[] | undefined;
  let line = titleLines;
  const unfit = { count: 0, line: 0 };
  const swallowed = { count: 0, line: 0 };
  const handleCells = (cells: string[]): null => {
    header ??= headerOf(cells, delimiter);
    // The parser's own count takes CRLF in a cell for two lines.
    let lines = 1;
    for (const cell of cells) if (cell.includes("\n")) lines += cell.split("\n").length - 1;
    if (lines > 1 && hasOpenQuote(cells, header, delimiter)) {
      swallowed.line ||= line + 1;
      swallowed.count += lines;
    } else if (!isDecoration(cells, header)) {
      const fields = fieldsOf(cells, header, delimiter);
      if (fields !== null) take({ line, fields });
      else if (unfit.count++ === 0) unfit.line = line + 1;
    }
    line += lines;
    return null;
  };
  const parser = parse({
    delimiter,
    record_delimiter: ["\n", "\r\n", "\r"],
    quote: delimiter === "|" ? false : '"',
    ltrim: true,
    relax_quotes: true,
    relax_column_count: true,
    max_record_size: inputLimits.maxRowBytes,
    ignore_last_delimiters: maxCells,
    on_record: handleCells,
  });
  const failure = finished(parser.resume()).catch((error: unknown) => error);
  // A pipeline would still read ahead after an error, when an archive has gone on to its next file.
  for await (const piece of withoutTitle(pieces, titleLines)) {
    await new Promise((resolve) => parser.write(piece, resolve));
    if (parser.errored !== null) break;
  }
  parser.end();
  const error = await failure;
  const isLong = error instanceof CsvError && error.code === "CSV_MAX_RECORD_SIZE";
  return joinedNotices([
    error === undefined ? null : { kind: "export", why: isLong ? "longRow" : "broken" },
    swallowed.count === 0 ? null : { kind: "openQuote", ...swallowed },
    unfit.count === 0 ? null : { kind: "unfitRows", ...unfit },
  ]);
}

/** `firstLines` include the header. */
export function tableRowSplitter(
  { delimiter, titleLines }: TableLayout,
  firstLines: readonly string[],
): RowSplitter {
  const header = firstLines[titleLines] ?? "";
  const columns = headerOf(header.split(delimiter), delimiter).length;
  let open = "";
  const rowEndingWith = (line: string) => {
    const text = open + line;
    const goesOn = delimiter !== "|" && endsInQuotes(line, open !== "", delimiter);
    open = goesOn ? `${text}\n` : "";
    if (goesOn || text === header || !/[^\s:",;|-]/.test(text)) return null;
    return text.split(delimiter, columns).length === columns ? text : null;
  };
  return { head: `${firstLines.slice(0, titleLines + 1).join("\n")}\n`, rowEndingWith };
}

/** As for the parser, a quote opens only at the start of a cell, and any quote that is not doubled closes it. */
function endsInQuotes(line: string, beginsInQuotes: boolean, delimiter: string): boolean {
  let isInQuotes = beginsInQuotes;
  for (let at = line.indexOf('"'); at !== -1; at = line.indexOf('"', at + 1)) {
    if (!isInQuotes) isInQuotes = beginsCell(line, at, delimiter);
    else if (line[at + 1] === '"') at++;
    else isInQuotes = false;
  }
  return isInQuotes;
}

function beginsCell(line: string, at: number, delimiter: string): boolean {
  const isPadding = (character?: string) =>
    character !== delimiter && (character === " " || character === "\t");
  let before = at - 1;
  while (isPadding(line[before])) before--;
  return before < 0 || line[before] === delimiter;
}

/** True if a record of several lines is really several rows. The parser reads from a stray quote to the next one. */
function hasOpenQuote(
  cells: readonly string[],
  header: readonly string[],
  delimiter: string,
): boolean {
  // If the next quote is in the middle of a cell, the parser puts the first one back.
  if (cells.some((cell) => /^"[^"\n]*\n/.test(cell))) return true;
  const column = header.findIndex(isTimeField);
  const looksLikeRow = (line: string) => {
    const parts = line.split(delimiter, header.length);
    const time = parts[column]?.trim() ?? "";
    const hasTime =
      time.length === cells[column]?.length && parseTimestampAt(time, 0)?.end === time.length;
    return hasTime && parts.length === header.length;
  };
  return cells.join(delimiter).split("\n").filter(looksLikeRow).length > 1;
}

/** Each row of CSV may end with a delimiter, which begins no column. */
function headerOf(cells: readonly string[], delimiter: string): readonly string[] {
  const names = cells.map((name) => name.trim());
  return delimiter === "|" ? names : names.slice(0, names.findLastIndex((name) => name !== "") + 1);
}

/** An empty row, a rule, or the header, which comes again in files that were joined. */
function isDecoration(cells: readonly string[], header: readonly string[]): boolean {
  return (
    !cells.some((cell) => /[^\s:-]/.test(cell)) ||
    cells.every((cell, at) => cell.trim() === (header[at] ?? ""))
  );
}

/** Null if it is not clear which cell is in which column. */
function fieldsOf(
  cells: readonly string[],
  header: readonly string[],
  delimiter: string,
): ExportRow["fields"] | null {
  const surplus = cells.length - header.length;
  if (surplus < 0) return null;
  let fitting = cells;
  if (surplus > 0 && (delimiter === "|" || cells.slice(-surplus).join("") !== "")) {
    // A text without quotes falls apart at each delimiter in it.
    const text = header.findIndex(isTextField);
    if (text === -1 || (delimiter !== "|" && text !== header.length - 1)) return null;
    const whole = cells.slice(text, text + surplus + 1).join(`${delimiter} `);
    fitting = cells.toSpliced(text, surplus + 1, whole);
  }
  const fields: Record<string, unknown> = {};
  for (const [at, name] of header.entries()) if (name !== "") fields[name] = fitting[at]?.trim();
  return fields;
}
