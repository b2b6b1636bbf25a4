import { stat } from "node:fs/promises";
import { join } from "node:path";
import { listFolder } from "../../../platform/node/index.ts";
import type { LineForm } from "../../../sources/other-logs/index.ts";
import { isNamedAsLog } from "../../../sources/file-text/index.ts";
import {
  findInFolder,
  readNamedFiles,
  type FoundFiles,
} from "../../../sources/node-files/disk/index.ts";
import {
  minStatementsPerLog,
  type ShouldContinueReading,
} from "../../../sources/other-logs/node/index.ts";
import { TimeSlicer } from "../../../platform/index.ts";

export type LogsToPlay =
  /** `bytes` is the part of the limit that the logs have taken. */
  | { readonly kind: "found"; readonly found: FoundFiles; readonly bytes: number }
  /** `bytes` is null if the reading stopped at the limit. */
  | { readonly kind: "tooLarge"; readonly bytes: number | null };

/** The panel keeps the whole run in memory. */
export const maxBytesToPlay = 50_000_000;

export interface PlayOptions {
  /** Without them, the `raft-lines.json` beside the logs counts. */
  readonly forms?: readonly LineForm[];
  /** The limit for all logs together, after unpacking. */
  readonly limit: number;
  readonly signal: AbortSignal;
}

/**
 * Reads a log, or the logs that `raft-lab check` finds in a folder, in slices.
 *
 * @throws the system's error if the path cannot be read
 */
export async function logsToPlay(
  path: string,
  { forms, limit, signal }: PlayOptions,
): Promise<LogsToPlay> {
  const named = await stat(path);
  const bytes = named.isDirectory() ? await bytesOfNamedLogs(path) : named.size;
  if (bytes > limit) return { kind: "tooLarge", bytes };
  const slicer = new TimeSlicer();
  let left = limit;
  const shouldContinue: ShouldContinueReading = async ({ statements }, length) => {
    // A long file about something else takes no memory.
    if (statements.length >= minStatementsPerLog) left -= length;
    if (slicer.isOver) await slicer.rest();
    return left >= 0 && !signal.aborted;
  };
  const options = { onlyLogs: true, ...(forms && { forms }), shouldContinue, signal };
  const found = await (named.isDirectory()
    ? findInFolder(path, options)
    : readNamedFiles([path], options));
  signal.throwIfAborted();
  return left < 0
    ? { kind: "tooLarge", bytes: null }
    : { kind: "found", found, bytes: limit - left };
}

async function bytesOfNamedLogs(folder: string): Promise<number> {
  let bytes = 0;
  for (const entry of await listFolder(folder)) {
    if (!entry.isFile() || !isNamedAsLog(entry.name)) continue;
    bytes += (await stat(join(folder, entry.name)).catch(() => null))?.size ?? 0;
  }
  return bytes;
}
