import { lstat, open, type FileHandle } from "node:fs/promises";
import { basename } from "node:path";
import { openFlags, retryRead } from "../../../platform/node/index.ts";
import { errorName } from "../../../cluster/index.ts";
import {
  contextCharacters,
  countLine,
  emptyLineCounts,
  maxLookBackCharacters,
  prefilterKeywords,
  readStatement,
  SilentPeriodFinder,
  spanAround,
  StatementCollector,
  unsupportedProgramOfLine,
  splitConcatenatedLog,
  type LineForm,
  type LineSpan,
  type StatementAtLine,
} from "../index.ts";
import {
  detectReportFormat,
  formatDetectionBytes,
  inputLimits,
  joinedNotices,
  type FileNotice,
} from "../../file-text/index.ts";
import { mergeExportedLogs, withExportLineNumbers } from "./exported-logs.ts";
import { detectExportFormat, type RowsFormat } from "./exports/export-format.ts";
import { ExportQuery } from "./exports/export-query.ts";
import { findExcessBySamples, type SeekableFile } from "./exports/export-samples.ts";
import { findExcessEarly, type ExportLimits } from "./exports/export-size.ts";
import { ExportRowBuffer } from "./exports/export-row-buffer.ts";
import { gunzipped } from "./gunzipped.ts";
import { LineBudget } from "./line-budget.ts";
import { LogDecoder } from "./log-decoder.ts";
import { peekStream } from "./peek-stream.ts";
import { StringInterner } from "./string-interner.ts";
import { WordSearch } from "./word-search.ts";
import type { LogReadResult } from "./log-read-result.ts";

/** The file is read in pieces of this size. Larger ones stay in memory long after they were read. */
const chunkBytes = 256 * 1024;

/** A slice of a line keeps the whole line in memory. So the statement of a longer line is copied. */
const maxSlicedLength = 500;

/** A hint quotes the line that it has guessed. The text of this many guesses is kept, up to this length. */
const [maxQuotes, maxQuoteLength] = [20_000, 500];

/** A log about Raft has at least this many statements. A single one may be there by chance. */
export const minStatementsPerLog = 2;

/**
 * Reads a log of any size in pieces, and keeps only its statements about Raft. Returns null if it says nothing
 * about Raft, or if the file cannot be read. The log may be compressed with gzip.
 */
export async function readLabLog(
  path: string,
  forms: readonly LineForm[] = [],
  limits: ReadLimits = {},
): Promise<LogReadResult | null> {
  const size = limits.shouldContinue === undefined ? chunkBytes : smallChunkBytes;
  return withFile(path, (file) =>
    readLogFromChunks(readFileChunks(file, size), basename(path), forms, limits, {
      pieces: readFileChunks(file),
      seekable: () => seekableOf(file),
    }),
  );
}

/** A second look at the bytes of a log. */
interface Preview {
  readonly pieces: AsyncIterable<Uint8Array>;
  /** Resolves with undefined for a compressed file. */
  readonly seekable?: () => Promise<SeekableFile | undefined>;
}

async function seekableOf(file: FileHandle): Promise<SeekableFile | undefined> {
  if (await isGzipped(file)) return undefined;
  return {
    bytes: (await file.stat()).size,
    readAt: (position, length) => readAt(file, position, length),
  };
}

async function isGzipped(file: FileHandle): Promise<boolean> {
  const mark = await readAt(file, 0, 2);
  return mark[0] === 0x1f && mark[1] === 0x8b;
}

async function readAt(file: FileHandle, position: number, length: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, position);
  return buffer.subarray(0, bytesRead);
}

export interface ReadLimits {
  /** With this, each log on disk is read in small pieces. */
  readonly shouldContinue?: ShouldContinueReading;
  /** Calls that read parts of one input share a budget. Without it, a call has its own. */
  readonly budget?: LineBudget;
  /** The default is in `inputLimits`. */
  readonly maxExportTextBytes?: number;
}

