import { addToGroup, getOrInsert } from "../../../../platform/index.ts";
import type { Millis } from "../../../../raft/index.ts";
import { timeInLine } from "../../../logs/index.ts";
import type { FileNotice } from "../notice.ts";
import { Slices } from "../slices.ts";
import type { ExportRow, RowFields } from "./export-row.ts";
import { rowContentOf, rowLabelsOf } from "./row-content.ts";
import { streamWriters } from "./stream-writers.ts";

/** The lines that one node has printed, the oldest first. */
export interface ExportedLog {
  /** Null if the export does not say which node has printed them. */
  readonly writer: string | null;
  /** True if these rows lack the label that the other rows have. */
  readonly lacksLabel: boolean;
  /** The place of each line in the export. */
  readonly rows: readonly { readonly line: number }[];
  readonly pieces: AsyncIterable<Uint8Array>;
}

interface Row {
  readonly line: number;
  readonly time: Millis;
  /** The rows with the same labels share this object. */
  readonly stream: RowFields;
  /** The place of the text, with its newline. */
  readonly page: Buffer;
  readonly from: number;
  readonly to: number;
}

const mostGigabytes = 2;
const mostStreams = 20_000;
const pageBytes = 1024 * 1024;
const pieceBytes = 32 * 1024;
const rowsLookedAt = 200;
const rowsInStep = 10_000;

/**
 * Holds the rows of an export until they can be sorted by node and time. All rows are needed, because a line of
 * any kind shows that its node still ran. Their texts lie outside the heap, whose end would abort the process.
 */
export class HeldRows {
  readonly #rows: Row[] = [];
  readonly #streams = new Map<RowFields | string, RowFields>();
  readonly #mostRows: number;
  #page = Buffer.alloc(0);
  #usedOfPage = 0;
  #bytes = 0;

  constructor(mostRows: number) {
    this.#mostRows = mostRows;
  }

  /** Names the limit that the rows exceed; null if they are within all limits. */
  get excess(): FileNotice | null {
    const kind = "largeExport";
    if (this.#rows.length > this.#mostRows) return { kind, limit: this.#mostRows, of: "rows" };
    if (this.#streams.size > mostStreams) return { kind, limit: mostStreams, of: "streams" };
    return this.#bytes > mostGigabytes * 1e9
      ? { kind, limit: mostGigabytes, of: "GB of text" }
      : null;
  }

  add({ line, fields, stream }: ExportRow): void {
    const content = rowContentOf(fields);
    if (content === null) return;
    const { text, time, labels } = content;
    const from = this.#write(text);
    const before = this.#rows.at(-1);
    this.#rows.push({
      // If several rows share a line of the file, they are numbered instead.
      line: Math.max(line, (before?.line ?? -1) + 1),
      time: time ?? before?.time ?? 0,
      stream: getOrInsert(this.#streams, stream ?? JSON.stringify(labels), () => stream ?? labels),
      page: this.#page,
      from,
      to: this.#usedOfPage,
    });
  }

  /** The log of each node, in the order of their names. */
  async *logs(): AsyncGenerator<ExportedLog> {
    const streams = [...this.#streams.values()];
    const names = streamWriters(streams.map(rowLabelsOf));
    const writers = new Map(streams.map((stream, at) => [stream, names[at]]));
    const byWriter = new Map<string | null, Row[]>();
    const slices = new Slices();
    for (const [at, row] of this.#rows.entries()) {
      addToGroup(byWriter, writers.get(row.stream) ?? null, row);
      if (at % rowsInStep === 0) await slices.rest();
    }
    const direction = directionOf(this.#rows);
    const byName = [...byWriter].toSorted(([one], [other]) =>
      (one ?? "") < (other ?? "") ? -1 : 1,
    );
    for (const [writer, rows] of byName) {
      await slices.rest();
      // Rows with the same time keep their order, so it matters in which direction they run.
      if ((directionOf(rows) || direction) < 0) rows.reverse();
      rows.sort((one, other) => one.time - other.time);
      const lacksLabel = writer === null && byWriter.size > 1;
      yield { writer, lacksLabel, rows, pieces: piecesOfRows(rows) };
    }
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
    this.#bytes += length;
    return from;
  }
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
    return text.startsWith("{") || timeInLine(text) !== null;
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
