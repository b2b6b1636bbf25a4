import type { FileHandle } from "node:fs/promises";
import { crc32 } from "node:zlib";
import { entryAt, type Log, type LogIndex } from "../../../raft/index.ts";
import { readAt, reportBytesRead } from "../../../platform/node/index.ts";
import { formatLogLineBatch } from "./log-file-lines.ts";
import { TimeSlicer } from "../../../platform/index.ts";
import type { LogFileBeginning } from "../wal-subscriber.ts";

/** The beginning of a `.log` that holds no entry up to `index`. */
export function emptyLogFileBeginning(index: LogIndex): LogFileBeginning {
  return { after: index, bytes: 0, crc: 0 };
}

/**
 * Extends the beginning by the entries up to `start`. The log is about to lose them, but the
 * `.log` keeps them.
 */
export async function extendLogFileBeginning(
  { after, bytes, crc }: LogFileBeginning,
  log: Log,
  start: LogIndex,
): Promise<LogFileBeginning> {
  const slicer = new TimeSlicer();
  const longer = { bytes, crc };
  const lostEntryAt = (index: LogIndex) => (index <= start ? entryAt(log, index) : undefined);
  for (let first = log.start + 1; ;) {
    const lines = formatLogLineBatch(first, lostEntryAt);
    if (lines.length === 0) break;
    const piece = Buffer.from(lines.join(""));
    longer.bytes += piece.length;
    longer.crc = crc32(piece, longer.crc);
    first += lines.length;
    if (slicer.isOver) await slicer.rest();
  }
  return { after, ...longer };
}

/**
 * Whether the file has this beginning. The wal no longer holds these entries, so we can compare only a
 * checksum. But it shows even the change of a single byte.
 */
export async function beginsWith(
  { path, file }: { readonly path: string; readonly file: FileHandle },
  { bytes, crc }: LogFileBeginning,
): Promise<boolean> {
  let found = 0;
  for (let position = 0; position < bytes; position += bytesAtOnce) {
    const buffer = Buffer.allocUnsafe(Math.min(bytesAtOnce, bytes - position));
    if ((await readAt(file, position, buffer)) < buffer.length) return false;
    reportBytesRead(path, buffer.length);
    found = crc32(buffer, found);
  }
  return found === crc;
}

const bytesAtOnce = 64 * 1024;