/** The same options, with a new budget if they have none. */
export function withBudget<Options extends ReadLimits>(options: Options): WithLineBudget<Options> {
  return { ...options, budget: options.budget ?? new LineBudget() };
}

export type WithLineBudget<Options = ReadLimits> = Options & { readonly budget: LineBudget };

/** Is asked after each piece of a log, which has this many bytes. If it says no, the rest is not read. */
export type ShouldContinueReading = (found: PartialReadResult, bytes: number) => Promise<boolean>;

/** A piece of this size is read in some milliseconds. */
export const smallChunkBytes = 32 * 1024;

/** Opens a file for `use`. Returns null if the file cannot be opened, or is a link, a folder or a device. */
export async function withFile<T>(
  path: string,
  use: (file: FileHandle) => Promise<T>,
): Promise<T | null> {
  const found = await lstat(path).catch(() => null);
  if (found?.isFile() !== true) return null;
  const file = await retryRead(path, () => open(path, openFlags)).catch(() => null);
  if (file === null) return null;
  try {
    return await use(file);
  } finally {
    await file.close();
  }
}

/** What was found in the first pieces of a log. */
export interface PartialReadResult {
  readonly statements: readonly StatementAtLine[];
  /** The name of the program, if its log cannot be read. */
  readonly unread: string | null;
}

/**
 * Reads a log that comes in pieces, such as the output of another program. `preview` has the same bytes, if they can
 * be read twice. Then an export that is too large is refused before it is parsed.
 */
export async function readLogFromChunks(
  pieces: AsyncIterable<Uint8Array>,
  name: string,
  forms: readonly LineForm[],
  given: ReadLimits = {},
  preview?: Preview,
): Promise<LogReadResult | null> {
  const limits = withBudget(given);
  const { start, all, close } = await peekStream(pieces);
  const text = new LogDecoder().decode(start).slice(0, 4 * formatDetectionBytes);
  const form = whyNoLog(text) ?? (await detectExportFormat(name, start));
  if (form?.kind === "rows") {
    const excess = preview === undefined ? null : await excessIn(preview, form, limits);
    if (excess === null) return readExport({ form, start: text, pieces: all }, name, forms, limits);
    return close().then(() => unreadLog(name, forms, excess));
  }
  if (form !== null) return close().then(() => unreadLog(name, forms, form));
  const read = await readText(all, name, forms, limits);
  return read && { ...read, document: splitConcatenatedLog(read.document) };
}

/** A log without lines, and the reason for that. */
function unreadLog(file: string, forms: readonly LineForm[], notice: FileNotice): LogReadResult {
  const document = {
    kind: "labLog",
    file,
    statements: [],
    healthWarnings: [],
    lines: null,
    forms,
    unread: null,
    counts: emptyLineCounts(),
  } as const;
  return { document, notice };
}

function whyNoLog(start: string): FileNotice | null {
  if (detectReportFormat(start) !== null) return { kind: "report" };
  const isArchive =
    start.startsWith("PK\u0003\u0004") || /^ustar(?:\0| {2}\0)/.test(start.slice(257));
  return isArchive ? { kind: "archive", why: "unnamed" } : null;
}

async function isStopped({ shouldContinue }: ReadLimits): Promise<boolean> {
  return (await shouldContinue?.({ statements: [], unread: null }, 0)) === false;
}

function exportLimitsOf({ budget, maxExportTextBytes }: WithLineBudget): ExportLimits {
  return {
    maxRows: inputLimits.rowsPerRaftLine * budget.limit,
    maxTextBytes: maxExportTextBytes ?? inputLimits.maxExportTextBytes,
  };
}

