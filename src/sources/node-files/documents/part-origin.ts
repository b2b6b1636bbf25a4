import { countWhile } from "../../../platform/index.ts";
import type { ParsedLines, PartHeading, Position, TextRange } from "../../file-text/index.ts";
import type { LogShape } from "./log-shape.ts";

/** Where a part is in its real file. */
export interface TextOrigin {
  readonly file: string;
  /** For each line of the part, the line of the real file in which it begins. */
  readonly lines: readonly number[];
  /** Only if the part's lines are not whole lines of the real file, as in an array. */
  readonly spans?: RecordSpans;
}

/** The same for a log, with what the text around it says. */
export interface PartOrigin extends TextOrigin {
  /** The path by which the part is grouped with the other parts; undefined if nothing names or prints it. */
  readonly name: string | undefined;
  /** True if the path is made of the command that has printed the part, such as `curl`. */
  readonly isNameless: boolean;
  /** True for the part that is compared with other files. A file has at most one. */
  readonly isOfFile: boolean;
  readonly coverage: PartHeading["coverage"];
  /** The first line of the part that follows unknown text. That text may have been an entry. */
  readonly interruption: number;
  /** The files may have changed between two parts of different epochs. */
  readonly epoch: number;
  /** How often all files were deleted above the part. */
  readonly run: number;
  /** True if this is the part once more, for a further comparison. */
  readonly isRepeat?: boolean;
}

export interface LogOrPart {
  readonly file: string;
  readonly origin?: TextOrigin;
}

interface RecordSpans {
  readonly source: Pick<ParsedLines<unknown>, "text" | "starts">;
  /** For each line of the part, the offsets at which it begins and ends in `source`. */
  readonly from: readonly number[];
  readonly to: readonly number[];
}

/** A part has each record on one line. No string of JSON has a line break, so no value changes. */
export function onOneLine(json: string): string {
  return json.includes("\n") ? json.replace(lineBreaks, " ") : json;
}

const lineBreaks = /\r?\n[ \t]*/g;

/** True if a log may lack lines of its file, other than its last ones. */
export function mayLackLines({ coverage }: PartOrigin): boolean {
  return coverage !== "whole" && coverage !== "start";
}

/** True for one of several logs in a file. */
export function isPasted({ origin }: { readonly origin?: PartOrigin }): boolean {
  return origin?.isOfFile === false;
}

/** False if the log's file may go on after its last entry. */
export function showsEnd({ origin }: { readonly origin?: PartOrigin }): boolean {
  return origin?.coverage !== "start" && origin?.coverage !== "filtered";
}

/** Each line of a file is in at most one such log. */
export function isShownLog({
  origin,
}: {
  readonly file: string;
  readonly origin?: PartOrigin;
}): boolean {
  return origin?.isRepeat !== true;
}

/** The file that the user sees. */
export function realFileOf(log: LogOrPart): string {
  return (log.origin ?? log).file;
}

/** The line of the real file that holds this line of a log. */
export function lineInFile({ origin }: LogOrPart, line: number): number {
  return origin === undefined ? line : (origin.lines[line] ?? origin.lines.at(-1) ?? 0);
}

export function rangeInFile(log: LogOrPart, { start, end }: TextRange): TextRange {
  return { start: positionInFile(log, start), end: positionInFile(log, end) };
}

/** A range of the real file with its line breaks; undefined if the log's lines are whole lines of that file. */
export function textInFile({ origin }: LogOrPart, { start, end }: TextRange): string | undefined {
  const source = origin?.spans?.source;
  const offsetOf = ({ line, character }: Position) => (source?.starts[line] ?? 0) + character;
  return source?.text.slice(offsetOf(start), offsetOf(end));
}

function positionInFile(log: LogOrPart, { line, character }: Position): Position {
  const spans = log.origin?.spans;
  const from = spans?.from[line];
  if (spans === undefined || from === undefined) return { line: lineInFile(log, line), character };
  const { text, starts } = spans.source;
  let column = character;
  for (const { index, 0: removed } of text.slice(from, spans.to[line]).matchAll(lineBreaks)) {
    if (index < column) column += removed.length - 1;
  }
  const lineOfFile =
    countWhile(starts, (start) => start <= from + column && start < text.length) - 1;
  return { line: lineOfFile, character: from + column - (starts[lineOfFile] ?? 0) };
}

/** The line of a log at a position of the real file; undefined if the log has none there. */
export function lineAtPosition({ origin }: LogOrPart, position: Position): number | undefined {
  if (origin === undefined) return position.line;
  const { lines, spans } = origin;
  if (spans === undefined) {
    const line = countWhile(lines, (each) => each < position.line);
    return lines[line] === position.line ? line : undefined;
  }
  const [lineStart = Infinity, lineEnd = 0] = spans.source.starts.slice(
    position.line,
    position.line + 2,
  );
  const line = countWhile(spans.to, (to) => to < lineStart + position.character);
  return (spans.from[line] ?? Infinity) < lineEnd ? line : undefined;
}

/** True for the output of a command such as `tail`, if its entries do not say where in the log they stand. */
export function isUnplacedExcerpt(log: {
  readonly origin?: PartOrigin;
  readonly shape: LogShape;
}): boolean {
  return log.origin?.coverage === "end" && log.shape.entries[0]?.index === null;
}
