import { pythonToJson } from "../../cluster/index.ts";
import {
  eventKey,
  isEntryRecord,
  isEntrySeries,
  isNumberedRecord,
  recordIn,
  type JsonRecord,
} from "./entry-record.ts";
import { endOfLine, isRecordOfLines, readJsonBlock } from "./json-blocks.ts";
import { readPartHeading } from "./part-heading.ts";
import { isComment, isPrompt, maxPastedTextLength } from "./pasted-text.ts";

/** The first entries of a text that can be compared, or else the first ones that cannot. */
export interface FoundEntries {
  /** `printed` entries stand among the events of a running program, or behind other text in their line. */
  readonly kind: "lines" | "array" | "printed";
  readonly offset: number;
}

/** Each entry has one of these. Most files have none, and need no closer look. */
const entryMarker = /ommand["'”]|"_?(?:raft_?)?(?:logs?|(?:log_?)?entries)" ?: ?\[/gi;

/** The offset of the next sign of an entry; infinite if there is none. */
export function findEntryMarker(text: string, from = 0): number {
  entryMarker.lastIndex = from;
  return entryMarker.exec(text)?.index ?? Infinity;
}

/** Searches a whole text for entries. A script has none, although it may write some, and our own wal has its own reader. */
export function findEntries(text: string): FoundEntries | undefined {
  if (/^(?:#!|(?:[\da-f]{8} )?\{"kind":"header")/.test(text)) return undefined;
  const printed: number[] = [];
  let [marker, searched] = [-1, 0];
  for (let from = 0; from < text.length;) {
    if (marker < from) marker = findEntryMarker(text, from);
    if (marker === Infinity) break;
    const { kind, to, readTo } = entriesAt(text, from, marker, from >= searched);
    searched = Math.max(searched, readTo);
    if (kind === "lines" || kind === "array") {
      if (!followsOutput(text, from, printed.at(-1)) && !namesSeveralNodes(text, from))
        return { kind, offset: from };
    }
    if (kind !== undefined) printed.push(from);
    from = to + 1;
  }
  return printed[0] === undefined ? undefined : { kind: "printed", offset: printed[0] };
}

/**
 * True if the first numbered records in the start of a text are entries without a command. They are searched no
 * further down, because a long output has a term and an index in many lines.
 */
export function beginsWithEntrySeries(start: string, isExpected: boolean): boolean {
  const first = start.search(/^[ \t]{0,9}\{.*"[tT]erm"/m);
  if (first === -1 || start.startsWith("#!")) return false;
  const lines = start.slice(first).split("\n");
  const records = lines.map((line) => recordOfLine(line.trim()) ?? {});
  const from = records.findIndex(isNumberedRecord);
  const end = records.findIndex((record, at) => at > from && !isNumberedRecord(record));
  const series = records.slice(from, end === -1 ? undefined : end);
  const isBelowCommand = readPartHeading(lastLineBefore(start, first)) !== undefined;
  return (
    isEntrySeries(series, isExpected || isBelowCommand) &&
    !followsOutput(start, first, undefined) &&
    !namesSeveralNodes(start, first)
  );
}

/** The last line above this offset that is not blank. */
export function lastLineBefore(text: string, offset: number): string {
  const above = text.slice(Math.max(0, offset - maxPastedTextLength), offset).trimEnd();
  return above.slice(above.lastIndexOf("\n") + 1).trim();
}

/**
 * Reads the line at `from`, or the JSON that begins in it, and returns the end of its last line. Up to `readTo`, no
 * further JSON is tried: that would take the square of the text's length.
 */
function entriesAt(text: string, from: number, marker: number, triesJson: boolean) {
  const lineEnd = endOfLine(text, from);
  const start = from + text.slice(from, Math.min(lineEnd, from + 80)).search(/[^\s\ufeff]|$/);
  const opensJson = triesJson && (text[start] === "{" || text[start] === "[");
  const mayContinue =
    opensJson && /[{[,]\s?$/.test(text.slice(Math.max(from, lineEnd - 2), lineEnd));
  const hasMarker = marker < lineEnd;
  const block = opensJson && (hasMarker || mayContinue) ? readJsonBlock(text, start) : undefined;
  const found = (kind: FoundEntries["kind"] | undefined, last: number) => {
    return { kind, to: endOfLine(text, last), readTo: text.lastIndexOf("\n", block?.to ?? 0) };
  };
  if (block?.entries !== undefined) return found("array", block.to - 1);
  if (block !== undefined && isRecordOfLines(block, start, lineEnd))
    return found(isEntryText(text.slice(start, block.to)) ? "lines" : undefined, block.to - 1);
  const line = hasMarker ? text.slice(start, lineEnd).trim() : "";
  return found(isEntryText(line) ? "lines" : quotesEntry(line) ? "printed" : undefined, lineEnd);
}

/** Looks upwards for events or a heading. The lines above `printed` need no second look. */
function followsOutput(text: string, from: number, printed: number | undefined): boolean {
  let weight = 0;
  for (let to = from - 1; to > (printed ?? 0);) {
    const start = text.lastIndexOf("\n", to - 1) + 1;
    const line = text.slice(start, Math.min(to, start + maxPastedTextLength)).trim();
    if (isPrintedEvent(line) && (weight += outputWeightOf(line)) >= 1) return true;
    if (readPartHeading(line) !== undefined) return false;
    to = start - 1;
  }
  return printed !== undefined;
}

const printedEvent =
  /^.{0,20}\d:\d\d:\d\d|\b(?:info|debug|bec[ao]mes?|elected|election|voted?|heartbeat|state=|role=)\b/i;

/**
 * How far an event shows that a program has printed the entries below it, which may then be any that it has seen. A
 * sum of 1 shows that. A title may speak of an election or a time, too, so it takes three events without a stamp.
 */
export function outputWeightOf(event: string): number {
  return stamp.test(event) ? 1 : 0.4;
}

/** A record, or a line that begins with its time or its level. */
const stamp = /^(?:\{|[^a-z]{0,20}(?:\d:\d\d:\d\d|INFO|DEBUG))/;

/** True for a line that a running program may have printed. */
export function isPrintedEvent(line: string): boolean {
  if (line.startsWith("{")) return hasEventKey(line) && !isEntryText(line);
  const isHeading = line.endsWith(":") || /^(?:==|--|")/.test(line);
  return printedEvent.test(line) && !isHeading && !isComment(line) && !isPrompt(line);
}

export function hasEventKey(json: string): boolean {
  return [...json.matchAll(/"(@?\w{1,20})"\s{0,9}:/g)].some(([, key = ""]) => eventKey.test(key));
}

/** True for an entry, and for a text that begins like one. That may be damaged, or cut where the sample ends. */
export function isEntryText(text: string): boolean {
  if (!text.startsWith("{") || !text.includes("ommand")) return false;
  const record = recordOfLine(text);
  return record === undefined ? beginningOfEntry.test(text) : isEntryRecord(record);
}

const beginningOfEntry =
  /^\{(?: ?["“](?:term|index)["”] ?: ?\d{1,16} ?,){1,2} ?["“]command["”] ?:/i;

/** True if an entry stands behind other text, as in `node1 | {"term": 1, "command": "x"}`. */
export function quotesEntry(line: string): boolean {
  const start = line.indexOf("{");
  if (start < 1 || line.startsWith('"') || !line.includes("ommand") || isPrompt(line)) return false;
  const firstEnd = line.indexOf("}, {", start) + 1;
  return [line.lastIndexOf("}") + 1, firstEnd].some((end) => isEntryText(line.slice(start, end)));
}

function recordOfLine(line: string): JsonRecord | undefined {
  return recordIn(line.startsWith("{'") ? pythonToJson(line) : line);
}

const writerKey = /^(?:node|server|replica|peer)(?:_?id)?$/i;
const maxSearchedWriters = 100;

/** True if the entries from `from` on name different nodes. Then they are the output of a whole cluster. */
export function namesSeveralNodes(text: string, from: number): boolean {
  const writers = new Set<string>();
  for (let [at, count] = [from, 0]; count < maxSearchedWriters && writers.size < 2; count++) {
    const end = endOfLine(text, at);
    const record = recordOfLine(text.slice(at, end).trim()) ?? {};
    const key = Object.keys(record).find((each) => writerKey.test(each));
    if (key === undefined) break;
    writers.add(JSON.stringify(record[key]));
    at = end + 1;
  }
  return writers.size > 1;
}
