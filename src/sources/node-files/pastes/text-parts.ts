import { countWhile } from "../../../platform/index.ts";
import { readStatement, type LineForm } from "../../other-logs/index.ts";
import {
  expectsLogIn,
  folderAtPrompt,
  isComment,
  isEntryText,
  isPrintedEvent,
  isRecordOfLines,
  lineBoundsOf,
  maxPastedTextLength,
  mayNameNode,
  findNodeInPath,
  resolvePath,
  withoutCommonFolder,
  quotesEntry,
  readJsonBlock,
  readPartHeading,
  unknownOutput,
  type PartHeading,
  type SnapshotEnd,
  type StatedProgress,
} from "../../file-text/index.ts";
import { textOfLine, type LogDocument } from "../documents/documents.ts";
import { hasCommandKey, LogLineReader, type StoredLogLine } from "../documents/log-line.ts";
import type { TextPart } from "../documents/line-use.ts";
import { onOneLine } from "../documents/part-origin.ts";

/** A text that is cut at its prompts and headings. */
export interface CutText {
  readonly parts: readonly TextPart[];
  /** For each line, what its own text shows. */
  readonly kinds: readonly LineKind[];
  /** By their first lines, the records that the reader of single lines does not see. */
  readonly records: ReadonlyMap<number, RecordInText>;
}

/**
 * - `json`: an entry or another record.
 * - `continued`: a further line of such a record.
 * - `damaged`: it begins like an entry, but is none.
 * - `quote`: an entry behind other text.
 * - `event`: a running program may have printed it.
 * - `statement`: it says something about Raft, but a note or a script may say that, too.
 */
export type LineKind =
  | "blank"
  | "json"
  | "continued"
  | "damaged"
  | "quote"
  | "event"
  | "statement"
  | "heading"
  | "text";

/** `from` and `to` are offsets in the text. */
export type RecordInText = { readonly from: number; readonly to: number } & (
  | {
      readonly kind: "array";
      readonly snapshot: SnapshotEnd | undefined;
      readonly stated: StatedProgress | undefined;
    }
  | { readonly kind: "single"; readonly read: StoredLogLine }
);

export function* cutIntoParts(
  log: LogDocument,
  forms: readonly LineForm[],
): Generator<void, CutText> {
  const cutter = new TextCutter(log, forms);
  for (let turn = 1; cutter.kinds.length < log.lines.lines.length; turn++) {
    cutter.takeNext();
    if (turn % linesPerStep === 0) yield;
  }
  const nameOf = withoutCommonFolder(cutter.parts.flatMap(({ heading }) => heading?.names ?? []));
  for (const part of cutter.parts)
    part.heading &&= { ...part.heading, names: part.heading.names.map(nameOf) };
  return cutter;
}

export const linesPerStep = 2_000;

