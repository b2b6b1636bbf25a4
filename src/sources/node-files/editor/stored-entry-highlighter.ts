import { getOrInsert } from "../../../platform/index.ts";
import {
  firstColumn,
  rangeInLine,
  spanOfMatch,
  termKey,
  withLabel,
  withoutOverlap,
  type ColumnSpan,
  type TextRange,
  type EntrySign,
  type HighlightSpan,
  type LineHighlight,
} from "../../file-text/index.ts";
import { textOfLine, type LogDocument } from "../documents/documents.ts";
import {
  isSameStoredEntry,
  LogLineReader,
  logSyntaxOf,
  type LogSyntax,
  type StoredEntryLine,
} from "../documents/log-line.ts";
import { lineInFile, rangeInFile } from "../documents/part-origin.ts";
import type { FolderAnalysis } from "../rules/folder-analysis.ts";
import { findDifferingParts } from "./differing-parts.ts";
import { entryMarkOf, entryNoteOf, unprovedMarkOf } from "./entry-notes.ts";
import { findCheckedLine, logsInFile, type CheckedLine, type CheckedLog } from "./logs-in-file.ts";
import { spansAfterJson } from "../../other-logs/index.ts";

/** How an entry looks on one line. The earlier one of two spans wins. */
interface EntryLook extends Pick<EntrySign, "mark" | "term" | "note" | "isLeftover"> {
  readonly spans: readonly HighlightSpan[];
}

/** An array without line breaks has all its entries in one line. */
const maxEntriesInLine = 300;

/** Highlights the entries of one file, whether they are on lines of their own, indented, or in an array. */
export class StoredEntryHighlighter {
  readonly #logs: readonly CheckedLog[];
  readonly #document: LogDocument | undefined;
  readonly #syntax: LogSyntax;
  readonly #readers = new Map<LogSyntax, LogLineReader>();
  /** An indented entry is asked for with each of its lines. */
  readonly #placed = new Map<StoredEntryLine, PlacedEntry>();

  constructor(file: string, analysis: FolderAnalysis, document: LogDocument | undefined) {
    this.#logs = logsInFile(file, analysis);
    this.#document = document;
    this.#syntax = document?.syntax ?? logSyntaxOf({ file, text: "" });
  }

