import { addToGroup, getOrInsert, TimeSlicer } from "../../../../platform/index.ts";
import type { Millis } from "../../../../raft/index.ts";
import { timeInLine, unwrapJsonLine } from "../../index.ts";
import { inputLimits, joinedNotices, type FileNotice } from "../../../file-text/index.ts";
import type { ExportRow, RowFields } from "./export-row.ts";
import type { ExportLimits } from "./export-size.ts";
import { isKnownField, isTextField, isTimeField } from "./field-names.ts";
import { rowContentOf, rowLabelsOf, unknownLabelsOf, type RowLabels } from "./row-content.ts";
import { nodeNamesOfStreams } from "./stream-node-names.ts";

/** The lines that one node has printed, the oldest first. */
export interface ExportedLog {
  /** Null if the export does not say which node has printed them. */
  readonly writer: string | null;
  /** True if these rows lack the label that the other rows have. */
  readonly lacksLabel: boolean;
  /** The fields of the first row that may name a node, but have an unknown name. */
  readonly unknownLabels: readonly string[];
  /** The position of each line in the export. */
  readonly rows: readonly { readonly line: number }[];
  readonly pieces: AsyncIterable<Uint8Array>;
}

interface Row {
  readonly line: number;
  readonly time: Millis;
  /** The rows with the same labels share this object. */
  stream: RowLabels;
  /** The position of the text, with its newline. */
  readonly page: Buffer;
  readonly from: number;
  readonly to: number;
}

const pageBytes = 1024 * 1024;
const pieceBytes = 32 * 1024;
const rowsLookedAt = 200;
const rowsInStep = 10_000;

/**
 * Holds the rows of an export until they can be sorted by node and time. All rows are needed, because a line of
 * any kind shows that its node still ran. Their texts lie outside the heap, whose end would abort the process.
 */
