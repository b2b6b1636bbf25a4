import { textOfLine, type LogDocument } from "../documents/documents.ts";
import { repairOfLine } from "../documents/line-repair.ts";
import {
  firstColumn,
  isDotLog,
  rangeInLine,
  type ProblemCollector,
  type ProblemDetails,
  type ProblemKind,
  type TextRange,
} from "../../file-text/index.ts";
import type { StoredEntryLine, StoredLogLine } from "../documents/log-line.ts";
import type { FolderView } from "../documents/folder-view.ts";
import { lineInFile, realFileOf } from "../documents/part-origin.ts";
import { commandRange, termRange, wholeLineRange } from "../documents/log-ranges.ts";
import { firstTrailingBlankLine } from "../documents/log-shape.ts";

const kinds = {
  malformed: { rule: "malformed-line", severity: "error" },
  /** Python prints many values that we cannot read, such as dates. */
  unreadPython: { rule: "malformed-line", severity: "warning", certainty: "likely" },
  torn: { rule: "torn-line", severity: "error" },
  blankEnd: { rule: "blank-last-line", severity: "warning" },
  /** Raftos does not start from such a log. */
  blankEndOfRaftos: { rule: "blank-last-line", severity: "error" },
  unended: { rule: "missing-final-newline", severity: "information" },
  long: { rule: "long-line", severity: "information" },
  packed: { rule: "messagepack", severity: "error" },
  odd: { rule: "odd-number", severity: "information" },
  falling: { rule: "terms-in-order", severity: "error" },
  repeated: { rule: "index-gap", severity: "information" },
  gap: { rule: "index-gap", severity: "error" },
  sharedGap: { rule: "index-gap", severity: "warning", certainty: "likely" },
} as const satisfies Record<string, ProblemKind>;

/** Reports what is wrong in a `.log` by itself. A log may skip terms, because elections may fail. */
export function checkLogLines(
  document: LogDocument,
  view: FolderView,
  collector: ProblemCollector,
): void {
  const { file, lines, shape } = document;
  if (shape.isPacked) {
    collector.add(file, kinds.packed, () => ({
      range: wholeLineRange(document, 0),
      ...packedTexts,
    }));
    return;
  }
  const [first] = lines.lines;
  const blankEnd = firstTrailingBlankLine(lines.lines);
  if (blankEnd > 0 && first !== undefined && first.kind !== "entry" && isNoLog(document)) {
    collector.add(file, kinds.malformed, () => ({
      range: wholeLineRange(document, 0),
      fact: `None of the ${lines.lines.length} lines of this file is a log entry, so it was not compared with the other logs.`,
      explanation: `Line 1 ${first.reason}. ${entryFormatHint}`,
    }));
    return;
  }
  // Raftos appends no no-ops, so a log with one is not its own, even if it was copied here alone.
  const mayBeOfRaftos = !view.isOfRaftLab && !shape.isForeign && document.isDetected !== true;
  const isOfRaftos = mayBeOfRaftos && shape.entries.every(({ writes }) => writes.length > 0);
  let before: { readonly line: number; readonly entry: StoredEntryLine } | undefined;
  for (const [line, read] of lines.lines.entries()) {
    if (line === blankEnd) {
      collector.add(file, isOfRaftos ? kinds.blankEndOfRaftos : kinds.blankEnd, () => ({
        range: wholeLineRange(document, line),
        fact: "This log ends with a blank line.",
        explanation: blankAdvice(isOfRaftos),
      }));
      break;
    }
    if (read.kind !== "entry") {
      reportBrokenLine(document, { line, read, isOfRaftos }, collector);
      continue;
    }
    if (!read.isStrict) {
      collector.add(file, kinds.odd, () => ({
        range: commandRange(document, line, read),
        fact: `Line ${lineInFile(document, line) + 1} contains NaN or Infinity.`,
        explanation:
          "Python writes these, but they are not valid JSON, so other programs cannot read the line. Submit an ordinary number or a string instead.",
      }));
    }
    if (before !== undefined)
      checkAdjacentEntries(document, { line, entry: read, before }, view, collector);
    before = { line, entry: read };
  }
  for (const line of document.stored?.replacing ?? []) {
    collector.add(file, kinds.repeated, () => ({
      range: wholeLineRange(document, line),
      fact: `Index ${shape.firstIndex + line} comes again, so this line replaces that entry and all later ones.`,
    }));
  }
  const last = lines.lines.length - 1;
  if (!lines.isEnded && document.stored === undefined && lines.lines[last]?.kind === "entry") {
    collector.add(file, kinds.unended, () => ({
      range: lineEnd(document, last),
      fact: "Add a newline after the last line.",
      explanation:
        "Without it the next entry would be written onto this line, and neither could be read.",
    }));
  }
}

/**
 * True if the file is no log at all: it has more than two lines, and none of them is an entry. In a shorter
 * file, the lines may be the broken lines of a short log.
 */
function isNoLog({ lines: { lines }, isDetected, stored }: LogDocument): boolean {
  if (isDetected === true || stored !== undefined) return false;
  return lines.length > 2 && lines.every(({ kind }) => kind !== "entry" && kind !== "long");
}

const entryFormatHint = 'An entry is one line: {"term": 1, "command": {"NAME": VALUE}}.';

const packedTexts = {
  fact: "This log is in MessagePack, the default format of raftos, and cannot be read as text.",
  explanation:
    "Call raftos.configure({'serializer': raftos.serializers.JSONSerializer, …}) before raftos.register(…), and start with new files.",
};

interface AdjacentEntries {
  readonly line: number;
  readonly entry: StoredEntryLine;
  readonly before: { readonly line: number; readonly entry: StoredEntryLine };
}

