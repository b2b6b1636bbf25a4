import {
  fileKindOfName,
  isLogInNameOnly,
  isNamedAfterAddress,
  type FileKind,
} from "./file-kind.ts";
import {
  beginsWithEntrySeries,
  findEntries,
  hasEventKey,
  isEntryText,
  isPrintedEvent,
  lastLineBefore,
} from "./find-entries.ts";
import { endOfLine, readJsonBlock } from "./json-blocks.ts";
import { withLineFeeds, withPlainSpaces } from "./lines.ts";
import { expectsLogIn } from "./log-names.ts";
import { findNodeInPath } from "./node-in-path.ts";
import { readPartHeading } from "./part-heading.ts";
import { grepPrefix, maxPastedTextLength } from "./pasted-text.ts";
import { detectReportFormat, formatDetectionBytes } from "./report-format.ts";

export interface FileIdentity {
  /** Null if the file is no node file. It may then be what another program has printed. */
  readonly kind: FileKind | null;
  /**
   * What shows the kind:
   *
   * - `text`: the file's own lines.
   * - `array`: an array of entries in JSON.
   * - `series`: numbered records without a command.
   * - `excerpt`: some lines among commands or events, as in a copy of a terminal.
   * - `name`: the text cannot tell, as in an empty or damaged file. Other programs use such names, too.
   * - `nameOnly`: the file is named like a log of entries, as a web server's may be, but has no trace of one.
   */
  readonly basis: "text" | "array" | "series" | "excerpt" | "name" | "nameOnly";
}

const maxLines = 100;
const maxCharacters = 20_000;

/**
 * Says whether a file is ours to look at. One stored entry, anywhere in `text`, makes it a log. That decides nothing
 * about its other lines: `withLogParts` classifies each of them.
 */
export function identifyFile(name: string, text: string): FileIdentity {
  const named = fileKindOfName(name);
  // A state machine holds the user's keys, which may be "term" and "command".
  if (named !== null && named !== "log" && named !== "nodeOutput")
    return { kind: named, basis: "name" };
  if (named === "log") return { kind: "log", basis: basisOfNamedLog(name, startOf(text)) };
  if (isArrayOfEntries(text, expectsLogIn(name))) return { kind: "log", basis: "array" };
  const entries = findEntries(withPlainSpaces(withLineFeeds(text)));
  // A report quotes the logs of its nodes.
  if (detectReportFormat(text) !== null) return identifyOutput(name, text);
  if (entries === undefined) {
    const start = withLineFeeds(startWithTwoRecords(text));
    return beginsWithEntrySeries(start, expectsLogIn(name) || findNodeInPath(name) !== undefined)
      ? { kind: "log", basis: "series" }
      : identifyOutput(name, text);
  }
  if (entries.kind === "printed")
    return beginsPrintedFile(withLineFeeds(text), entries.offset)
      ? { kind: "log", basis: "excerpt" }
      : identifyOutput(name, text);
  const lines = firstLinesOf(text).map((line) => line.slice(0, maxPastedTextLength));
  const isTerminal = lines.some((line) => readPartHeading(line)?.command !== undefined);
  // The output of our own node keeps its rules if somebody pastes an entry into it.
  if (named !== null && !isTerminal && !isEntryText(lines[0] ?? "") && lines.some(isOutputLine))
    return identifyOutput(name, text);
  if (isTerminal || lines.some((line) => isOutputLine(line) || isPrintedEvent(line)))
    return { kind: "log", basis: "excerpt" };
  return { kind: "log", basis: entries.kind === "array" ? "array" : "text" };
}

/** True for the first line below a command such as `cat -n n1.log`. Its user must learn that it was not compared. */
function beginsPrintedFile(text: string, offset: number): boolean {
  const heading = readPartHeading(lastLineBefore(text, offset));
  if (heading?.command === undefined) return false;
  // A filter may also have picked a program's event that quotes an entry.
  return heading.coverage === "filtered"
    ? grepPrefix.test(text.slice(offset, offset + maxPastedTextLength))
    : heading.names.length > 0;
}