export class ExportRowBuffer {
  readonly #rows: Row[] = [];
  readonly #streams = new Map<string, RowLabels>();
  readonly #limits: ExportLimits;
  #textBytes = 0;
  #page = Buffer.alloc(0);
  #usedOfPage = 0;
  #first: ExportRow | null = null;
  #count = 0;
  readonly #textless = { count: 0, line: 0 };
  readonly #joined = { count: 0, line: 0 };
  /** The object around the latest rows, and the index of the first of them. */
  #enclosing: { readonly fields: RowFields | undefined; readonly from: number } = {
    fields: undefined,
    from: 0,
  };

  constructor(limits: ExportLimits) {
    this.#limits = limits;
  }

  /** Names the limit that the rows exceed; null if they are within all limits. */
  get excess(): FileNotice | null {
    const kind = "largeExport";
    const { maxRows, maxTextBytes } = this.#limits;
    if (this.#rows.length > maxRows) return { kind, limit: maxRows, of: "rows" };
    if (this.#textBytes > maxTextBytes) return { kind, limit: maxTextBytes, of: "bytes" };
    const limit = inputLimits.maxStreams;
    return this.#streams.size > limit ? { kind, limit, of: "streams" } : null;
  }

  /** The number of rows, with those whose text is empty. */
  get count(): number {
    return this.#count;
  }

  get firstLine(): number {
    return this.#first?.line ?? 0;
  }

  /** Names the rows whose text is missing, or is not read line by line. */
  get notice(): FileNotice | null {
    if (this.#first !== null && this.#rows.length === 0) {
      const names = Object.keys(this.#first.fields);
      return { kind: "missingText", names, emptyColumn: names.find(isTextField) ?? null };
    }
    return joinedNotices([
      this.#textless.count === 0 ? null : { kind: "textlessRows", ...this.#textless },
      this.#joined.count === 0 ? null : { kind: "joinedLines", ...this.#joined },
    ]);
  }

  add(row: ExportRow): void {
    const { line, fields, stream } = row;
    const content = rowContentOf(fields);
    if (content === null && !isRowOfLog(fields)) return;
    this.#first ??= row;
    this.#count++;
    if (content === null) {
      const isEmptyLine = Object.keys(fields).some(
        (name) => isTextField(name) && fields[name] === "",
      );
      if (!isEmptyLine && this.#textless.count++ === 0) this.#textless.line = line + 1;
      return;
    }
    if (content.hasSeveralLines && this.#joined.count++ === 0) this.#joined.line = line + 1;
    if (stream !== this.#enclosing.fields) {
      this.#inheritLabels();
      this.#enclosing = { fields: stream, from: this.#rows.length };
    }
    const { text, time, labels } = content;
    const from = this.#write(text);
    const before = this.#rows.at(-1);
    this.#rows.push({
      // If several rows share a line of the file, they are numbered instead.
      line: Math.max(line, (before?.line ?? -1) + 1),
      time: time ?? before?.time ?? 0,
      stream: this.#streamWith(labels),
      page: this.#page,
      from,
      to: this.#usedOfPage,
    });
  }

  /** The log of each node, in the order of their names. */
  async *logs(): AsyncGenerator<ExportedLog> {
    this.#inheritLabels();
    const slicer = new TimeSlicer();
    const used = new Set<RowLabels>();
    for (const [at, { stream }] of this.#rows.entries()) {
      used.add(stream);
      if (at % rowsInStep === 0 && slicer.isOver) await slicer.rest();
    }
    const streams = [...used];
    const names = nodeNamesOfStreams(streams);
    const unknownLabels = unknownLabelsOf({ ...this.#first?.stream, ...this.#first?.fields });
    const writers = new Map(streams.map((stream, at) => [stream, names[at]]));
    const byWriter = new Map<string | null, Row[]>();
    for (const [at, row] of this.#rows.entries()) {
      addToGroup(byWriter, writers.get(row.stream) ?? null, row);
      if (at % rowsInStep === 0 && slicer.isOver) await slicer.rest();
    }
    const direction = directionOf(this.#rows);
    const byName = [...byWriter].toSorted(([one], [other]) =>
      (one ?? "") < (other ?? "") ? -1 : 1,
    );
    for (const [writer, rows] of byName) {
      if (slicer.isOver) await slicer.rest();
      // Rows with the same time keep their order, so it matters in which direction they run.
      if ((directionOf(rows) || direction) < 0) rows.reverse();
      rows.sort((one, other) => one.time - other.time);
      const lacksLabel = writer === null && byWriter.size > 1;
      yield { writer, lacksLabel, unknownLabels, rows, pieces: piecesOfRows(rows) };
    }
  }

  /** Gives the latest rows the labels of the object around them. A row's own label wins. */
  #inheritLabels(): void {
    const outer = rowLabelsOf(this.#enclosing.fields ?? {});
    if (Object.keys(outer).length === 0) return;
    const merged = new Map<RowLabels, RowLabels>();
    for (const row of this.#rows.slice(this.#enclosing.from)) {
      row.stream = getOrInsert(merged, row.stream, () =>
        this.#streamWith({ ...outer, ...row.stream }),
      );
    }
  }

  /** The labels are copied, because a slice of the file's text would keep a whole piece in memory. */
  #streamWith(labels: RowLabels): RowLabels {
    return getOrInsert(this.#streams, JSON.stringify(labels), () => structuredClone(labels));
  }

  /** Returns the position of the text on the current page. */
  #write(text: string): number {
    const length = Buffer.byteLength(text) + 1;
    if (this.#usedOfPage + length > this.#page.length) {
      this.#page = Buffer.allocUnsafe(Math.max(pageBytes, length));
      this.#usedOfPage = 0;
    }
    const from = this.#usedOfPage;
    this.#usedOfPage += this.#page.write(`${text}\n`, from);
    this.#textBytes += length;
    return from;
  }
}

/** JSON may have other lists, such as that of the searched streams. */
function isRowOfLog(fields: RowFields): boolean {
  const names = Object.keys(fields);
  const hasOnlyLabels = names.length > 0 && names.every(isKnownField);
  return names.some(isTimeField) || names.some(isTextField) || hasOnlyLabels;
}

/** Positive if the times mostly rise, and negative if they mostly fall. */
function directionOf(rows: readonly Row[]): number {
  return rows.reduce(
    (sum, { time }, at) => sum + Math.sign(time - (rows[at - 1]?.time ?? time)),
    0,
  );
}

async function* piecesOfRows(rows: readonly Row[]): AsyncGenerator<Uint8Array> {
  const haveTimes = rows.slice(0, rowsLookedAt).some((row) => {
    const text = bytesOf(row).toString();
    return timeInLine(unwrapJsonLine(text, 0, text.length)) !== null;
  });
  const lines: Buffer[] = [];
  let bytes = 0;
  for (const row of rows) {
    lines.push(haveTimes ? bytesOf(row) : withTime(row));
    bytes += row.to - row.from;
    if (bytes < pieceBytes) continue;
    yield Buffer.concat(lines.splice(0));
    bytes = 0;
  }
  if (lines.length > 0) yield Buffer.concat(lines);
}

function bytesOf({ page, from, to }: Row): Buffer {
  return page.subarray(from, to);
}

/** A program may leave the time to the store. It then stands in front, as `kubectl logs --timestamps` puts it. */
function withTime(row: Row): Buffer {
  const time = row.time === 0 ? "" : `${new Date(row.time).toISOString().slice(0, -1)}000000Z `;
  return Buffer.concat([Buffer.from(time), bytesOf(row)]);
}