function checkAdjacentEntries(
  document: LogDocument,
  { line, entry, before }: AdjacentEntries,
  view: FolderView,
  collector: ProblemCollector,
): void {
  const { file } = document;
  const isRepeated = entry.index !== null && entry.index <= (before.entry.index ?? -1);
  // The replay of repeated indexes has ended above this line, at a problem that is reported there.
  if (isRepeated && document.syntax !== "strict") return;
  const termFell = entry.term < before.entry.term;
  // A broken line between the two may or may not be an entry.
  const isGap =
    entry.index !== null &&
    before.entry.index !== null &&
    (isRepeated || entry.index > before.entry.index + (line - before.line));
  if (termFell) {
    collector.add(file, kinds.falling, () => ({
      range: termRange(document, line, entry),
      fact: `The term decreases from ${before.entry.term} to ${entry.term}, but terms in a log never decrease: a leader appends only entries of its own term, and a node rejects leaders of earlier terms.`,
      explanation:
        "Check that the node compares the term of AppendEntries with its own before it appends, and that nobody edited this file.",
      because: [
        {
          file,
          range: termRange(document, before.line, before.entry),
          message: `The previous entry has term ${before.entry.term}.`,
        },
      ],
    }));
  }
  if (isGap) {
    const isShared = isGapShared(document, (before.entry.index ?? 0) + 1, view);
    collector.add(file, isShared ? kinds.sharedGap : kinds.gap, () => ({
      range: wholeLineRange(document, line),
      fact: `Index ${entry.index} follows index ${before.entry.index}.`,
      explanation:
        "A log has no gaps: a follower must reject AppendEntries if it has no entry at prevLogIndex.",
    }));
  }
}

/** True if no log of the group has this index. Such files may list only some entries, such as the applied ones. */
function isGapShared(log: LogDocument, missing: number, { logs }: FolderView): boolean {
  if (log.isDetected !== true || isDotLog(realFileOf(log)) || logs.length === 1) return false;
  return logs.every((other) => !indexesOf(other).has(missing));
}

const knownIndexes = new WeakMap<LogDocument, ReadonlySet<number | null>>();

function indexesOf(log: LogDocument): ReadonlySet<number | null> {
  const indexes =
    knownIndexes.get(log) ??
    new Set(log.lines.lines.map((read) => (read.kind === "entry" ? read.index : null)));
  knownIndexes.set(log, indexes);
  return indexes;
}

interface UnreadLine {
  readonly line: number;
  readonly read: Exclude<StoredLogLine, StoredEntryLine>;
  readonly isOfRaftos: boolean;
}

function reportBrokenLine(
  document: LogDocument,
  { line, read, isOfRaftos }: UnreadLine,
  collector: ProblemCollector,
): void {
  const { file } = document;
  const start = firstColumn(document.text, line);
  const range = rangeInLine(line, start + read.start, start + read.end);
  const number = lineInFile(document, line) + 1;
  switch (read.kind) {
    case "long":
      collector.add(file, kinds.long, () => ({
        range: rangeInLine(line, 0, 80),
        fact: `Line ${number} has ${read.length} characters, too many for Raft Lab to read.`,
        explanation: isOfRaftos ? tooLongForRaftos : "",
      }));
      return;
    case "cut":
      if (isTornLastLine(document, line)) {
        collector.add(file, kinds.torn, () => ({
          range,
          fact: "The last line is incomplete: the node was stopped while writing it, or is still writing.",
          explanation: `If it stays that way, delete line ${number}${isOfRaftos ? ", or raftos will not start from this log" : ""}. A leader that has the entry will send it again.`,
        }));
        return;
      }
      break;
    case "blank":
    case "malformed":
    case "record":
    case "messagePack":
      break;
  }
  const breaksOff = read.kind === "cut" && line === document.lines.lines.length - 1;
  const ofJson = breaksOff
    ? "The JSON ends too early: the node may have been stopped while writing it."
    : "";
  const ofEntry = document.origin?.spans === undefined ? entryFormatHint : ofJson;
  const advice = read.kind === "blank" ? blankAdvice(isOfRaftos) : ofEntry;
  collector.add(
    file,
    document.syntax === "python" ? kinds.unreadPython : kinds.malformed,
    () =>
      repairDetails(document, line, range) ?? {
        range,
        fact: `Line ${number} ${read.reason}.`,
        explanation: advice,
      },
  );
}

/** True if a crash may have cut the line at any character. Then no repair can know its values. */
export function isTornLastLine({ lines }: LogDocument, line: number): boolean {
  return lines.lines[line]?.kind === "cut" && line === lines.lines.length - 1 && !lines.isEnded;
}

const maxRepairedLines = 50;

function repairDetails(
  log: LogDocument,
  line: number,
  range: TextRange,
): ProblemDetails | undefined {
  // The search for a repair is slow, and the user begins with the first broken lines.
  if (line > log.shape.entries.length + maxRepairedLines) return undefined;
  const repair = repairOfLine(textOfLine(log, line), log.syntax);
  const fact = `Line ${lineInFile(log, line) + 1} is not a valid entry.`;
  return repair && { range, fact, explanation: `${repair.title}.` };
}

function blankAdvice(isOfRaftos: boolean): string {
  return isOfRaftos
    ? "Raftos will not start from a log with a blank line: delete it."
    : "Each line of a log holds one entry, so delete it.";
}

const tooLongForRaftos =
  "Raftos could not send such an entry, because a message holds only about 48,000 characters: store something shorter.";

/** The last character of a line. It marks that something is missing after the line. */
function lineEnd(document: LogDocument, line: number): TextRange {
  const { start, end } = wholeLineRange(document, line);
  return rangeInLine(line, Math.max(start.character, end.character - 1), end.character);
}