/** The same for a reader that wants only events. It tells our own output from that of other programs. */
function identifyOutput(name: string, text: string): FileIdentity {
  const byName = { kind: fileKindOfName(name), basis: "name" } as const;
  if (!outputMarker.test(text.slice(0, maxCharacters))) return byName;
  const lines = firstLinesOf(text);
  // A last line without a newline may be incomplete, so it counts against no kind.
  const count = lines.length - (/[\r\n]\s{0,9}$/.test(text.slice(-10)) ? 0 : 1);
  if (2 * lines.filter(isOutputLine).length > count) return { kind: "nodeOutput", basis: "text" };
  // The lines of the lab's scripts count among any text. A copy of lines with a term would look like a second leader.
  const isTerminal =
    lines.some((line) => /^LEADER (?:=>|->|IS NOW NODE) \S/.test(line)) &&
    !lines.some((line) => line.includes(" | term "));
  return isTerminal ? { kind: "nodeOutput", basis: "excerpt" } : byName;
}

function isArrayOfEntries(text: string, expectsLog: boolean): boolean {
  return (
    text.startsWith("[") &&
    readJsonBlock(text.slice(0, maxSampleLength), 0, expectsLog).entries !== undefined
  );
}

/** Entries without a command are recognised by two of them, which must lie within this length. */
export const maxSampleLength = 256 * 1024;

function startWithTwoRecords(text: string): string {
  const end = text.startsWith("{") ? endOfLine(text, endOfLine(text, 0) + 1) + 1 : 0;
  return text.slice(0, Math.min(maxSampleLength, Math.max(formatDetectionBytes, end)));
}

function startOf(text: string): string {
  return withLineFeeds(text.slice(0, maxCharacters));
}

function firstLinesOf(text: string): readonly string[] {
  return startOf(text)
    .split("\n", maxLines)
    .map((line) => line.trim())
    .filter((line) => line !== "");
}

/** True if the file has the name of one of our logs, but another program may have printed its text. */
export function mayBeProgramOutput(name: string, text: string): boolean {
  const isLog = fileKindOfName(name) === "log";
  const { kind, basis } = isLog ? identifyFile(name, text) : identifyOutput(name, text);
  return (kind === "log" || kind === "nodeOutput") && basis !== "text";
}

/**
 * True if only its text shows that this file is a log of entries. In a folder that the user has called one cluster,
 * entries need no command, as in `NAME.raft.log`.
 */
export function isLogByText(name: string, text: string, isOfOneCluster = false): boolean {
  const named = fileKindOfName(name);
  if (named !== null && named !== "nodeOutput") return false;
  const start = startOf(text);
  const hasRecords =
    isOfOneCluster && /^\{.*"[tT]erm"/.test(start) && looksLikeStoredEntries(start);
  return (
    hasRecords ||
    (isOfOneCluster && isArrayOfEntries(text, true)) ||
    identifyFile(name, text).kind === "log"
  );
}

function basisOfNamedLog(name: string, start: string): FileIdentity["basis"] {
  if (isLogInNameOnly(name, start)) return "nameOnly";
  if (/"command"\s{0,9}:/.test(start.slice(0, 2_000))) return "text";
  return !isNamedAfterAddress(name) && looksLikeStoredEntries(start) ? "text" : "name";
}

/** True for JSON in any form that has terms, but no printed events. */
export function looksLikeStoredEntries(start: string): boolean {
  return isJsonWithTerms(start) && !hasEventKey(start);
}

function isJsonWithTerms(start: string): boolean {
  return /^(?:\[\s{0,9})?\{/.test(start.trimStart()) && /"[tT]erm"\s{0,9}:\s{0,9}"?\d/.test(start);
}

function isOutputLine(line: string): boolean {
  return nodeOutputStarts.some((pattern) => pattern.test(line));
}

/** Each line of node output has one of these. Most files have none, and need no closer look. */
const outputMarker = / \| term |LEADER |Leader is now|one writing|Check the/;

/** The beginnings of lines in our node outputs, and of lines that the scripts of the lab print. */
const nodeOutputStarts: readonly RegExp[] = [
  /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{3} \| term (?:\d{1,16}|\?) \| (?:leader|candidate|follower) *\| /,
  /^LEADER (?:=>|->|IS NOW NODE) \S/,
  /^Leader is now: \S/,
  /^[Dd]one writing \S/,
  /^Check the \.log and \.state_machine files!/,
];
