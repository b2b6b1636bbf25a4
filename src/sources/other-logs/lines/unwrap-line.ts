import { textOfBytes } from "../../../platform/index.ts";
import { parseJsonFields } from "./structured-line.ts";
import { asOneLine } from "./line-span.ts";
import { timeAtStart } from "./timestamps.ts";

/** Only this many characters of a line are read. */
const lineLimit = 1_000;
/** `journalctl` leaves out fields of more than 4,096 characters, so its entries are shorter than this. */
const entryLimit = 100_000;

/**
 * The line that a program printed, if Docker, `go test -json` or `journalctl -o json` wrapped it in JSON; else
 * the line between the positions `from` and `to` itself. Colours are left out, and JSON has no spaces between
 * its fields.
 */
export function unwrapJsonLine(text: string, from: number, to: number): string {
  const first = text.slice(from, Math.min(to, from + lineLimit));
  const line = first.includes("\n") ? asOneLine(text.slice(from, to)).slice(0, lineLimit) : first;
  const printed = line.startsWith("{")
    ? wrappedIn(text.slice(from, Math.min(to, from + entryLimit)))
    : null;
  // A copy from a web page has no-break spaces.
  const spaced = (printed?.slice(0, lineLimit) ?? line).replaceAll("\u00A0", " ");
  return withDenseJson(withoutColours(spaced));
}

function wrappedIn(entry: string): string | null {
  if (!/"(?:log|Output|__REALTIME_TIMESTAMP)" ?:/.test(entry)) return null;
  const fields = parseJsonFields(entry);
  // `go test -json` has a time, too, but it is the moment at which the line was converted.
  if ("Action" in fields) return textOf(fields["Output"])?.trimEnd() ?? null;
  return ofJournal(fields) ?? ofDocker(fields);
}

/** Docker keeps the lines of a container as `{"log":"…\n","stream":"stderr","time":"…"}`. */
function ofDocker(fields: Fields): string | null {
  const [line, time] = [textOf(fields["log"])?.trimEnd(), textOf(fields["time"])];
  if (line === undefined || "msg" in fields || "message" in fields) return null;
  return time === null || timeAtStart(time) === null ? line : `${time} stdout F ${line}`;
}

type Fields = Readonly<Record<string, unknown>>;

/** Readers look for `"msg":"`, but a tool such as Python's `json` writes `"msg": "`. */
function withDenseJson(line: string): string {
  if (!line.includes('": ') && !line.includes('" :')) return line;
  const start = line.search(/\{ {0,4}"/);
  if (start === -1) return line;
  let [dense, from, isQuoted] = ["", 0, false];
  for (let at = start; at < line.length; at++) {
    const character = line[at];
    if (character === "\\") at++;
    else if (character === '"') isQuoted = !isQuoted;
    else if (character === " " && !isQuoted && isBetweenFields(line, at)) {
      dense += line.slice(from, at);
      from = at + 1;
    }
  }
  return dense + line.slice(from);
}

function isBetweenFields(line: string, at: number): boolean {
  return "{[:, ".includes(line[at - 1] ?? "") || ":,]}".includes(line[at + 1] ?? "");
}

/**
 * `journalctl -o json` prints an entry as a JSON object, with its fields in any order. Returns the line that
 * `journalctl -o short-iso-precise` prints of this entry; null if the line is no such entry.
 */
function ofJournal(entry: Fields): string | null {
  const [time, message] = [textOf(entry["__REALTIME_TIMESTAMP"]), textOf(entry["MESSAGE"])];
  if (time === null || message === null || !/^\d{7,16}$/.test(time)) return null;
  const milliseconds = new Date(Number(time.slice(0, -3))).toISOString().slice(0, -1);
  const date = `${milliseconds}${time.slice(-3)}+0000`;
  const host = textOf(entry["_HOSTNAME"]);
  // The user may have chosen to print only some of the fields.
  if (host === null) return `${date} ${message}`;
  const program = textOf(entry["SYSLOG_IDENTIFIER"]) ?? "-";
  return `${date} ${host} ${program}[${textOf(entry["_PID"]) ?? 0}]: ${message}`;
}

/**
 * The text of a field. If the text is not printable, for example because of colours, it is an array of bytes.
 */
function textOf(field: unknown): string | null {
  const text = Array.isArray(field) ? textOfBytes(Uint8Array.from(field, Number)) : field;
  return typeof text === "string" ? text.replaceAll(/[\n\r\t]/g, " ") : null;
}

/** Leaves out what steers a terminal: colours, moves of the cursor, titles and links. */
export function withoutColours(line: string): string {
  return line.includes("[") || line.includes("\u001B") ? line.replaceAll(escapes, "") : line;
}

/** The columns of what `withoutColours` leaves out. */
export function findColourCodes(line: string): readonly { start: number; end: number }[] {
  if (line.search(escapes) === -1) return [];
  return Array.from(line.matchAll(escapes), ({ index, 0: code }) => ({
    start: index,
    end: index + code.length,
  }));
}

/** Syslog writes the escape character as `#033`, and `cat -v` as `^[`. */
const escapes =
  // oxlint-disable-next-line no-control-regex
  /\u001B(?:\[[\d;:?]{0,40}[A-Za-z]|\][^\u0007\u001B]{0,300}(?:\u0007|\u001B\\)|\(B)|(?:#033|\^\[)\[[\d;]{0,20}m/g;
