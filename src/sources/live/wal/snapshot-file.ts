import type { FileHandle } from "node:fs/promises";
import { crc32 } from "node:zlib";
import * as v from "valibot";
import type { Snapshot } from "../../../raft/index.ts";
import { runInTimeSlices } from "../../../platform/index.ts";
import {
  isNotFoundError,
  openRegular,
  readAt,
  writeAtomically,
} from "../../../platform/node/index.ts";
import { decodeJson, encodeJson, recordLimit, type SnapshotId } from "./wal-record.ts";
import { detectForeignFile, type ForeignFile, type WalOwner } from "./wal.ts";

// The file with a node's snapshot. Its lines have the same format as those of a wal. The first line is a
// header, which says which entries the snapshot replaces. The data follows in pieces, and the header says
// how many there are.

/** The result of reading a snapshot. Lines are counted from 1. */
export type SnapshotReadResult =
  | { readonly kind: "snapshot"; readonly snapshot: Snapshot }
  | { readonly kind: "missing" }
  | BadSnapshot;

export type BadSnapshot =
  | { readonly kind: "damaged"; readonly line: number }
  | ForeignFile
  /** Another version of Raft Lab has written the snapshot, or at least this line. */
  | { readonly kind: "unsupported"; readonly line: number };

/** The version of the format, in the header of every snapshot. */
export const snapshotVersion = 1;

/** One line holds this much of the data. It is so little that we can quickly write and read a line. */
const charactersInPiece = 32 * 1024;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const fromOne = v.pipe(count, v.minValue(1));
const nodes = v.array(v.string());

const headerSchema = v.strictObject({
  kind: v.literal("snapshot"),
  version: v.literal(snapshotVersion),
  node: v.string(),
  cluster: v.string(),
  index: fromOne,
  term: fromOne,
  configuration: v.strictObject({ voters: nodes, outgoing: nodes, learners: nodes }),
  pieces: count,
});

const pieceSchema = v.strictObject({ kind: v.literal("piece"), n: fromOne, data: v.string() });

type Header = v.InferOutput<typeof headerSchema>;

/**
 * Replaces the old snapshot with a new one. If the machine stops meanwhile, the file holds either the whole
 * old snapshot or the whole new one. Once this has resolved, it holds the new one.
 *
 * We write the snapshot piece by piece, so that even long data does not hold up the extension host.
 */
export async function writeSnapshot(
  path: string,
  owner: WalOwner,
  snapshot: Snapshot,
  beforeRename?: () => Promise<void>,
): Promise<void> {
  await writeAtomically(path, snapshotLines(owner, snapshot), "umask", beforeRename);
}

/** The lines of a snapshot, one after another. */
export function* snapshotLines(owner: WalOwner, snapshot: Snapshot): Iterable<string> {
  const { data, index, term, configuration } = snapshot;
  const { node, cluster } = owner;
  const pieces = Math.ceil(data.length / charactersInPiece);
  const about = { index, term, configuration, pieces };
  yield encodeJson({ kind: "snapshot", version: snapshotVersion, node, cluster, ...about });
  for (let n = 1; n <= pieces; n++) {
    const piece = data.slice((n - 1) * charactersInPiece, n * charactersInPiece);
    yield encodeJson({ kind: "piece", n, data: piece });
  }
}

/** The name under which a wal records the snapshot. */
export async function snapshotIdOf(snapshot: Snapshot): Promise<SnapshotId> {
  const { index, term } = snapshot;
  return { index, term, crc: await runInTimeSlices(checksumInSteps(snapshot)) };
}

/** Wals store this checksum, so it must never change. With UTF-16, it does not depend on where a piece ends. */
function* checksumInSteps({ configuration, data }: Snapshot): Generator<void, number> {
  const { voters, outgoing, learners } = configuration;
  let crc = crc32(JSON.stringify([voters, outgoing, learners]));
  for (let at = 0; at < data.length; at += charactersInPiece) {
    crc = crc32(Buffer.from(data.slice(at, at + charactersInPiece), "utf16le"), crc);
    yield;
  }
  return crc;
}

