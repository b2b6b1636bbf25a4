import type { Stats } from "node:fs";
import { lstat, open, readdir, type FileHandle } from "node:fs/promises";
import { errorName } from "../../../cluster/index.ts";
import { runInTimeSlices, TimeSlicer, encodingOf } from "../../../platform/index.ts";
import { openFlags, listFolder, retryRead } from "../../../platform/node/index.ts";
import {
  conflictCopiesAmong,
  fileKindOfName,
  findDuplicateCopies,
  findUndecodedBytes,
  formatDetectionBytes,
  mayBeLog,
  type UndecodedBytes,
  type FileNotice,
  type OmittedFile,
} from "../../file-text/index.ts";
import { isMembersFile } from "../index.ts";

/** The result of reading one file of a lab. */
export type LabFileReadResult =
  | {
      readonly kind: "text";
      readonly text: string;
      /** When the file was last written, in milliseconds of the system's clock. */
      readonly modified: number;
      /** A remark about how the file is stored, such as its encoding. */
      readonly notice: FileNotice | null;
      readonly undecoded?: readonly UndecodedBytes[];
    }
  | { readonly kind: "missing" }
  | { readonly kind: "notice"; readonly notice: FileNotice };

export interface LabFileListing {
  /** File names without their folder, sorted. */
  readonly names: readonly string[];
  /** Files that are not read, each with the reason. */
  readonly left: readonly OmittedFile[];
}

/** VS Code gives no larger document to an extension, so we read no larger file from disk either. */
export const maxLabFileBytes = 50 * 1024 * 1024;
/** Enough for a hundred nodes, which have three files and their output each. */
export const maxLabFiles = 400;

/**
 * Finds the files in this folder that belong to a lab. If the folder does not exist, there are none.
 *
 * @throws the system's error if the folder exists but cannot be read
 */
export async function labFilesIn(folder: string): Promise<LabFileListing> {
  let all: readonly string[];
  try {
    all = await readdir(folder);
  } catch (error) {
    if (errorName(error) === "ENOENT") return { names: [], left: [] };
    throw error;
  }
  const ours = all.filter(isLabFileName).toSorted();
  const insteadOf = findDuplicateCopies(ours);
  const copies = [...insteadOf, ...conflictCopiesAmong(all)].map(([name, instead]) => {
    return { name, notice: { kind: "copy", instead } as const };
  });
  const names = ours.filter((name) => !insteadOf.has(name));
  const beyond = names.slice(maxLabFiles).map((name) => {
    return { name, notice: { kind: "tooMany", limit: maxLabFiles } as const };
  });
  return { names: names.slice(0, maxLabFiles), left: [...copies, ...beyond] };
}

/**
 * The names of files in this folder that may be logs of other programs. Only their content tells if they are.
 */
export async function listOtherProgramLogs(folder: string): Promise<readonly string[]> {
  const files = (await listFolder(folder)).filter((each) => each.isFile());
  const names = files.map(({ name }) => name);
  const copies = conflictCopiesAmong(names);
  return names.filter((name) => mayBeOtherProgramLog(name) && !copies.has(name)).toSorted();
}

/** True if a file with this name may be the log of another program. */
export function mayBeOtherProgramLog(name: string): boolean {
  return !isLabFileName(name) && mayBeLog(name);
}

/** True for the files of nodes, and for the file that lists the members of the cluster. */
export function isLabFileName(name: string): boolean {
  return fileKindOfName(name) !== null || isMembersFile(name);
}

/**
 * Reads one file as text, as VS Code would show it: in UTF-8 or UTF-16, without a byte order mark. Bytes that
 * cannot be decoded become U+FFFD.
 *
 * Only regular files are opened. A link could lead out of the folder, and reading a pipe could wait for ever.
 */
export async function readLabFile(path: string): Promise<LabFileReadResult> {
  try {
    const found = await lstat(path);
    const wrong = noticeAbout(found);
    if (wrong !== null) return { kind: "notice", notice: wrong };
    const read = await readPieces(await retryRead(path, () => open(path, openFlags)));
    return "kind" in read ? noticeOf(read) : await decode(read.pieces, read.modified);
  } catch (error) {
    const code = errorName(error);
    if (code === "ENOENT" || code === "ENOTDIR") return { kind: "missing" };
    // The file was replaced by a link after `lstat`.
    if (code === "ELOOP") return noticeOf({ kind: "notAFile", what: "symbolicLink" });
    return noticeOf({ kind: "unreadable", error: code });
  }
}

const pieceBytes = 1024 * 1024;

/**
 * Reads in pieces, because the file may be long and may grow while it is read. It is closed before anything is
 * decoded: on Windows, its program cannot replace it meanwhile.
 */
async function readPieces(
  file: FileHandle,
): Promise<FileNotice | { readonly pieces: readonly Buffer[]; readonly modified: number }> {
  try {
    // Another program may have replaced the file since `lstat`.
    const opened = await file.stat();
    const notice = noticeAbout(opened);
    if (notice !== null) return notice;
    const pieces: Buffer[] = [];
    for (let bytes = 0; ;) {
      const buffer = Buffer.allocUnsafe(Math.min(opened.size + 4096, pieceBytes));
      const { bytesRead } = await file.read(buffer, 0, buffer.length, bytes);
      pieces.push(buffer.subarray(0, bytesRead));
      bytes += bytesRead;
      if (bytes > maxLabFileBytes) return { kind: "tooLarge", bytes };
      const isAtEnd = bytesRead === 0 || (bytesRead < buffer.length && bytes >= opened.size);
      if (isAtEnd) return { pieces, modified: opened.mtimeMs };
    }
  } finally {
    await file.close();
  }
}

async function decode(pieces: readonly Buffer[], modified: number): Promise<LabFileReadResult> {
  const encoding = encodingOf(pieces[0] ?? new Uint8Array());
  const [decoder, slicer] = [new TextDecoder(encoding), new TimeSlicer()];
  let [text, hasUndecoded] = ["", false];
  for (const piece of pieces) {
    if (slicer.isOver) await slicer.rest();
    const decoded = decoder.decode(piece, { stream: true });
    hasUndecoded ||= decoded.includes("\ufffd");
    text += decoded;
  }
  text += decoder.decode();
  if (encoding !== "utf-8") return { kind: "text", text, modified, notice: { kind: "utf16" } };
  const undecoded = hasUndecoded && (await runInTimeSlices(findUndecodedBytes(text, pieces)));
  return { kind: "text", text, modified, notice: null, ...(undecoded && { undecoded }) };
}

function noticeAbout(found: Stats): FileNotice | null {
  if (found.isSymbolicLink()) return { kind: "notAFile", what: "symbolicLink" };
  if (found.isDirectory()) return { kind: "notAFile", what: "folder" };
  if (!found.isFile()) return { kind: "notAFile", what: "special" };
  return found.size > maxLabFileBytes ? { kind: "tooLarge", bytes: found.size } : null;
}

function noticeOf(notice: FileNotice): LabFileReadResult {
  return { kind: "notice", notice };
}

/**
 * Null if the path is no regular file. A link could lead out of the folder, and a pipe could wait for ever.
 *
 * @throws the system's error if the file cannot be read
 */
export async function readFileStart(path: string): Promise<Uint8Array | null> {
  if (!(await lstat(path)).isFile()) return null;
  const file = await retryRead(path, () => open(path, openFlags));
  try {
    const { buffer, bytesRead } = await file.read(
      Buffer.alloc(formatDetectionBytes),
      0,
      formatDetectionBytes,
      0,
    );
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}
