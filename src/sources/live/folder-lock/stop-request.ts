import { lstat } from "node:fs/promises";
import { dirname, join } from "node:path";
import timers from "node:timers/promises";
import { removeWithRetry, toFileResult } from "../../../platform/node/index.ts";
import type { Machine } from "./machine.ts";
import {
  checkHolderStatus,
  createExclusively,
  isYoungerThan,
  readMark,
  type FoundMark,
} from "./running-mark.ts";

// A request to stop is an empty file beside the mark. Its name holds the id of the mark, so a request never
// stops a later holder of the folder.

/** How long a process waits for the holder of a folder to stop its cluster. */
export const stopMillis = 15_000;

/**
 * The holder ignores an older request. The process that made it may have been killed, and then nobody would
 * continue the cluster.
 */
const freshMillis = 6000;

/** How often the process that asks looks whether the folder is free. */
const pollMillis = 100;

export interface StopRequestOptions {
  readonly machine: Machine;
  readonly stopMillis: number;
  readonly signal: AbortSignal | undefined;
}

/**
 * Asks the process that made this mark to stop its cluster. Returns true when that process no longer holds
 * the folder, and false if it still does after `stopMillis`. Either way, the request is taken back.
 */
export async function askToStop(
  markPath: string,
  found: FoundMark,
  { machine, stopMillis: millis, signal }: StopRequestOptions,
): Promise<boolean> {
  const request = requestPath(markPath, found.key);
  try {
    for (let waited = 0; waited < millis; waited += pollMillis) {
      signal?.throwIfAborted();
      // The holder removes each request that it reads. Another process that asks may remove it, too.
      await createExclusively(request, "");
      await timers.setTimeout(pollMillis, undefined, { signal });
      if ((await readMark(markPath))?.key !== found.key) return true;
      if ((await checkHolderStatus(markPath, found, machine)) === "ended") return true;
    }
    return false;
  } finally {
    await removeWithRetry(request);
  }
}

/** Removes the request to the holder with this mark. Returns true if there was one, and it was fresh. */
export async function takeStopRequest(markPath: string, id: string): Promise<boolean> {
  const request = requestPath(markPath, id);
  if ((await toFileResult(lstat(request))).kind !== "found") return false;
  const isFresh = await isYoungerThan(freshMillis, request);
  await removeWithRetry(request);
  return isFresh;
}

/** `removeLeftovers` finds a request by this name. */
function requestPath(markPath: string, id: string): string {
  return join(dirname(markPath), `.stop.${id}.raft-lab`);
}
