import { pythonToJson } from "../../../cluster/index.ts";
import {
  elementsOf,
  isComment,
  isDotLog,
  isEntryText,
  lineBoundsOf,
  maxPastedTextLength,
  nameInTitle,
  namesSeveralNodes,
  nodeInName,
  outputWeightOf,
  recordIn,
} from "../../file-text/index.ts";
import { textOfLine, type LogDocument, type PastedState } from "../documents/documents.ts";
import { newSection, setUseOfSection, type EntrySection } from "./entry-section.ts";
import { findFilteredSections } from "./filtered-sections.ts";
import {
  hasCommandKey,
  LogLineReader,
  isSameStoredEntry,
  type StoredEntryLine,
  type StoredLogLine,
} from "../documents/log-line.ts";
import type { LineUse, TextPart } from "../documents/line-use.ts";
import { readPastedState, showsNodeState } from "./pasted-states.ts";
import { entryStart, linesPerStep, type CutText, type RecordInText } from "./text-parts.ts";

export interface FoundSections {
  readonly sections: readonly EntrySection[];
  readonly states: readonly PastedState[];
  /** For each line of the file. */
  readonly uses: LineUse[];
}

/** Finds the logs in each part, and says of each other line why it is in none. */
export function* findLogSections(log: LogDocument, cut: CutText): Generator<void, FoundSections> {
  const uses = cut.kinds.map((kind): LineUse => (kind === "blank" ? "blank" : "otherText"));
  const sections: EntrySection[] = [];
  const states: PastedState[] = [];
  /** `tail -f *.log` prints a file's heading again whenever the file has grown. */
  const followed = new Map<string, EntrySection>();
  for (const part of cut.parts) {
    if (showsNodeState(part)) {
      const state = readPastedState(log, cut, part, uses);
      if (state !== undefined) states.push(state);
      yield;
      continue;
    }
    if (isWrapped(log, cut, part)) {
      uses.fill("wrapped", part.from + 1, part.to);
      continue;
    }
    const { command, names = [], coverage } = part.heading ?? {};
    if (command !== undefined) followed.clear();
    if (coverage === "filtered") {
      for (const run of yield* findFilteredSections(log, cut, part, uses)) sections.push(run);
      continue;
    }
    const name = command === undefined && coverage === "end" ? names[0] : undefined;
    const finder = new SectionFinder({ log, cut, part, uses }, followed.get(name ?? ""));
    for (let line = part.from; line < part.to; line++) {
      finder.take(line);
      if (line % linesPerStep === linesPerStep - 1) yield;
    }
    const found = finder.finish().filter((section) => section !== followed.get(name ?? ""));
    sections.push(...found);
    const last = found.at(-1);
    if (name !== undefined && last !== undefined) followed.set(name, last);
  }
  return { sections, states, uses };
}

const minTerminalWidth = 40;
const maxWrappedLines = 50;

/** True if the longest lines below a command are the beginnings of entries that go on in the next lines. */
function isWrapped(log: LogDocument, { kinds }: CutText, part: TextPart): boolean {
  const { heading, from, to } = part;
  if (heading?.command === undefined || part.hasEvents) return false;
  let first = from + 1;
  while (first < to && kinds[first] !== "damaged") first++;
  if (first >= to) return false;
  const width = textOfLine(log, first).length;
  let joined = "";
  for (let line = first; line < Math.min(to, first + maxWrappedLines); line++) {
    joined += textOfLine(log, line);
    if (line === first || !isEntryText(joined)) continue;
    const read = new LogLineReader(log.syntax).read(joined, 0, joined.length);
    if (read.kind !== "entry") continue;
    // The last line may end with the next prompt.
    for (let other = from + 1; other < to - 1; other++)
      if (textOfLine(log, other).length > width + 1) return false;
    return width >= minTerminalWidth;
  }
  return false;
}

/** A text file may be somebody's notes, which quote entries in any order. */
export function mayBeNotes(file: string): boolean {
  return /(?<!\.log)\.txt$/i.test(file);
}

/** A first element that cannot be an entry, but only stands for index 0. Go's `omitempty` leaves nothing of it. */
function isEmptyPlaceholder(json: string): boolean {
  const { term, index, Term, Index } = recordIn(json) ?? recordIn(pythonToJson(json)) ?? {};
  return /^\{\s{0,40}\}$/.test(json) || [term, index, Term, Index].includes(-1);
}

