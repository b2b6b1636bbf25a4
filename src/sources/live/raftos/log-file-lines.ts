import type { FileHandle } from "node:fs/promises";
import { entryAt, firstDifference, type Entry, type Log } from "../../../raft/index.ts";
import { readAt, reportBytesRead } from "../../../platform/node/index.ts";
import { logLine } from "./raftos-format.ts";
import type { LogFileBeginning } from "../wal-subscriber.ts";

/** A piece is so small that we can make or compare it without holding up the extension host. */
const linesInPiece = 500;
const charactersInPiece = 256 * 1024;

/** The lines of one piece, which begins with the entry `first`; empty if there is no such entry. */
export function formatLogLineBatch(
  first: number,
  at: (index: number) => Entry | undefined,
): readonly string[] {
  const lines: string[] = [];
  let characters = 0;
  while (lines.length < linesInPiece && characters < charactersInPiece) {
    const entry = at(first + lines.length);
    if (entry === undefined) break;
    const line = logLine(entry);
    lines.push(line);
    characters += line.length;
  }
  return lines;
}

/** A `.log` that we read from beginning to end. */
interface ReadFile {
  readonly path: string;
  readonly file: FileHandle;
  readonly size: number;
}

/**
 * Compares the file, from `base` on, with the lines of the log. The file may end early, even in the middle
 * of a line. Returns where each whole line ends; undefined if the file differs from the log.
 */
export async function lineEndsIfLogPrefix(
  { path, file, size }: ReadFile,
  log: Log,
  base: number,
): Promise<number[] | undefined> {
  const ends: number[] = [];
  let position = base;
  while (position < size) {
    const lines = formatLogLineBatch(log.start + ends.length + 1, (index) => entryAt(log, index));
    if (lines.length === 0) return undefined;
    const expected = Buffer.from(lines.join(""));
    const actual = Buffer.allocUnsafe(Math.min(expected.length, size - position));
    const length = await readAt(file, position, actual);
    reportBytesRead(path, length);
    if (!expected.subarray(0, length).equals(actual.subarray(0, length))) return undefined;
    let end = position;
    for (const line of lines) {
      end += Buffer.byteLength(line);
      if (end > position + length) return ends;
      ends.push(end);
    }
    position = end;
  }
  return ends;
}

/** What the file should hold, and the log before its last truncation. */
interface LinesHistory {
  readonly log: Log;
  readonly beginning: LogFileBeginning;
  readonly earlierLog: Log | null;
}

/** Returns where each line ends that can stay in the file. Undefined if we cannot have written this file. */
export async function reusableLineEnds(
  read: ReadFile,
  { log, earlierLog, beginning }: LinesHistory,
): Promise<number[] | undefined> {
  const ends = await lineEndsIfLogPrefix(read, log, beginning.bytes);
  if (ends !== undefined || earlierLog === null) return ends;
  const earlier = await lineEndsIfLogPrefix(read, earlierLog, beginning.bytes);
  return earlier?.slice(0, firstDifference(log, earlierLog) - 1 - log.start);
}