async function excessIn(
  { pieces, seekable }: Preview,
  form: RowsFormat,
  limits: WithLineBudget,
): Promise<FileNotice | null> {
  const exportLimits = exportLimitsOf(limits);
  try {
    const file = await seekable?.();
    const sampled = file && (await findExcessBySamples(form, file, exportLimits));
    const texts = decodedUntil(pieces, () => isStopped(limits));
    return sampled ?? (await findExcessEarly(form, texts, exportLimits));
  } catch {
    // The reading meets the same damage, and reports it.
    return null;
  }
}

async function* decodedUntil(
  pieces: AsyncIterable<Uint8Array>,
  isDone: () => Promise<boolean>,
): AsyncGenerator<string> {
  const decoder = new LogDecoder();
  for await (const bytes of pieces) {
    yield decoder.decodeText(bytes);
    if (await isDone()) return;
  }
}

interface ExportInput {
  readonly form: RowsFormat;
  /** The first lines, which `pieces` has, too. */
  readonly start: string;
  readonly pieces: AsyncIterable<Uint8Array>;
}

/** Reads the lines of each node in an export as if they were a file of their own. */
async function readExport(
  { form, start, pieces }: ExportInput,
  name: string,
  forms: readonly LineForm[],
  limits: WithLineBudget,
): Promise<LogReadResult | null> {
  const held = new ExportRowBuffer(exportLimitsOf(limits));
  const query = new ExportQuery();
  const damage = await form
    .read(
      decodedUntil(pieces, async () => held.excess !== null || isStopped(limits)),
      (row) => held.add(row),
      (response) => query.readResponse(response),
    )
    .catch(readErrorNotice);
  if (held.excess !== null) return unreadLog(name, forms, held.excess);
  if (await isStopped(limits)) return null;
  query.readTitle(start.split("\n", held.firstLine).join("\n"));
  const notice = joinedNotices([damage, held.notice, ...query.notices(held.count)]);
  const parts: LogReadResult[] = [];
  for await (const log of held.logs()) {
    const read = await readText(log.pieces, name, forms, limits);
    if (limits.budget.isExceeded) return read;
    if (read !== null) parts.push(withExportLineNumbers(read, log));
  }
  return mergeExportedLogs(parts, notice) ?? (notice && unreadLog(name, forms, notice));
}

async function readText(
  pieces: AsyncIterable<Uint8Array>,
  name: string,
  forms: readonly LineForm[],
  { shouldContinue, budget }: WithLineBudget,
): Promise<LogReadResult | null> {
  const reader = new LogReader(forms, budget);
  let rest = "";
  /** This much of `rest` was read already. It is kept because it shows whether the text has columns. */
  let done = 0;
  const decoder = new LogDecoder();
  let damage: FileNotice | null = null;
  const longLines = new Set<number>();
  let isEmpty = true;
  try {
    for await (const bytes of pieces) {
      const piece = decoder.decode(bytes);
      isEmpty &&= piece === "";
      // `join` makes a flat string, whose characters are read faster than those of a sum.
      const text = [rest, piece].join("");
      const end = Math.max(done, endOfWholeLines(text));
      if (end > done) reader.take(text, done, end);
      const kept = end <= contextCharacters ? 0 : text.indexOf("\n", end - contextCharacters) + 1;
      [rest, done] = [text.slice(kept), end - kept];
      if (rest.length - done > inputLimits.maxLineBytes) {
        longLines.add(reader.lineNumber);
        [rest, done] = ["", 0];
      }
      if (budget.isExceeded || (await shouldContinue?.(reader, bytes.length)) === false) break;
    }
  } catch (error) {
    damage = readErrorNotice(error);
  }
  if (isEmpty) damage ??= { kind: "empty" };
  // The last line before a damage may be cut, as "term 1" of "term 12".
  const last = damage === null ? `${rest}\n` : rest.slice(0, rest.lastIndexOf("\n") + 1);
  reader.take(last, done, last.length);
  if (budget.isExceeded)
    return unreadLog(name, forms, { kind: "tooManyLines", limit: budget.limit });
  const read = reader.result(name, damage);
  if (read === null || read.notice !== null) return read;
  const [line] = longLines;
  if (line !== undefined) {
    return { ...read, notice: { kind: "longLines", line, count: longLines.size } };
  }
  return decoder.isUtf16 ? { ...read, notice: { kind: "utf16" } } : read;
}