interface PartInText {
  readonly log: LogDocument;
  readonly cut: CutText;
  readonly part: TextPart;
  readonly uses: LineUse[];
}

/** Classifies the lines of one part, each by its text and by the lines above it. */
class SectionFinder {
  #section: EntrySection;
  #sections: EntrySection[];
  readonly #log: LogDocument;
  readonly #cut: CutText;
  readonly #part: TextPart;
  readonly #uses: LineUse[];
  /** In a `.log` that begins with an entry, unknown text is a mistake, unless a program has printed its events there. */
  readonly #isStrict: boolean;
  /** True if the part's first entry comes once for each of the files that its heading names. */
  readonly #splitsAtFirstEntry: boolean;
  /** A log may have records of events between its entries, but no other output. */
  #above: "noEvent" | "eventRecords" | "output" = "noEvent";
  /** How far the events since the last entry show a program's output. Above 0 and below 1, they may be a title. */
  #outputWeight = 0;
  /** True if a record has been skipped since the last entry, which may have been an entry without a command. */
  #hasSkippedRecord = false;
  /** The lines of other text since the last entry. */
  #texts: string[] = [];

  constructor({ log, cut, part, uses }: PartInText, resumed: EntrySection | undefined) {
    [this.#log, this.#cut, this.#part, this.#uses] = [log, cut, part, uses];
    this.#section = resumed ?? newSection(part);
    this.#sections = [this.#section];
    const first = part.heading ? 0 : cut.kinds.findIndex((kind) => kind !== "blank");
    this.#isStrict =
      part.heading === undefined &&
      !part.hasEvents &&
      (log.isDetected === true ? isDotLog(log.file) : !mayBeNotes(log.file)) &&
      (this.#readAt(first)?.kind === "entry" || entryStart.test(textOfLine(log, first)));
    const files = part.heading?.names.length ?? 0;
    this.#splitsAtFirstEntry = files > 1 && this.#countFirstEntry() === files;
  }

  take(line: number): void {
    const kind = this.#cut.kinds[line];
    if (kind === "blank" || kind === "heading") return;
    if (kind === "continued") return void (this.#uses[line] = this.#uses[line - 1] ?? "otherText");
    if (kind === "json") return this.#takeJson(line);
    const text = textOfLine(this.#log, line).trim().slice(0, maxPastedTextLength);
    const isStray = this.#isStrict && !isComment(text);
    if (isStray) return this.#add(line);
    if (kind === "damaged" && this.#above !== "output") return this.#takeDamaged(line, text);
    if (kind === "quote" || (kind === "damaged" && entryStart.test(text)))
      this.#uses[line] = "amongOutput";
    else if (kind === "event" || kind === "statement") this.#uses[line] = "event";
    const isRecord = text.startsWith("{");
    if (kind === "event" && this.#above !== "output") {
      if (isRecord && this.#section.last !== undefined) this.#above = "eventRecords";
      else if ((this.#outputWeight += outputWeightOf(text)) >= 1) this.#above = "output";
    }
    if (!isRecord) this.#texts.push(text);
  }

  /** The line begins with a bracket, but is no JSON. It may be a broken entry, a whole one with a checksum, or neither. */
  #takeDamaged(line: number, text: string): void {
    const [read, { from }] = [this.#readAt(line), this.#spanAt(line)];
    const to = from + (read?.kind === "malformed" ? read.start : 0);
    const whole = new LogLineReader(this.#log.syntax).read(this.#log.text, from, to);
    if (whole.kind === "entry" && !this.#holdsOnlyEntries() && this.#log.text[to] !== "{")
      return this.#addEntry(line, whole, { from, to });
    const lastEntry = textOfLine(this.#log, this.#section.lines.at(-1) ?? line).trim();
    const isTorn = this.#section.last !== undefined && lastEntry.startsWith(text);
    if (isTorn || /term|index|ommand/i.test(text)) this.#add(line);
    else this.#texts.push(text);
  }

  #holdsOnlyEntries(): boolean {
    const name = this.#section.name ?? this.#log.file;
    return this.#log.isDetected !== true || isDotLog(name);
  }

  /** The sections of this part that hold a log. */
  finish(): readonly EntrySection[] {
    const logs = this.#sections.filter((section) => {
      const { first, form, lines, from } = section;
      const hasEntry =
        form === "array" ||
        first !== undefined ||
        lines.some((line) => entryStart.test(textOfLine(this.#log, line)));
      const isOfCluster =
        this.#log.isDetected === true && namesSeveralNodes(this.#log.text, from[0] ?? 0);
      if (!hasEntry || isOfCluster) this.#skip(section, hasEntry ? "amongOutput" : "otherText");
      return hasEntry && !isOfCluster;
    });
    const { names = [], isJoined = false } = this.#part.heading ?? {};
    if (isJoined && names.length === logs.length)
      for (const [at, section] of logs.entries()) section.name = names[at];
    return logs;
  }

  #skip(section: EntrySection, use: LineUse): void {
    setUseOfSection(this.#uses, this.#cut, section, use);
  }

  #readAt(line: number): StoredLogLine | undefined {
    const record = this.#cut.records.get(line);
    return record?.kind === "single" ? record.read : this.#log.lines.lines[line];
  }

  #countFirstEntry(): number {
    let [first, count]: [StoredEntryLine | undefined, number] = [undefined, 0];
    for (let line = this.#part.from; line < this.#part.to; line++) {
      const read = this.#readAt(line);
      if (read?.kind === "entry" && isSameStoredEntry((first ??= read), read)) count++;
    }
    return count;
  }

  #takeJson(line: number): void {
    const record = this.#cut.records.get(line);
    const read = this.#readAt(line);
    const isEntry =
      read?.kind === "entry" && (hasCommandKey(read) || this.#isEmptyEntry(line, read));
    // Only its index shows that an entry below an event continues the log.
    const isStored =
      this.#above === "noEvent" ||
      (this.#above === "eventRecords" && isEntry && read.index !== null);
    if (!isStored) {
      if (isEntry || record?.kind === "array") this.#uses[line] = "amongOutput";
    } else if (record?.kind === "array") this.#addArray(line, record);
    else if (isEntry) this.#addEntry(line, read);
    else if (read?.kind !== "entry") this.#takeOtherRecord(line);
  }

  #takeOtherRecord(line: number): void {
    const { from, to } = this.#spanAt(line);
    const text = this.#log.text.slice(from, to);
    const isDamaged = this.#readAt(line)?.kind !== "record";
    const mayBeEntry = !this.#part.hasIndexes && /["']term["']/i.test(text) && !/vote/i.test(text);
    const isBroken = isDamaged
      ? this.#isStrict || /ommand["']/.test(text)
      : (this.#isStrict && !this.#part.hasIndexes) || (mayBeEntry && this.#holdsOnlyEntries());
    if (isBroken) this.#add(line);
    else this.#hasSkippedRecord ||= mayBeEntry;
  }

  /** A record of a commit or a snapshot has a term and an index, too, but it does not continue the log. */
  #isEmptyEntry(line: number, { index, term }: StoredEntryLine): boolean {
    if (index === null) return !this.#part.hasIndexes;
    if (this.#log.syntax === "declared") return true;
    const { last } = this.#section;
    const next = this.#readAt(line + 1);
    if (next?.kind === "entry" && next.index === index && hasCommandKey(next)) return false;
    if (last === undefined || (this.#texts.length > 0 && index <= 1)) return index <= 1;
    const nextIndex = (last.index ?? 0) + 1;
    return index === nextIndex || (index < nextIndex && term > last.term);
  }

  #spanAt(line: number): { readonly from: number; readonly to: number } {
    const [from, to] = lineBoundsOf(this.#log.text, this.#log.lines.starts, line);
    return this.#cut.records.get(line) ?? { from, to };
  }

  #add(line: number, { from, to } = this.#spanAt(line)): void {
    const section = this.#section;
    const { text, lines } = this.#log;
    const isFirst = section.lines.length === 0;
    if (isFirst && isEmptyPlaceholder(text.slice(from, to))) return;
    const [start, end] = lineBoundsOf(text, lines.starts, line);
    if (section.form === "lines" && (from !== start || to !== end)) section.form = "records";
    section.lines.push(line);
    section.from.push(from);
    section.to.push(to);
    this.#uses[line] = "log";
  }

  /** An array is a whole log. A program that appends its state to a file has replaced the earlier arrays. */
  #addArray(first: number, array: RecordInText & { readonly kind: "array" }): void {
    const { text, lines } = this.#log;
    const before = this.#sections.findLast((section) => section.lines.length > 0);
    const title = this.#takeTitle();
    if (before?.form === "array" && title === "" && this.#part.heading?.isJoined !== true) {
      this.#skip(before, "replaced");
      this.#sections = this.#sections.filter((section) => section !== before);
    }
    this.#begin();
    const { snapshot, stated } = array;
    Object.assign(this.#section, {
      form: "array",
      title: title || (before?.title ?? ""),
      snapshot,
      stated,
    });
    this.#noteDoubts(false);
    let line = first;
    for (const element of elementsOf(text, array.from, array.to)) {
      while ((lines.starts[line + 1] ?? Infinity) <= element.from) line++;
      this.#add(line, element);
    }
    this.#uses[first] = "log";
    this.#begin();
  }

  #addEntry(line: number, entry: StoredEntryLine, span = this.#spanAt(line)): void {
    const { last } = this.#section;
    const followsBlank = this.#cut.kinds[line - 1] === "blank";
    const goesBack = entry.index !== null || entry.term < (last?.term ?? 0);
    const mayBeNextLog =
      this.#splitsAtFirstEntry ||
      (goesBack && (followsBlank || this.#part.heading?.isJoined === true));
    const followsText = this.#hasSkippedRecord || !this.#texts.every(isComment);
    if (this.#texts.length > 0) this.#takeTexts(entry);
    else if (mayBeNextLog && this.#startsAgain(entry)) this.#begin("unknown");
    const before = this.#section.last;
    const mayLackEntry =
      before !== undefined && (entry.index ?? Infinity) > (before.index ?? 0) + 1;
    this.#noteDoubts(followsText && mayLackEntry);
    this.#add(line, span);
    this.#section.first ??= entry;
    this.#section.last = entry;
  }

  /** From here on, a conflict is a warning if an entry may be missing, or if a program may have printed the entries. */
  #noteDoubts(mayLackEntry: boolean): void {
    const section = this.#section;
    if (mayLackEntry || this.#outputWeight > 0)
      section.interruption = Math.min(section.interruption, section.lines.length);
    [this.#outputWeight, this.#hasSkippedRecord] = [0, false];
  }

  #takeTitle(): string {
    const texts = this.#texts.splice(0);
    return (
      texts.findLast((text) => nodeInName.test(text)) ??
      texts.findLast((text) => /\w/.test(text)) ??
      ""
    );
  }

  /** The text before an entry is the title of a new log, or a remark within the same one. */
  #takeTexts(entry: StoredEntryLine): void {
    const isProse = !this.#texts.every(isComment);
    const title = this.#takeTitle();
    const { last, title: before } = this.#section;
    if (last !== undefined) {
      const continues = entry.index !== null && entry.index - 1 === last.index;
      const [name, nameBefore] = [nameInTitle(title), nameInTitle(before)];
      // "The log of node 1:", and then "The log of node 2:"
      const followsOtherLog =
        nodeInName.test(nameBefore) || (this.#part.heading !== undefined && title.endsWith(":"));
      const isNextNode = nodeInName.test(name) && followsOtherLog && name !== nameBefore;
      // "Before the crash, it had:"
      const beginsQuote =
        isProse && (mayBeNotes(this.#log.file) || (title.endsWith(":") && entry.term < last.term));
      if (continues || !(isNextNode || beginsQuote || this.#startsAgain(entry))) return;
      this.#begin();
    }
    this.#section.title = title;
  }

  #startsAgain(entry: StoredEntryLine): boolean {
    const { first } = this.#section;
    return entry.index === null ? isSameStoredEntry(entry, first) : entry.index === first?.index;
  }

  /** The heading is about the first log below it. */
  #begin(coverage?: "unknown"): void {
    if (this.#section.lines.length === 0) return;
    const isJoined = this.#part.heading?.isJoined === true;
    this.#section = {
      ...newSection(this.#part),
      name: undefined,
      coverage: isJoined ? this.#part.heading?.coverage : coverage,
    };
    this.#sections.push(this.#section);
  }
}