  highlightsOf(line: number, text: string): readonly LineHighlight[] {
    const checked = findCheckedLine(this.#logs, { line, character: 0 });
    if (checked?.log.origin?.spans !== undefined) return this.#inRecords(checked, line, text);
    if (checked === undefined && this.#document?.cut?.uses[line] !== undefined)
      return aroundEntries(line, text);
    const syntax = checked?.log.syntax ?? this.#syntax;
    const reader = getOrInsert(this.#readers, syntax, () => new LogLineReader(syntax));
    const entry = reader.read(text, 0, text.length);
    if (entry.kind !== "entry") return [];
    const { spans, ...sign } = lookOf(text, entry, checked);
    return [
      {
        line,
        spans: withoutOverlap([...spans, ...spansAfterJson(text, entry.length)]),
        entry: { ...sign, column: 0, isInIndent: false, noteColumn: entry.length },
      },
    ];
  }

  /** One line of a record cannot be read alone. So an edited line has no marks until it is checked. */
  #inRecords(first: CheckedLine, line: number, text: string): readonly LineHighlight[] {
    const { log } = first;
    const source = this.#document && textOfLine(this.#document, line);
    if (source !== text) return [];
    const highlights: LineHighlight[] = [];
    const shift = firstColumn(this.#document?.text ?? "", line);
    const last = Math.min(log.lines.lines.length, first.line + maxEntriesInLine);
    for (let at = first.line; at < last && lineInFile(log, at) <= line; at++) {
      const entry = log.lines.lines[at];
      if (entry?.kind !== "entry") continue;
      const placed = getOrInsert(this.#placed, entry, () => place({ ...first, line: at }, entry));
      highlights.push(partInLine(placed, line, text, shift));
    }
    const start = highlights[0]?.spans[0]?.start ?? 0;
    const end = highlights.at(-1)?.spans.at(-1)?.end ?? 0;
    const rest = highlights.length === maxEntriesInLine ? [] : spansAfterJson(text, end);
    const gaps = highlights.slice(1).map(({ spans }, at) => ({
      start: highlights[at]?.spans.at(-1)?.end ?? 0,
      end: spans[0]?.start ?? 0,
    }));
    const before = [{ start: 0, end: start }, ...gaps].filter((gap) => gap.start < gap.end);
    return [...highlights, { line, spans: [...before.map(muted), ...rest] }];
  }
}

/** The rest of an array or of a node's state recedes like the punctuation of the entries, except for its term and its leader. */
function aroundEntries(line: number, text: string): readonly LineHighlight[] {
  const match = /"(?:current_?)?term" ?: ?(\d{1,15})\b/i.exec(text.slice(0, 200));
  const term = match && { kind: "term" as const, term: Number(match[1]), ...spanOfMatch(match) };
  const end = /^[\s[\]{},]{0,80}/.exec(text)?.[0].length ?? 0;
  const leader =
    /"(?:role|state)" ?: ?"leader"|"(?:current_?)?leader(?:_?id)?" ?: ?[\w"][^,}]{0,60}/i.exec(
      text.slice(0, 200),
    );
  const names =
    leader && !leader[0].endsWith("null")
      ? [{ kind: "name" as const, ...spanOfMatch(leader) }]
      : [];
  const spans = [
    ...(term ? [term] : []),
    ...names,
    muted({ start: 0, end }),
    ...spansAfterJson(text, end),
  ];
  return [{ line, spans: withoutOverlap(spans) }];
}

function lookOf(text: string, entry: StoredEntryLine, checked: CheckedLine | undefined): EntryLook {
  const { term, length, writes, commandStart, commandEnd } = entry;
  const { mark, note } = statusOf(entry, checked);
  const termAt = withLabel(text, termKey, { start: entry.termStart, end: entry.termEnd });
  const command = { start: commandStart, end: commandEnd };
  const differing = checked && mark === "differs" ? findDifferingParts(checked, entry) : undefined;
  const { isTerm = false, inCommand = [], isLeftover = false } = differing ?? {};
  const boxes = [...(isTerm ? [termAt] : []), ...inCommand];
  const kind =
    inCommand.length > 0 ? "name" : mark === "open" || isLeftover ? "openCommand" : "command";
  const spans: readonly HighlightSpan[] = [
    ...boxes.map((at) => ({ kind: "failure" as const, ...at })),
    { kind: "term", term, ...termAt },
    ...(writes.length > 0 && commandStart > 0 ? [{ kind, term, ...command } as const] : []),
    muted({ start: 0, end: length }),
  ];
  return { mark, term, note, spans, ...(isLeftover && { isLeftover }) };
}

/** The files say nothing about a line that is not the one that was checked, or whose index is not sure. */
function statusOf(
  entry: StoredEntryLine,
  checked: CheckedLine | undefined,
): Pick<EntrySign, "mark" | "note"> {
  if (checked === undefined) return { mark: "open", note: "" };
  const { log, line, analysis } = checked;
  const read = log.lines.lines[line];
  if (line >= log.shape.entries.length || read?.kind !== "entry" || !isSameStoredEntry(entry, read))
    return { mark: unprovedMarkOf(analysis), note: "" };
  const index = log.shape.firstIndex + line;
  return { mark: entryMarkOf(log, index, analysis), note: entryNoteOf(log, index) };
}

/** The look of an entry, with the range of each span in the real file. The last span is the whole entry. */
interface PlacedEntry extends Omit<EntryLook, "spans"> {
  readonly spans: readonly { span: HighlightSpan; range: TextRange }[];
}

function place(checked: CheckedLine, entry: StoredEntryLine): PlacedEntry {
  const { log, line } = checked;
  const look = lookOf(textOfLine(log, line), entry, checked);
  const spans = look.spans.map((span) => ({
    span,
    range: rangeInFile(log, rangeInLine(line, span.start, span.end)),
  }));
  return { ...look, spans };
}

/** The sign of an indented entry is in the line of its first difference, or else in that of its term. */
function partInLine(
  { spans: placed, ...sign }: PlacedEntry,
  line: number,
  text: string,
  shift: number,
): LineHighlight {
  const indent = text.search(/\S|$/);
  const spans = placed.flatMap(({ span, range: { start, end } }) => {
    if (line < start.line || line > end.line) return [];
    const from = line === start.line ? start.character - shift : indent;
    const to = line === end.line ? end.character - shift : text.replace(/,$/, "").length;
    // A chip around a lone bracket is only noise.
    const isBracket = span.kind !== "muted" && start.line < end.line && to - from === 1;
    return isBracket ? [] : { ...span, start: from, end: to };
  });
  const highlight = { line, spans: withoutOverlap(spans) };
  const whole = placed.at(-1)?.range;
  if (whole === undefined || placed[0]?.range.start.line !== line) return highlight;
  const column = whole.start.line === line ? whole.start.character - shift : indent;
  const isLast = whole.end.line > line || text.length - (whole.end.character - shift) <= 1;
  const isInIndent = column === indent && indent >= 2;
  const entry = { ...sign, column, isInIndent, noteColumn: text.length };
  return { ...highlight, entry: isLast ? entry : { ...entry, note: "" } };
}

function muted(at: ColumnSpan): HighlightSpan {
  return { kind: "muted", ...at };
}
