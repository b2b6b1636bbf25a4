import { access, constants } from "node:fs/promises";
import timers from "node:timers/promises";
import { hasErrorCode } from "./errors.ts";
import { reportWaitingForFile } from "./folder-leases.ts";

// On Windows, a virus scanner, an indexer or a sync client may hold a file. Until it lets go, we cannot rename
// or remove the file, and often cannot open it.

/** How long we wait for a held file. */
export const heldTimeoutMillis = {
  /** For work that can be left out, or repeated later. */
  default: 2000,
  /** For work without which a cluster cannot go on. */
  essential: 60_000,
} as const;

export interface RetryOptions {
  /** With 0, there is only one attempt. */
  readonly timeoutMillis?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Asked after an attempt has failed. If it returns true, waiting cannot help. */
  readonly isDenied?: () => Promise<boolean>;
}

/** We report a wait only if it takes longer than this. Most are shorter. */
const reportAfterMillis = 3000;
const maxRetryDelayMillis = 100;

/** Repeats `act` while another program holds the file. After the timeout, rejects with the last error. */
export async function retryWhileHeld<T>(
  path: string,
  act: () => Promise<T>,
  { timeoutMillis = heldTimeoutMillis.default, signal, isDenied }: RetryOptions = {},
): Promise<T> {
  let waited = 0;
  let isReported = false;
  for (let delayMillis = 10; ; delayMillis = Math.min(2 * delayMillis, maxRetryDelayMillis)) {
    try {
      return await act();
    } catch (error) {
      if (!isFileHeldError(error) || waited >= timeoutMillis || (await isDenied?.())) throw error;
    }
    if (waited >= reportAfterMillis && !isReported) {
      isReported = true;
      reportWaitingForFile(path);
    }
    await timers.setTimeout(delayMillis, undefined, { signal });
    waited += delayMillis;
  }
}

/** As `retryWhileHeld`, for an `act` that opens the file to read it. Does not wait for a file that we may not read. */
export function retryRead<T>(
  path: string,
  act: () => Promise<T>,
  timeoutMillis?: number,
): Promise<T> {
  const isDenied = () => lacksPermission(path, constants.R_OK);
  return retryWhileHeld(path, act, { timeoutMillis, isDenied });
}

/** A missing permission gives the same errors as a held file. `access` tells them apart: it opens nothing. */
export function lacksPermission(path: string, mode: number): Promise<boolean> {
  return access(path, mode).then(
    () => false,
    (error: unknown) => hasErrorCode(error, "EPERM", "EACCES"),
  );
}

/** Whether this error may mean that another program keeps the file open. */
export function isFileHeldError(error: unknown): boolean {
  return hasErrorCode(error, "EPERM", "EACCES", "EBUSY");
}