/** Where the lines end that the next piece cannot change. It may continue the last line that has ended. */
function endOfWholeLines(text: string): number {
  const newline = text.lastIndexOf("\n");
  const start = text.lastIndexOf("\n", newline - 1) + 1;
  if (newline < 1 || text.length - start > maxContinuedLength) return newline + 1;
  return spanAround(text, start, newline).from;
}

/** Two lines that belong together are shorter than this. */
const maxContinuedLength = 2_000;

/** The text of a file up to the byte `end`. A file that was compressed with gzip is read to its end. */
export async function* readFileChunks(
  file: FileHandle,
  size = chunkBytes,
  end = Number.POSITIVE_INFINITY,
): AsyncGenerator<Uint8Array> {
  if (await isGzipped(file)) {
    yield* gunzipped((position, length) => readAt(file, position, length), size);
    return;
  }
  const piece = Buffer.allocUnsafe(size);
  for (let bytes = 0; bytes < end;) {
    const { bytesRead } = await file.read(piece, 0, Math.min(size, end - bytes), bytes);
    if (bytesRead === 0) return;
    bytes += bytesRead;
    yield piece.subarray(0, bytesRead);
  }
}

/** The notice about an error that ended the reading of a log. */
export function readErrorNotice(error: unknown): FileNotice {
  const name = errorName(error);
  // A compressed log that is still being written, or was copied in part, ends in the middle.
  if (name === "Z_BUF_ERROR") return { kind: "torn" };
  return name.startsWith("Z_") ? { kind: "damaged" } : { kind: "unreadable", error: name };
}

class LogReader implements PartialReadResult {
  unread: string | null = null;
  readonly #quotes = new Map<number, string>();
  readonly #kept = new StatementCollector();
  readonly #silences = new SilentPeriodFinder();
  /** The end of the text that was read. */
  #before = "";
  readonly #texts = new StringInterner();
  readonly #forms: readonly LineForm[];
  /** For each form, a text that all its lines contain, in Latin-1: one character for each byte. */
  readonly #marks: readonly string[];
  #line = 0;
  readonly #counts = emptyLineCounts();
  readonly #budget: LineBudget;

  constructor(forms: readonly LineForm[], budget: LineBudget) {
    this.#budget = budget;
    this.#forms = forms;
    this.#marks = forms.map(({ template: { mark } }) => Buffer.from(mark).toString("latin1"));
  }

  get statements(): readonly StatementAtLine[] {
    return this.#kept.soFar;
  }

  /** The line that the reading has reached, counted from 1. */
  get lineNumber(): number {
    return this.#line + 1;
  }

