import { lstat, open } from "node:fs/promises";
import { basename } from "node:path";
import { encodingOf, textOfBytes } from "../../../platform/index.ts";
import { openFlags, retryRead } from "../../../platform/node/index.ts";
import {
  findEntries,
  findEntryMarker,
  formatDetectionBytes,
  isLogByText,
  maxSampleLength,
  withLineFeeds,
} from "../../file-text/index.ts";
import { maxLabFileBytes, readLabFile } from "./lab-files.ts";

export interface ExaminedFile {
  /** The first bytes, which tell its format. */
  readonly start: Uint8Array;
  /** True if only its text shows that it is a log of entries. */
  readonly isLog: boolean;
  /** Otherwise, a line with an entry among other output, counted from 1. */
  readonly printedLine?: number;
}

/**
 * Looks for entries in a whole file, as the editor does in a whole text. Of a file that is too large to be read, it
 * looks only at the start. Null if the path is no regular file.
 *
 * @throws the system's error if the file cannot be read
 */
export async function examineFile(
  path: string,
  isOneCluster = false,
): Promise<ExaminedFile | null> {
  const found = await lstat(path);
  if (!found.isFile()) return null;
  const name = basename(path);
  const searched = found.size > maxLabFileBytes ? formatDetectionBytes : found.size;
  const { sample, hasMarker } = await searchMarker(path, searched);
  const start = new Uint8Array(sample.subarray(0, formatDetectionBytes));
  // Entries without a command have no marker. They are recognised by the first two in their file.
  const isJson = /^[[{]/.test(String.fromCharCode(start[0] ?? 0));
  const head = isJson ? sample : sample.subarray(0, formatDetectionBytes);
  if (!hasMarker && !head.includes('erm"') && !isOneCluster) return { start, isLog: false };
  let text = textOfBytes(head);
  if (isLogByText(name, text, isOneCluster)) return { start, isLog: true };
  if (hasMarker && searched > head.length) {
    const read = await readLabFile(path);
    if (read.kind === "text") text = read.text;
    if (isLogByText(name, text)) return { start, isLog: true };
  }
  text = withLineFeeds(text);
  const printed = findEntries(text);
  if (printed === undefined) return { start, isLog: false };
  return { start, isLog: false, printedLine: text.slice(0, printed.offset).split("\n").length };
}

/** No marker is longer. */
const overlapBytes = 32;

/** Most files have no entries. They are searched as bytes, and are never held in memory. */
async function searchMarker(path: string, bytes: number) {
  const file = await retryRead(path, () => open(path, openFlags));
  try {
    const buffer = Buffer.allocUnsafe(
      Math.max(formatDetectionBytes, Math.min(bytes, maxSampleLength)),
    );
    let sample: Buffer | undefined;
    for (let at = 0; ; at += buffer.length - overlapBytes) {
      const chunk = buffer.subarray(0, (await file.read(buffer, 0, buffer.length, at)).bytesRead);
      sample ??= Buffer.from(chunk);
      const hasMarker =
        encodingOf(sample.subarray(0, formatDetectionBytes)) !== "utf-8" ||
        ((chunk.includes("ommand") || chunk.includes('erm"')) &&
          findEntryMarker(chunk.toString()) < Infinity);
      if (hasMarker || chunk.length < buffer.length || at + chunk.length >= bytes)
        return { sample, hasMarker };
    }
  } finally {
    await file.close();
  }
}