/**
 * Reads a snapshot. Rejects only if the disk fails, if the path is not a file, or if another program holds the file
 * for longer than `timeoutMillis`.
 */
export async function readSnapshot(
  path: string,
  owner: WalOwner,
  timeoutMillis?: number,
): Promise<SnapshotReadResult> {
  let file: FileHandle;
  try {
    file = await openRegular(path, "read", timeoutMillis);
  } catch (error) {
    if (isNotFoundError(error)) return { kind: "missing" };
    throw error;
  }
  try {
    const reader = new SnapshotReader(owner);
    const buffer = Buffer.allocUnsafe(chunkBytes);
    for (let position = 0; !reader.isDone; position += chunkBytes) {
      const length = await readAt(file, position, buffer);
      reader.feed(buffer.toString("latin1", 0, length));
      if (length < chunkBytes) break;
    }
    return reader.end();
  } finally {
    await file.close();
  }
}

const chunkBytes = 64 * 1024;

/** Reads a snapshot piece by piece, each byte as one character. Never throws. */
export class SnapshotReader {
  readonly #owner: WalOwner;
  #header: Header | undefined;
  readonly #pieces: string[] = [];
  #line = 0;
  /** The beginning of a line whose end has not come yet. */
  #partialLine = "";
  #failure: BadSnapshot | undefined;

  constructor(owner: WalOwner) {
    this.#owner = owner;
  }

  /** True once the result is certain, so that nobody needs to read on. */
  get isDone(): boolean {
    return this.#failure !== undefined;
  }

  feed(text: string): void {
    const whole = this.#partialLine + text;
    let start = 0;
    for (let end = whole.indexOf("\n"); end !== -1; end = whole.indexOf("\n", start)) {
      this.#line++;
      this.#failure = this.#parseLine(whole.slice(start, end));
      if (this.#failure !== undefined) return;
      start = end + 1;
    }
    this.#partialLine = whole.slice(start);
    // We never write such a long line, so the file is damaged.
    if (this.#partialLine.length > recordLimit)
      this.#failure = { kind: "damaged", line: this.#line + 1 };
  }

  /** Call this at the end of the file, to get the result. */
  end(): Exclude<SnapshotReadResult, { kind: "missing" }> {
    if (this.#failure !== undefined) return this.#failure;
    const isWhole = this.#partialLine.trim() === "" && this.#hasAllPieces;
    // The file gets its name only when all of it is durable. So a crash cannot have cut it; somebody
    // has changed it.
    if (this.#header === undefined || !isWhole) return { kind: "damaged", line: this.#line + 1 };
    const { index, term, configuration } = this.#header;
    const data = this.#pieces.join("");
    return { kind: "snapshot", snapshot: { index, term, configuration, data } };
  }

  get #hasAllPieces(): boolean {
    return this.#pieces.length === this.#header?.pieces;
  }

  #parseLine(line: string): BadSnapshot | undefined {
    // An editor may add a blank line at the end.
    if (this.#hasAllPieces && line.trim() === "") return undefined;
    const decoded = decodeJson(line);
    if (decoded.kind === "broken") return { kind: "damaged", line: this.#line };
    if (this.#header === undefined) return this.#parseHeader(decoded.value);
    const piece = v.safeParse(pieceSchema, decoded.value);
    if (!piece.success) return { kind: "unsupported", line: this.#line };
    const { n, data } = piece.output;
    const isNext = n === this.#pieces.length + 1 && n <= this.#header.pieces;
    if (!isNext) return { kind: "damaged", line: this.#line };
    this.#pieces.push(data);
    return undefined;
  }

  #parseHeader(value: unknown): BadSnapshot | undefined {
    const header = v.safeParse(headerSchema, value);
    if (!header.success) return { kind: "unsupported", line: this.#line };
    this.#header = header.output;
    return detectForeignFile(this.#owner, header.output);
  }
}
