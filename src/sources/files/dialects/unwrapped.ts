import { textOfBytes } from "../../../cluster/index.ts";

/** Only this many characters of a line are read. */
const lineLimit = 1_000;
/** `journalctl` leaves out fields of more than 4,096 characters, so its entries are shorter than this. */
const entryLimit = 100_000;

/**
 * The line that a program printed, if Docker or `journalctl -o json` wrapped it in JSON; else the line
 * between the positions `from` and `to` itself. Colours are left out.
 */
export function unwrapped(text: string, from: number, to: number): string {
  const line = text.slice(from, Math.min(to, from + lineLimit));
  if (!line.startsWith("{")) return withoutColours(line);
  const printed = line.startsWith('{"log":"')
    ? ofDocker(line)
    : ofJournal(text.slice(from, Math.min(to, from + entryLimit)));
  return withoutColours(printed?.slice(0, lineLimit) ?? line);
}

/** Docker keeps the lines of a container as JSON: `{"log":"…\n","stream":"stderr",…}`. */
function ofDocker(line: string): string {
  const text = /^\{"log":"((?:[^"\\]|\\.){0,1000})/.exec(line)?.[1] ?? "";
  return text.replace(/\\(?:u([\da-f]{4})|(.))/gi, (_whole, code?: string, character = "") => {
    if (code !== undefined) return String.fromCharCode(Number.parseInt(code, 16));
    return /[nrt]/.test(character) ? " " : character;
  });
}

/**
 * `journalctl -o json` prints an entry as a JSON object, with its fields in any order. Returns the line that
 * `journalctl -o short-iso-precise` prints of this entry; null if the line is no such entry.
 */
function ofJournal(line: string): string | null {
  if (!line.includes('"__REALTIME_TIMESTAMP"')) return null;
  const entry = fieldsIn(line);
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

function fieldsIn(line: string): Readonly<Record<string, unknown>> {
  try {
    const entry: unknown = JSON.parse(line);
    return typeof entry === "object" ? { ...entry } : {};
  } catch {
    return {};
  }
}

/**
 * The text of a field. If the text is not printable, for example because of colours, it is an array of bytes.
 */
function textOf(field: unknown): string | null {
  const text = Array.isArray(field) ? textOfBytes(Uint8Array.from(field, Number)) : field;
  return typeof text === "string" ? text.replaceAll(/[\n\r\t]/g, " ") : null;
}

export function withoutColours(line: string): string {
  // oxlint-disable-next-line no-control-regex
  return line.includes("\u001B") ? line.replaceAll(/\u001B\[[\d;]{0,20}m/g, "") : line;
}
