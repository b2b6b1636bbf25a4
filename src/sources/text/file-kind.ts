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

/**
 * Classifies a file by its first lines, for files whose names tell nothing. More than half of the lines must be
 * of one kind, because other programs log JSON, too. Null if no kind has that many.
 */
export function guessFileKindFromText(text: string): "log" | "nodeOutput" | null {
  const counts = { log: 0, nodeOutput: 0, other: 0 };
  let at = 0;
  for (let line = 0; line < linesLookedAt && at < text.length; line++) {
    const newline = text.indexOf("\n", at);
    // A last line without a newline may be incomplete.
    if (newline === -1 && line > 0) break;
    const end = newline === -1 ? text.length : newline;
    const start = text.slice(at, Math.min(end, at + charactersLookedAt)).trim();
    if (start !== "") counts[classifyLine(start)]++;
    at = end + 1;
  }
  if (counts.log > counts.other + counts.nodeOutput) return "log";
  return counts.nodeOutput > counts.other + counts.log ? "nodeOutput" : null;
}

/**
 * True if a file has the name of one of our logs, but does not begin like one. Other programs use such names,
 * too, for example `node1.log`.
 */
export function mayBeProgramOutput(fileName: string, start: string): boolean {
  const kind = fileKindOfName(fileName);
  if (kind === "nodeOutput") return guessFileKindFromText(start) === null;
  return kind === "log" && !/"command"\s{0,9}:/.test(start.slice(0, charactersLookedAt * 10));
}

/**
 * True if a log is named after an address, as a web server's may be, but its text has no trace of Raft. A log that is
 * empty, torn or in MessagePack may still be a node's.
 */
export function isNodeLogInNameOnly(fileName: string, text: string): boolean {
  if (fileKindOfName(fileName) !== "log" || /\.raft\.log/i.test(fileName)) return false;
  const start = text.slice(0, linesLookedAt * charactersLookedAt).trimStart();
  const hasWholeLine = start.includes("\n");
  return hasWholeLine && !/["'\u0080-\u00ff\ufffd](?:term|command)\b/.test(start);
}

/**
 * True for the lines of the lab's scripts, or for node files that `cat` has printed, among any other text. Such lines
 * cause no finding, so a wrong guess does no harm. Lines with a term could: a copy would look like a second leader.
 */
export function isLabTerminalText(start: string): boolean {
  if (start.includes(" | term ")) return false;
  const lines = start.split("\n").map((line) => line.slice(0, charactersLookedAt).trim());
  const namesLeader = lines.some((line) => /^LEADER (?:=>|->|IS NOW NODE) \S/.test(line));
  const printsFile = lines.some(
    (line) => !line.startsWith("{") && /\b(?:cat|type|tail|head) /.test(line),
  );
  return namesLeader || (printsFile && lines.some((line) => classifyLine(line) === "log"));
}

const linesLookedAt = 100;
const charactersLookedAt = 200;

function classifyLine(line: string): "log" | "nodeOutput" | "other" {
  if (/^\{\s{0,9}"term"\s{0,9}:\s{0,9}\d{1,16}\s{0,9},\s{0,9}"command"\s{0,9}:/.test(line)) {
    return "log";
  }
  return nodeOutputStarts.some((pattern) => pattern.test(line)) ? "nodeOutput" : "other";
}

/** The beginnings of lines in our node outputs, and of lines that the scripts of the lab print. */
const nodeOutputStarts: readonly RegExp[] = [
  /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{3} \| term (?:\d{1,16}|\?) \| (?:leader|candidate|follower) *\| /,
  /^LEADER (?:=>|->|IS NOW NODE) \S/,
  /^Leader is now: \S/,
  /^[Dd]one writing \S/,
  /^Check the \.log and \.state_machine files!/,
];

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
