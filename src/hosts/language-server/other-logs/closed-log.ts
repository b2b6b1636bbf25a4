import type { FileHandle } from "node:fs/promises";
import { basename } from "node:path";
import { formatDetectionBytes, type FileNotice } from "../../../sources/file-text/index.ts";
import {
  isLogOfRaft,
  isOfSupportedProgram,
  type LabLog,
  type LineForm,
} from "../../../sources/other-logs/index.ts";
import {
  inputDoubtsIn,
  maxLabFileBytes,
  withInputDoubts,
} from "../../../sources/node-files/disk/index.ts";
import {
  mayHoldLogs,
  minStatementsPerLog,
  readFileChunks,
  readLogFromChunks,
  smallChunkBytes,
  withFile,
  type PartialReadResult,
} from "../../../sources/other-logs/node/index.ts";

/** A log of another program that is not open in the editor, or another file with such a name. */
export type ClosedLog =
  | {
      readonly kind: "log";
      readonly document: LabLog;
      readonly bytes: number;
      readonly notice: FileNotice | null;
    }
  /** The file is about Raft, but the editor cannot read it whole. */
  | { readonly kind: "tooLong"; readonly bytes: number }
  /** The beginning of the file says nothing of Raft, so the rest was not read. */
  | { readonly kind: "notOfRaft"; readonly bytes: number }
  /** The file has lines about Raft, or is damaged, and too little of it is understood. */
  | {
      readonly kind: "notUnderstood";
      readonly bytes: number;
      readonly notice: FileNotice | null;
      readonly isSupported: boolean;
    }
  /** A program is just writing the last line of the file. */
  | { readonly kind: "unfinished" }
  /** The file is gone, or it cannot be read. */
  | { readonly kind: "missing" };

/** What the editor can still read. */
export interface LogReadBudget {
  readonly bytes: number;
  readonly statements: number;
}

/** Enough to find a line about Raft in the log of a program that also does other things, such as Consul. */
const firstBytes = 256 * 1024;

export interface ClosedLogOptions {
  readonly forms: readonly LineForm[];
  readonly room: LogReadBudget;
  /** A last line without an end counts as unfinished for this time, in milliseconds. */
  readonly settleMillis: number;
  /** True if a file is read on, although its beginning says nothing of Raft. */
  readonly readsOn: boolean;
  /** Called after each piece, so that other work can be done. */
  readonly rest: () => Promise<void>;
}

/** Reads the first piece of a file, and the rest only if the file is a log about Raft that is not too long. */
export async function readClosedLog(
  path: string,
  { forms, room, settleMillis, readsOn, rest }: ClosedLogOptions,
): Promise<ClosedLog> {
  const read = await withFile(path, async (file): Promise<ClosedLog> => {
    const { size, mtimeMs } = await file.stat();
    const { buffer, bytesRead } = await file.read(
      Buffer.alloc(formatDetectionBytes),
      0,
      formatDetectionBytes,
      0,
    );
    if (!(await mayHoldLogs(basename(path), buffer.subarray(0, bytesRead))))
      return { kind: "notOfRaft", bytes: 0 };
    if (Date.now() - mtimeMs < settleMillis && !(await isFinished(file, size))) {
      return { kind: "unfinished" };
    }
    const soFar: { bytes: number; end: "notOfRaft" | "tooLong" | null } = { bytes: 0, end: null };
    const byteLimit = Math.min(maxLabFileBytes, room.bytes);
    const shouldContinue = async ({ statements, unread }: PartialReadResult): Promise<boolean> => {
      await rest();
      const isOfRaft = statements.length >= minStatementsPerLog || unread !== null;
      const isTooLong =
        Math.max(size, soFar.bytes) > byteLimit || statements.length > room.statements;
      if (isOfRaft && isTooLong) soFar.end = "tooLong";
      if (!isOfRaft && soFar.bytes >= (readsOn ? byteLimit : firstBytes)) soFar.end = "notOfRaft";
      return soFar.end === null;
    };
    const pieces = counted(
      readFileChunks(file, smallChunkBytes, size),
      (length) => (soFar.bytes += length),
    );
    const log = await readLogFromChunks(pieces, basename(path), forms, { shouldContinue });
    const { bytes, end } = soFar;
    if (end !== null || log === null) return { kind: end ?? "notOfRaft", bytes };
    if (!isLogOfRaft(log.document)) {
      const isRemark = log.notice?.kind === "utf16" || log.notice?.kind === "longLines";
      const notice = isRemark || !readsOn ? null : log.notice;
      return {
        kind: "notUnderstood",
        bytes,
        notice,
        isSupported: isOfSupportedProgram(log.document),
      };
    }
    const { document, notice } = log;
    const doubts = notice ? inputDoubtsIn({ below: "", notices: [{ name: path, notice }] }) : [];
    return { kind: "log", document: withInputDoubts(document, doubts), notice, bytes };
  });
  return read ?? { kind: "missing" };
}

async function* counted(
  pieces: AsyncIterable<Uint8Array>,
  count: (length: number) => void,
): AsyncGenerator<Uint8Array> {
  for await (const piece of pieces) {
    count(piece.length);
    yield piece;
  }
}

/** False if the file is empty or ends in the middle of a line. */
async function isFinished(file: FileHandle, size: number): Promise<boolean> {
  if (size === 0) return false;
  const last = Buffer.alloc(1);
  await file.read(last, 0, 1, size - 1);
  return last[0] === 0x0a;
}
