/**
 * The lines of a text. After an edit only the changed lines are read again. A line ends with \n; a \r before
 * the \n belongs to the line's end.
 */
export interface ParsedLines<Line> {
  readonly text: string;
  /** The start of each line, and then the end of the text. */
  readonly starts: readonly number[];
  readonly lines: readonly Line[];
  /** False if the text ends without a newline; true for an empty text. */
  readonly isEnded: boolean;
}

/** Reads the line between two offsets of the text. The newline is not part of it. */
export type LineParser<Line> = (text: string, from: number, to: number) => Line;

export function noLines<Line>(): ParsedLines<Line> {
  return { text: "", starts: [0], lines: [], isEnded: true };
}

/**
 * Reads the lines of `text`. Lines that are unchanged since `before` are not read again. Each step takes some
 * milliseconds. If `read` also looks at the lines around a line, `reach` says at how many on each side.
 */
export function* readLines<Line>(
  before: ParsedLines<Line>,
  text: string,
  read: LineParser<Line>,
  reach = 0,
): Generator<void, ParsedLines<Line>> {
  const starts = startsOfLines(text);
  const count = starts.length - 1;
  const same = countUnchangedLines(before, text, starts);
  const kept = { first: Math.max(0, same.first - reach), last: Math.max(0, same.last - reach) };
  const changed: Line[] = [];
  let done = starts[kept.first] ?? 0;
  for (let line = kept.first; line < count - kept.last; line++) {
    const [from, to] = lineBoundsOf(text, starts, line);
    changed.push(read(text, from, to));
    if (to - done > charactersInStep) {
      done = to;
      yield;
    }
  }
  const lines = before.lines
    .slice(0, kept.first)
    .concat(changed, before.lines.slice(before.lines.length - kept.last));
  return { text, starts, lines, isEnded: text === "" || text.endsWith("\n") };
}

const charactersInStep = 64 * 1024;

/**
 * Where the content of a line begins and ends. The newline and the UTF-8 mark (BOM) of the file do not belong
 * to it.
 */
export function lineBoundsOf(
  text: string,
  starts: readonly number[],
  line: number,
): readonly [from: number, to: number] {
  let from = starts[line] ?? text.length;
  let to = starts[line + 1] ?? text.length;
  if (from === 0 && text.charCodeAt(0) === 0xfeff) from = 1;
  if (to > from && text.charCodeAt(to - 1) === 0x0a) to--;
  if (to > from && text.charCodeAt(to - 1) === 0x0d) to--;
  return [from, to];
}

/** Old editors on the Mac end each line with a CR alone. In a text that has an LF, a CR alone ends no line. */
export function withLineFeeds(text: string): string {
  return text.includes("\n") ? text : text.replaceAll("\r", "\n");
}

/** A web page or a chat may have replaced the spaces in pasted JSON. No position changes. */
export function withPlainSpaces(text: string): string {
  return text.includes('":\u00a0') ? text.replaceAll("\u00a0", " ") : text;
}

/** The column at which the content of a line begins: 1 after a UTF-8 mark (BOM), otherwise 0. */
export function firstColumn(text: string, line: number): number {
  return line === 0 && text.charCodeAt(0) === 0xfeff ? 1 : 0;
}

function startsOfLines(text: string): number[] {
  const starts = [0];
  for (let at = 0; at < text.length;) {
    const newline = text.indexOf("\n", at);
    at = newline === -1 ? text.length : newline + 1;
    starts.push(at);
  }
  return starts;
}

/** How many lines at the start and at the end of the text have not changed. */
function countUnchangedLines<Line>(
  before: ParsedLines<Line>,
  text: string,
  starts: readonly number[],
): { readonly first: number; readonly last: number } {
  const prefix = commonPrefix(before.text, text);
  const suffix = commonSuffix(before.text, text, prefix);
  const count = Math.min(before.lines.length, starts.length - 1);
  let first = 0;
  // A line at the start is unchanged only if its newline is unchanged, too.
  while (first < count && (starts[first + 1] ?? 0) <= prefix && endsLine(text, starts, first)) {
    first++;
  }
  let last = 0;
  const from = text.length - suffix;
  // A line at the end is unchanged only if the newline before it is unchanged, too.
  while (last < count - first && (starts[starts.length - 2 - last] ?? 0) > from) last++;
  return { first, last };
}

function endsLine(text: string, starts: readonly number[], line: number): boolean {
  return text.charCodeAt((starts[line + 1] ?? 0) - 1) === 0x0a;
}

/** Engines compare whole strings fast. So texts are first compared in pieces of this length. */
const compareChunkLength = 4096;

function commonPrefix(one: string, other: string): number {
  const length = Math.min(one.length, other.length);
  let at = 0;
  while (
    at + compareChunkLength <= length &&
    one.slice(at, at + compareChunkLength) === other.slice(at, at + compareChunkLength)
  ) {
    at += compareChunkLength;
  }
  while (at < length && one.charCodeAt(at) === other.charCodeAt(at)) at++;
  return at;
}

function commonSuffix(one: string, other: string, prefix: number): number {
  const length = Math.min(one.length, other.length) - prefix;
  let at = 0;
  while (at + compareChunkLength <= length) {
    const [end, otherEnd] = [one.length - at, other.length - at];
    if (
      one.slice(end - compareChunkLength, end) !==
      other.slice(otherEnd - compareChunkLength, otherEnd)
    )
      break;
    at += compareChunkLength;
  }
  while (
    at < length &&
    one.charCodeAt(one.length - 1 - at) === other.charCodeAt(other.length - 1 - at)
  ) {
    at++;
  }
  return at;
}
