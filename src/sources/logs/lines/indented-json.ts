// `jq .` and `journalctl -o json-pretty` print each field of a record on a line of its own. Read alone, the line
// of the message would lack its time and its node.

/** Of a longer record, only this many lines are read. */
export const maxLinesInJsonRecord = 60;

/** A record from its `{` to its `}`. `main` is the start of the line with its message. */
interface JsonRecordSpan {
  readonly from: number;
  readonly to: number;
  readonly main: number;
}

const field = /[ \t]{1,40}"[^"\n]{1,100}" ?: /y;
const messageField = /[ \t]{1,8}"(?:@?message|msg|MESSAGE|log|event|Output)" ?: /y;
const opening = /([ \t]{0,4})\{\r?\n/y;
const indented = /[ \t]{1,40}["{}[\]\d]/y;

/** True if the line that begins at `from` is a field of an indented record, but not its message. */
export function isJsonFieldBesideMessage(text: string, from: number): boolean {
  return matchAt(field, text, from) !== null && matchAt(messageField, text, from) === null;
}

/** The record around the line that begins at `from`; null if there is none, or if it has no message. */
export function jsonRecordAround(text: string, from: number): JsonRecordSpan | null {
  const start = matchAt(indented, text, from) === null ? null : startOfRecord(text, from);
  if (start === null) return null;
  const closing = `${matchAt(opening, text, start)?.[1] ?? ""}}`;
  let [to, main] = [text.indexOf("\n", start), -1];
  for (let lines = 1; lines < maxLinesInJsonRecord; lines++) {
    const next = to + 1;
    const isLast = text.startsWith(closing, next);
    if (!isLast && matchAt(indented, text, next) === null) break;
    if (main === -1 && matchAt(messageField, text, next) !== null) main = next;
    const newline = text.indexOf("\n", next);
    to = isLast ? next + closing.length : newline === -1 ? text.length : newline;
    if (isLast) break;
  }
  return main === -1 || to < from ? null : { from: start, to, main };
}

/** The nearest line before `from` that has only a `{`, with the least indent. The records of an array have one. */
function startOfRecord(text: string, from: number): number | null {
  let [start, minIndent]: [number | null, number] = [null, Infinity];
  for (let [at, lines] = [from, 1]; at > 1 && lines < maxLinesInJsonRecord; lines++) {
    at = text.lastIndexOf("\n", at - 2) + 1;
    const indent = matchAt(opening, text, at)?.[1]?.length ?? Infinity;
    if (indent < minIndent) [start, minIndent] = [at, indent];
    if (matchAt(indented, text, at) === null) break;
  }
  return start;
}

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}