  get #keptLines(): number {
    return (
      this.statements.length + this.#kept.healthWarnings.length + this.#counts.unread.forms.size
    );
  }

  /** Reads the text from `done` up to `end`. Both must be the end of a line. */
  take(text: string, done: number, end: number): void {
    const keptBefore = this.#keptLines;
    let from = done;
    const next = createMarkFinder(text, this.#marks);
    for (let found = next(from); found !== -1 && found < end;) {
      const start = text.lastIndexOf("\n", found) + 1;
      const span = spanAround(text, start, text.indexOf("\n", found));
      this.#line += newlinesIn(text, from, span.main);
      if (span.main >= from) this.#read(text, span, done);
      from = Math.max(from, span.main);
      found = next(span.to);
    }
    this.#budget.count(this.#keptLines - keptBefore);
    this.#line += newlinesIn(text, from, end);
    this.#before = this.#textUpTo(text, done, end);
  }

  #textUpTo(text: string, done: number, end: number): string {
    const isLong = end - done >= maxLookBackCharacters;
    return ((isLong ? "" : this.#before) + text.slice(done, end)).slice(-maxLookBackCharacters);
  }

  /** Returns null if there is nothing to check. */
  result(file: string, damage: FileNotice | null): LogReadResult | null {
    const { unread } = this;
    const statements = this.#kept.all();
    const isOfRaft =
      unread !== null ||
      statements.length + this.#kept.healthWarnings.length > 0 ||
      this.#counts.missed >= minStatementsPerLog;
    if (!isOfRaft && damage === null) return null;
    const document = {
      kind: "labLog",
      file,
      statements,
      healthWarnings: this.#kept.healthWarnings,
      // A log that was read in part does not end where the reading did.
      silences: damage !== null ? [] : this.#silences.all(this.#before, this.#line),
      lines: null,
      quotes: this.#quotes,
      forms: this.#forms,
      unread,
      counts: this.#counts,
    } as const;
    return { document, notice: damage };
  }

  #read(text: string, { from, to, main }: LineSpan, done: number): void {
    const decoded = decodedLine(text, from, to);
    const statement = readStatement(decoded, 0, decoded.length, this.#forms);
    countLine(this.#counts, decoded, this.#line, statement);
    if (statement !== null) {
      const newline = text.indexOf("\n", main);
      const { length } =
        from === main && newline === to ? decoded : decodedLine(text, main, newline);
      const own = decoded.length > maxSlicedLength ? structuredClone(statement) : statement;
      const placed = { line: this.#line, length, statement: this.#texts.of(own) };
      this.#kept.add(placed);
      this.#silences.add(placed, () => this.#textUpTo(text, done, main));
      // The result quotes the wins, also those that come late in a long log.
      const room = statement.said.kind === "leads" ? 2 * maxQuotes : maxQuotes;
      const isQuoted = statement.isGuess && this.#quotes.size < room;
      if (isQuoted) this.#quotes.set(this.#line, quoteOf(decoded));
    } else if (this.unread === null && this.statements.length === 0) {
      this.unread = unsupportedProgramOfLine(decoded);
    }
  }
}

/** The start of a long line is copied, because a slice would keep the whole line in memory. */
function quoteOf(line: string): string {
  return line.length <= maxQuoteLength
    ? line
    : Buffer.from(`${line.slice(0, maxQuoteLength)}…`).toString();
}

/** This makes a copy of the line. A slice of the text would keep the whole piece in memory. */
function decodedLine(text: string, from: number, newline: number): string {
  const to = text.charCodeAt(newline - 1) === 0x0d ? newline - 1 : newline;
  return Buffer.from(text.slice(from, to), "latin1").toString("utf8");
}

const keywordSearch = new WordSearch(prefilterKeywords);

/**
 * Returns a function that finds the first possible statement after a position, or -1 if there is none. Call
 * it with growing positions: then each part of the text is searched only once.
 */
function createMarkFinder(text: string, marks: readonly string[]): (from: number) => number {
  if (marks.length === 0) return (from) => keywordSearch.find(text, from);
  const searches = [
    (from: number) => keywordSearch.find(text, from),
    ...marks.map((mark) => (from: number) => text.indexOf(mark, from)),
  ];
  const next = searches.map(() => -1);
  return (from) => {
    for (const [which, search] of searches.entries()) {
      if ((next[which] ?? 0) >= from) continue;
      const found = search(from);
      next[which] = found === -1 ? Infinity : found;
    }
    const nearest = Math.min(...next);
    return nearest === Infinity ? -1 : nearest;
  };
}

function newlinesIn(text: string, from: number, to: number): number {
  let count = 0;
  for (let at = text.indexOf("\n", from); at !== -1 && at < to; at = text.indexOf("\n", at + 1)) {
    count++;
  }
  return count;
}
