import type { LineForm } from "../../other-logs/index.ts";
import {
  firstColumn,
  isComment,
  nameInTitle,
  nodeInName,
  noLines,
  readLines,
  type ParsedLines,
} from "../../file-text/index.ts";
import type { LogDocument } from "../documents/documents.ts";
import { setUseOfSection, type EntrySection } from "./entry-section.ts";
import {
  hasCommandKey,
  LogLineReader,
  logSyntaxOf,
  type LogSyntax,
  type StoredLogLine,
} from "../documents/log-line.ts";
import { findLogSections, mayBeNotes } from "./log-sections.ts";
import { computeLogShape } from "../documents/log-shape.ts";
import { nodeNameOfPart } from "../documents/node-name.ts";
import { onOneLine, type PartOrigin } from "../documents/part-origin.ts";
import { pathsOfNameless, runsOf } from "./printing-commands.ts";
import { replayIndexes } from "../documents/replay-indexes.ts";
import { cutIntoParts, linesPerStep } from "./text-parts.ts";

/** As many as the files of a folder. */
export const maxParts = 400;

/**
 * The one pass that decides what becomes of each line of a file with entries. It cuts the text at its prompts and
 * headings, and finds the logs in each piece. Each of them becomes a part: a log of its own with one entry on each
 * line, so that the rules can take each line for the next entry.
 */
export function* withLogParts(
  log: LogDocument,
  forms: readonly LineForm[],
): Generator<void, LogDocument> {
  if (log.syntax === "strict" || log.shape.isPacked || isOnePlainLog(log.lines)) return log;
  const cut = yield* cutIntoParts(log, forms);
  const { sections: all, states, uses } = yield* findLogSections(log, cut);
  for (const section of all.slice(maxParts)) setUseOfSection(uses, cut, section, "tooManyParts");
  const sections = all.slice(0, maxParts);
  const [first] = sections;
  // The user has called this file a log, so the rules say why its lines are no entries.
  const isOnlyText = uses.every((use) => use === "otherText" || use === "blank");
  if (first === undefined && isOnlyText && log.isDetected !== true) return log;
  const hasNames = sections.some((section) => nameOf(section) !== "");
  // A copy of a terminal may begin below its first prompt. Only the user can say that those entries belong to the rest.
  if (log.isOfOneCluster === true && hasNames && first !== undefined && nameOf(first) === "")
    first.name = `line ${(first.lines[0] ?? 0) + 1}`;
  const named = sections.filter((section) => nameOf(section) !== "");
  const isOfOneFile = new Set(named.map(nameOf)).size === 1;
  const commands = pathsOfNameless(sections.filter((section) => nameOf(section) === ""));
  const isAboveNames = first !== undefined && nameOf(first) === "" && !commands.has(first);
  const ofFile = isAboveNames ? first : isOfOneFile ? bestCopyOf(named) : undefined;
  // The user's word that all logs belong together counts more than a deletion.
  const runs = log.isOfOneCluster === true ? [] : runsOf(sections, cut.parts);
  const numbers = [...commands.keys()];
  const parts: LogDocument[] = [];
  for (const [at, section] of sections.entries()) {
    const { part, replaced } = yield* partOf(log, section, {
      isOfFile: section === ofFile,
      run: runs[at] ?? 0,
      printedBy: commands.get(section),
      number: numbers.indexOf(section) + 1,
    });
    if (section.form !== "array") setUseOfSection(uses, cut, { lines: replaced }, "replaced");
    parts.push(part);
  }
  const isWholeFile = first?.form === "lines" && parts[0]?.lines.lines.length === uses.length;
  return isWholeFile
    ? log
    : { ...log, parts, states: states.slice(0, maxParts), cut: { parts: cut.parts, uses } };
}

/** True if each line is the next entry. Most files are like that, and need no second look. */
function isOnePlainLog({ lines, starts }: ParsedLines<StoredLogLine>): boolean {
  let before = -1;
  return lines.every((read, line) => {
    const rest = (starts[line + 1] ?? 0) - (starts[line] ?? 0) - read.length;
    if (read.kind !== "entry" || !hasCommandKey(read) || rest > "\r\n".length) return false;
    const comesAgain = read.index !== null && read.index <= before;
    before = read.index ?? before;
    return !comesAgain;
  });
}

/** Empty if nothing says where the entries are from. */
function nameOf({ name, title }: EntrySection): string {
  return name ?? nameInTitle(title);
}

/** The copy of a file that is compared with other files: the last whole one, or else the longest excerpt. */
function bestCopyOf(copies: readonly EntrySection[]): EntrySection | undefined {
  return (
    copies.findLast(({ coverage }) => (coverage ?? "whole") === "whole") ??
    copies.toSorted((one, other) => one.lines.length - other.lines.length).at(-1)
  );
}

