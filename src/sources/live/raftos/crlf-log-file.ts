import { rm, type FileHandle } from "node:fs/promises";
import { withLfEnds } from "../../../platform/index.ts";
import {
  createReplacement,
  findFolderLease,
  openRegular,
  readAt,
  renameWithRetry,
  reportBytesRead,
  temporaryPathBeside,
  writeAt,
} from "../../../platform/node/index.ts";

/**
 * Gives a `.log` our line ends back, if Git or an editor has changed them to CRLF. The wal's checksum and our
 * positions in the file count on \n. Returns whether it has replaced the file.
 *
 * `isOurs` gets the converted copy. If it returns false, more than the line ends differ, and the file stays as it is.
 */
export async function restoreLineEnds(
  path: string,
  isOurs: (file: FileHandle, size: number) => Promise<boolean>,
): Promise<boolean> {
  await findFolderLease(path)?.look();
  const temporary = temporaryPathBeside(path);
  try {
    const copy = await createReplacement(temporary, path);
    try {
      const { read, written } = await convert(path, copy);
      if (written === read || !(await isOurs(copy, written))) return false;
      // After a snapshot, no other file holds the first entries.
      await copy.datasync();
    } finally {
      await copy.close();
    }
    await renameWithRetry(temporary, path);
    return true;
  } finally {
    await rm(temporary, { force: true });
  }
}

/** Whether the file has a \r. No line of ours does, because JSON escapes it. */
export async function hasCr(path: string, file: FileHandle): Promise<boolean> {
  for await (const piece of piecesOf(path, file)) if (piece.includes("\r")) return true;
  return false;
}

async function convert(path: string, to: FileHandle) {
  const from = await openRegular(path, "read");
  try {
    let written = 0;
    for await (const piece of withLfEnds(piecesOf(path, from))) {
      written = await writeAt(to, written, Buffer.from(piece));
    }
    return { read: (await from.stat()).size, written };
  } finally {
    await from.close();
  }
}

const pieceBytes = 64 * 1024;

async function* piecesOf(path: string, file: FileHandle): AsyncIterable<Buffer> {
  for (let position = 0; ; position += pieceBytes) {
    const piece = Buffer.allocUnsafe(pieceBytes);
    const length = await readAt(file, position, piece);
    reportBytesRead(path, 0);
    yield piece.subarray(0, length);
    if (length < pieceBytes) return;
  }
}