/** The beginning of an entry, even if its first characters are damaged. */
export const entryStart = /^\s{0,9}\S{0,3} ?["'“](?:term|index)["'”] ?:.{0,80}command/i;

/** What bash, zsh, fish, cmd and PowerShell say to a typo. */
const unknownCommand =
  /command not found|^Command '.{1,80}' not found|Unknown command|is not recognized as/;

const unknownFolder = /\bcd: |cannot find (?:the )?path/i;

class TextCutter implements CutText {
  #part = newPart(0, { heading: undefined, epoch: 0, files: [], deleted: [] });
  readonly parts = [this.#part];
  readonly kinds: LineKind[] = [];
  readonly records = new Map<number, RecordInText>();
  readonly #log: LogDocument;
  readonly #forms: readonly LineForm[];
  readonly #reader: LogLineReader;
  readonly #pythonReader = new LogLineReader("python");
  /** Up to this offset, the text was read as JSON in vain. A second try would take the square of its length. */
  #searched = 0;
  #folder = "";
  #computer = "";
  /** How many commands may have changed the files. */
  #changes = 0;

  constructor(log: LogDocument, forms: readonly LineForm[]) {
    this.#log = log;
    this.#forms = forms;
    this.#reader = new LogLineReader(log.syntax);
  }

  /** Takes a line, or all lines of a record. */
  takeNext(): void {
    const line = this.kinds.length;
    const rest = this.#takeRecord(line) ?? this.#takeLine(line);
    this.#part.to = this.kinds.length;
    const text = rest.trim().slice(0, maxPastedTextLength);
    const followsJson = this.kinds[line] === "json";
    const heading =
      text === "" || (followsJson && isComment(text)) ? undefined : readPartHeading(text);
    if (heading === undefined) return;
    if (this.kinds[line] === "text") this.kinds[line] = "heading";
    this.#begin(heading, text);
  }

  /** Returns the text after the record. Undefined if the line begins no array and no JSON of several lines. */
  #takeRecord(line: number): string | undefined {
    const { text, lines } = this.#log;
    const read = lines.lines[line];
    if (read?.kind === "entry" && hasCommandKey(read)) return undefined;
    const [lineStart, lineEnd] = lineBoundsOf(text, lines.starts, line);
    // A terminal overwrites the text before a CR. In a recording, the shell's control codes stand there.
    const shown = lineStart + text.slice(lineStart, lineEnd).trimEnd().lastIndexOf("\r") + 1;
    const from = shown + text.slice(shown, lineEnd).search(/\S|$/);
    if (from < this.#searched || (text[from] !== "{" && text[from] !== "[")) return undefined;
    const { file, isOfOneCluster = false } = this.#log;
    const block = readJsonBlock(text, from, line === 0 && (isOfOneCluster || expectsLogIn(file)));
    const { to, entries, snapshot, stated } = block;
    const isBehindText = shown > lineStart && block.end === "closed";
    if (entries === undefined && !isBehindText && !isRecordOfLines(block, from, lineEnd)) {
      this.#searched = to;
      return undefined;
    }
    const own = text.slice(from, to).trimEnd();
    if (entries !== undefined)
      this.records.set(line, { kind: "array", from: entries, to, snapshot, stated });
    else this.#addSingle(line, from, own, onOneLine(own), this.#reader);
    const last = countWhile(lines.starts, (start) => start < from + own.length) - 1;
    this.kinds.push(entries === undefined && this.#isEvent(onOneLine(own)) ? "event" : "json");
    while (this.kinds.length <= last) this.kinds.push("continued");
    return text.slice(from + own.length, lineBoundsOf(text, lines.starts, last)[1]);
  }

  #addSingle(line: number, from: number, own: string, flat: string, reader: LogLineReader): void {
    const read = reader.read(flat, 0, flat.length);
    this.records.set(line, { kind: "single", from, to: from + own.length, read });
    this.#part.hasIndexes ||= read.kind === "entry" && read.index !== null;
  }

  /** Returns the text that may be a heading. */
  #takeLine(line: number): string {
    const whole = textOfLine(this.#log, line);
    let read = this.#log.lines.lines[line];
    if (read?.kind === "malformed" && whole.trimStart().startsWith("{'")) {
      const [from] = lineBoundsOf(this.#log.text, this.#log.lines.starts, line);
      this.#addSingle(line, from, whole, whole, this.#pythonReader);
      read = this.#pythonReader.read(whole, 0, whole.length);
    }
    if (read?.kind !== "entry" && !(read?.kind === "record" && whole.includes("{"))) {
      const kind = read?.kind === "blank" ? "blank" : this.#kindOfText(whole.trim());
      this.kinds.push(kind);
      return kind === "event" || kind === "statement" ? "" : whole;
    }
    const mayBeEvent = read.kind !== "entry" || read.isForeign;
    const isEvent = mayBeEvent && this.#isEvent(whole.slice(0, read.length).trim());
    this.kinds.push(isEvent ? "event" : "json");
    this.#part.hasIndexes ||= !isEvent && read.kind === "entry" && read.index !== null;
    return whole.slice(read.length);
  }

  #isEvent(json: string): boolean {
    const isEvent = mayHaveEvents(this.#log, this.#part) && isPrintedEvent(json);
    this.#part.hasEvents ||= isEvent;
    return isEvent;
  }

  #kindOfText(whole: string): LineKind {
    const text = whole.slice(0, maxPastedTextLength);
    if (isComment(text)) return "text";
    if (text.startsWith("{"))
      return !isEntryText(whole) && this.#isEvent(text) ? "event" : "damaged";
    if (entryStart.test(text)) return "damaged";
    if (!mayHaveEvents(this.#log, this.#part)) return "text";
    if (quotesEntry(whole)) return "quote";
    if (this.#isEvent(text)) return "event";
    if (readPartHeading(text) !== undefined) return "text";
    if (readStatement(whole, 0, whole.length, this.#forms) === null) return "text";
    this.#part.hasEvents = true;
    return "statement";
  }

  #begin(given: PartHeading, text: string): void {
    const before = this.#part;
    const { command } = given;
    const output = textOfLine(this.#log, before.to).slice(0, maxPastedTextLength);
    const moves = unknownFolder.test(output) ? undefined : command;
    const atPrompt = folderAtPrompt(this.#folder, command?.folder ?? "");
    const folder = (moves?.entersBefore ?? []).reduce(resolvePath, atPrompt);
    this.#folder = (moves?.entersAfter ?? []).reduce(resolvePath, folder);
    const nameOf = (file: string) => withHost(resolvePath(folder, file), command?.host);
    // A heading of `tail` is about the computer of the command above it.
    if (command !== undefined) this.#computer = command.computer.join(" ");
    const pathOf = (file: string) => `${this.#computer}/${resolvePath(folder, file)}`;
    const heading = { ...given, names: given.names.map(nameOf) };
    const isOneInput =
      command?.hasPrompt === false &&
      before.heading?.command !== undefined &&
      before.to === before.from + 1;
    // The output of `diff` and `grep` names files, too.
    const isFiltered =
      before.heading?.coverage === "filtered" && command === undefined && !isComment(text);
    const names = [...(before.heading?.names ?? []), ...heading.names];
    const meant: PartHeading = isOneInput
      ? { ...unknownOutput, names, command }
      : { ...heading, ...(isFiltered && { coverage: "filtered" }) };
    if (command?.mayChangeFiles === true && !unknownCommand.test(output)) this.#changes++;
    this.#part = newPart(before.to, {
      heading: meant,
      epoch: this.#changes,
      files: (given.names.length > 0 ? given.names : [given.source ?? ""]).map(pathOf),
      deleted: (command?.deletes ?? []).map(pathOf),
    });
    this.parts.push(this.#part);
  }
}

/** False at the top of a file that the user has declared to be a log, by its name or its language. */
function mayHaveEvents({ isDetected }: LogDocument, { heading }: TextPart): boolean {
  return isDetected === true || heading !== undefined;
}

/** After `ssh node2 cat raft.log`, only the computer tells the node. It then counts as the file's folder. */
function withHost(path: string, host: string | undefined): string {
  const start = path.lastIndexOf("/") + 1;
  const tellsNode = mayNameNode(path.slice(start)) || findNodeInPath(path) !== undefined;
  return host === undefined || tellsNode
    ? path
    : `${path.slice(0, start)}${host}/${path.slice(start)}`;
}

function newPart(
  from: number,
  about: Omit<TextPart, "from" | "to" | "hasEvents" | "hasIndexes">,
): TextPart {
  return { ...about, from, to: from, hasEvents: false, hasIndexes: false };
}