/** What the other parts of a file say about one. */
interface PartContext extends Pick<PartOrigin, "isOfFile" | "run"> {
  /** The path of a log that only a command tells from the others. */
  readonly printedBy: string | undefined;
  /** Counts the logs that have `printedBy`, from 1. */
  readonly number: number;
}

/** `replaced` are the lines of the real file that the part leaves out. */
function* partOf(
  log: LogDocument,
  section: EntrySection,
  { isOfFile, run, printedBy, number }: PartContext,
): Generator<void, { part: LogDocument; replaced: readonly number[] }> {
  const { coverage, title, interruption, form, snapshot, stated } = section;
  const name = nameOf(section) || undefined;
  const { lines: all, syntax } = yield* readSection(log, section);
  const replayed = replayIndexes(all.lines);
  const keep = <T>(values: readonly T[]) =>
    replayed?.kept.flatMap((at) => values[at] ?? []) ?? values;
  const lines = replayed === undefined ? all : selectLines(all, replayed.kept);
  const isQuoted = !isOfFile || (mayBeNotes(log.file) && title !== "" && !isComment(title));
  const origin: PartOrigin = {
    file: log.file,
    lines: keep(section.lines),
    ...(form !== "lines" && {
      spans: { source: log.lines, from: keep(section.from), to: keep(section.to) },
    }),
    name: name ?? printedBy,
    isNameless: name === undefined,
    run,
    isOfFile,
    coverage: coverage ?? (isQuoted ? coverageOfQuote(name) : "whole"),
    interruption: replayed?.kept.filter((at) => at < interruption).length ?? interruption,
    epoch: section.part.epoch,
  };
  const stored = {
    snapshot,
    stated,
    isArray: form === "array",
    replacing: replayed?.kept.flatMap((at, line) => (replayed.replacing.has(at) ? line : [])) ?? [],
    isReplayed: replayed !== undefined,
  };
  const start = (section.lines[0] ?? 0) + 1;
  const identity = !isOfFile && {
    file: `${log.file}:${start}`,
    node: name !== undefined ? nodeNameOfPart(name) : printedBy ? `log ${number}` : `line ${start}`,
  };
  const shape = computeLogShape(lines.lines, syntax, snapshot);
  const kept = new Set(replayed?.kept);
  return {
    part: { ...log, ...identity, text: lines.text, lines, syntax, shape, origin, stored },
    replaced: replayed === undefined ? [] : section.lines.filter((_, at) => !kept.has(at)),
  };
}

/** Unless its title names a node, a quote may begin anywhere in its log. */
function coverageOfQuote(name = ""): PartOrigin["coverage"] {
  return nodeInName.test(name) ? "unknown" : "end";
}

/** Each part has its own syntax, so that one command's output does not change how another one's is read. */
function* readSection(
  log: LogDocument,
  { form, lines: numbers, from, to }: EntrySection,
): Generator<void, { lines: ParsedLines<StoredLogLine>; syntax: LogSyntax }> {
  const selected = form === "lines" ? selectLines(log.lines, numbers) : undefined;
  const text = selected?.text ?? (yield* joinRecords(log.text, from, to));
  // In an array, only entries are expected. So their other fields can stand for a missing command.
  const syntax = form === "array" ? "declared" : logSyntaxOf({ ...log, text });
  // A printed file may begin with a BOM, which only the first line of a text may have.
  const isRead = selected !== undefined && syntax === log.syntax && firstColumn(text, 0) === 0;
  if (isRead) return { lines: selected, syntax };
  const reader = new LogLineReader(syntax);
  const lines = yield* readLines(noLines<StoredLogLine>(), text, (...args) => reader.read(...args));
  return { lines, syntax };
}

function* joinRecords(
  text: string,
  from: readonly number[],
  to: readonly number[],
): Generator<void, string> {
  const chunks: string[] = [];
  for (let first = 0; first < from.length; first += linesPerStep) {
    const records = from
      .slice(first, first + linesPerStep)
      .map((start, at) => `${onOneLine(text.slice(start, to[first + at]).trimEnd())}\n`);
    chunks.push(records.join(""));
    yield;
  }
  return chunks.join("");
}

function selectLines(
  all: ParsedLines<StoredLogLine>,
  numbers: readonly number[],
): ParsedLines<StoredLogLine> {
  const texts = numbers.map((line) => all.text.slice(all.starts[line], all.starts[line + 1]));
  let end = 0;
  const starts = [0, ...texts.map(({ length }) => (end += length))];
  const lines = numbers.map((line) => all.lines[line]).filter((read) => read !== undefined);
  const text = texts.join("");
  return { text, starts, lines, isEnded: text.endsWith("\n") };
}
