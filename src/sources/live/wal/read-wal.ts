import type { FileHandle } from "node:fs/promises";
import { crc32 } from "node:zlib";
import type { Log } from "../../../raft/index.ts";
import { isNotFoundError, openRegular, readAt } from "../../../platform/node/index.ts";
import { WalReader, type WalOwner, type WalRecoveryResult } from "./wal.ts";

/**
 * Reads a wal, but not its snapshot, and changes nothing; undefined if there is no wal. If the node
 * is running, its last write may be incomplete, so that the wal looks torn. If `onBytesRead` throws,
 * the reading ends.
 */
export async function readWal(
  path: string,
  owner: WalOwner,
  onBytesRead: (bytes: number) => void,
  known?: Log,
  timeoutMillis?: number,
): Promise<WalRecoveryResult | undefined> {
  return await withFile(path, timeoutMillis, (file) =>
    readWalFromHandle(file, owner, onBytesRead, known),
  );
}

/** Whether the file has this checksum. That takes a small part of the time that `readWal` takes. */
export async function hasChecksum(
  path: string,
  crc: number,
  timeoutMillis?: number,
): Promise<boolean> {
  return (await withFile(path, timeoutMillis, checksumOfFile)) === crc;
}

/** The CRC-32 of all bytes of an open file. */
export async function checksumOfFile(file: FileHandle): Promise<number> {
  const buffer = Buffer.allocUnsafe(4 * chunkBytes);
  for (let [position, crc] = [0, 0]; ; position += buffer.length) {
    const length = await readAt(file, position, buffer);
    if (length > 0) crc = crc32(buffer.subarray(0, length), crc);
    if (length < buffer.length) return crc;
  }
}

/** Undefined if the file does not exist. `timeoutMillis` is how long we wait while another program holds it. */
async function withFile<T>(
  path: string,
  timeoutMillis: number | undefined,
  read: (file: FileHandle) => Promise<T>,
): Promise<T | undefined> {
  let file: FileHandle;
  try {
    file = await openRegular(path, "read", timeoutMillis);
  } catch (error) {
    if (isNotFoundError(error)) return undefined;
    throw error;
  }
  try {
    return await read(file);
  } finally {
    await file.close();
  }
}

/** We read the file in pieces of this size. The records of one piece do not take long. */
const chunkBytes = 64 * 1024;

/** Reads the whole wal from an open file. */
export async function readWalFromHandle(
  file: FileHandle,
  owner: WalOwner,
  onBytesRead: (bytes: number) => void,
  known?: Log,
): Promise<WalRecoveryResult> {
  const reader = new WalReader(owner, known);
  const buffer = Buffer.allocUnsafe(chunkBytes);
  for (let position = 0; !reader.isDone; position += chunkBytes) {
    const length = await readAt(file, position, buffer);
    onBytesRead(length);
    reader.feed(buffer.toString("latin1", 0, length));
    if (length < chunkBytes) break;
  }
  return reader.end();
}
