import { lstat, mkdir, rm } from "node:fs/promises";
import timers from "node:timers/promises";
import { isAlreadyExistsError } from "./regular-file.ts";

/** A lock that is older than this was left by a process that was killed. */
const staleMillis = 10_000;

const retryDelayMillis = 20;

/** Lets the processes that read and then replace a file take turns. `work` must take only a moment. */
export async function withFileLock<T>(path: string, work: () => Promise<T>): Promise<T> {
  const lock = `${path}.lock`;
  const release = () => rm(lock, { recursive: true, force: true });
  while (!(await tryAcquire(lock))) {
    const held = await lstat(lock).catch(() => undefined);
    if (held !== undefined && Math.abs(Date.now() - held.mtimeMs) > staleMillis) await release();
    else await timers.setTimeout(retryDelayMillis);
  }
  try {
    return await work();
  } finally {
    await release();
  }
}

async function tryAcquire(lock: string): Promise<boolean> {
  try {
    await mkdir(lock);
    return true;
  } catch (error) {
    if (isAlreadyExistsError(error)) return false;
    throw error;
  }
}
