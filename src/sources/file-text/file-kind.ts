import { isHidden, originalName } from "./original-name.ts";

/**
 * What a file of a lab holds. `labLog` is a log that a student's own program prints: its text shows that, its
 * name does not.
 */
export type FileKind = "log" | "storage" | "stateMachine" | "nodeOutput" | "wire" | "labLog";

/** What a file holds, going by its base name; null if Raft Lab does not know names of this form. */
export function fileKindOfName(fileName: string): FileKind | null {
  if (isHidden(fileName)) return null;
  const name = originalName(fileName);
  return namePatterns.find(({ pattern }) => pattern.test(name))?.kind ?? null;
}

/** True for a log of raftos or of our own nodes. Only these must have exactly the form of raftos. */
export function isNamedAfterAddress(fileName: string): boolean {
  return fileKindOfName(fileName) === "log" && !/\.raft\b/i.test(fileName);
}

/** True if a file is named like a log of entries, as a web server's may be, but has text without any trace of one. */
export function isLogInNameOnly(fileName: string, text: string): boolean {
  return fileKindOfName(fileName) === "log" && /[^\s\0]/.test(text) && !traceOfEntry.test(text);
}

/** A term with its number, in JSON, Python or MessagePack, or a first line that is torn before that. */
const traceOfEntry =
  /["'“][tT]erm["'”] ?: ?"?-?\d|[\u0080-\u00ff\ufffd]term|^\W{0,3}\{[^\n]{0,20}$/;

/** The file names that Raft Lab looks for, in the form that a user is shown. */
export const exampleFileNames: readonly string[] = [
  "127.0.0.1_8000.log",
  "NAME.raft.log",
  "NAME.storage",
  "NAME.state_machine",
  "node1.log",
];

/**
 * The node that wrote the file, taken from the file's name: `127.0.0.1_8000` for a file of raftos, `node1`
 * for a node's output. Both can be the same node, but names of files do not show that.
 */
export function nodeOfFileName(fileName: string): string | null {
  const kind = fileKindOfName(fileName);
  if (kind === null || kind === "wire") return null;
  const name = originalName(fileName);
  if (kind === "nodeOutput") {
    const number = /node(\d{1,4})/i.exec(name)?.[1];
    return number === undefined ? null : `node${Number(number)}`;
  }
  return name.slice(0, name.lastIndexOf("."));
}

/** The task of the raftos lab whose script wrote a file such as `task2_node1.txt`. */
export function taskNumberOfOutputFile(fileName: string): number | undefined {
  const [, digit] = /^task([1-9])_node\d{1,4}\.txt$/i.exec(fileName) ?? [];
  return digit === undefined ? undefined : Number(digit);
}

/**
 * Turns `127.0.0.1_8000` into `127.0.0.1:8000`. Raftos writes `_`, because names of files may not contain
 * `:`.
 */
export function addressFromFileStem(node: string): string {
  return node.replace(/_(?=\d{1,5}$)/, ":");
}

const namePatterns: readonly { readonly pattern: RegExp; readonly kind: FileKind }[] = [
  { pattern: /^node\d{1,4}(?:_customlog)?\.log$/i, kind: "nodeOutput" },
  { pattern: /^(?:task\d{1,2}|stdout)_node\d{1,4}\.txt$/i, kind: "nodeOutput" },
  { pattern: /^(?:wire_\d{1,5}\.txt|trace_\d{1,5}\.jsonl)$/i, kind: "wire" },
  // An address as raftos writes it in names of files: IPv4 or `localhost` here, IPv6 in the next line.
  { pattern: /^(?:\d{1,3}(?:\.\d{1,3}){3}|localhost)_\d{1,5}\.log$/i, kind: "log" },
  { pattern: /^(?=[\da-f]{0,4}_)(?=.{0,36}__)[\da-f_]{2,39}_\d{1,5}\.log$/i, kind: "log" },
  { pattern: /^.{1,200}\.raft\.log$/i, kind: "log" },
  { pattern: /^.{1,200}\.storage$/i, kind: "storage" },
  { pattern: /^.{1,200}\.state_machine$/i, kind: "stateMachine" },
];

/** For a user whose program stores its entries in a form that Raft Lab does not read. */
export const entryFormAdvice =
  'Stored entries are checked if they are JSON, one on each line or in an array, such as {"index": 1, "term": 1, "command": "x=1"}.';
