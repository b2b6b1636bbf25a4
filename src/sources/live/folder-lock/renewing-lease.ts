import { stat, type FileHandle } from "node:fs/promises";
import timers from "node:timers/promises";
import {
  FolderLost,
  heldTimeoutMillis,
  isFileHeldError,
  isNotFoundError,
  openRegular,
  removeWithRetry,
  writeAt,
  type FolderLease,
  type FolderListener,
  type FolderLossReason,
} from "../../../platform/node/index.ts";
import type { Machine } from "./machine.ts";
import {
  createExclusively,
  decodeMark,
  encodeMark,
  isPingTimestamp,
  readMark,
  removeStale,
  responseTimeoutMillis,
  type FoundMark,
  type RunningMark,
} from "./running-mark.ts";
import { takeStopRequest } from "./stop-request.ts";

export interface RenewingLeaseOptions {
  readonly folder: string;
  /** See `folderIdentity`. */
  readonly identity: string | null;
  /** The file of the mark. */
  readonly path: string;
  readonly mark: RunningMark;
  readonly machine: Machine;
  readonly lost: (error: FolderLost) => void;
  readonly listener: FolderListener;
  /** Called for each request to stop. */
  readonly asked: () => Promise<void>;
}

/** How often we look at our mark, and so how soon we answer another process that asks about it. */
const checkIntervalMillis = responseTimeoutMillis / 3;

/**
 * After we have seen our mark, we do not look again for this time. Other processes wait longer for our response
 * before they take the folder.
 */
const checkValidityMillis = 2 * checkIntervalMillis;

/**
 * While the cluster writes, we renew our mark this often. If a sync client carries the folder to another
 * computer, a ping from there reaches us too late, but a young mark is enough to keep that computer out.
 */
const renewMillis = 10_000;

/** How often we look at a mark that is missing or empty, 10 ms apart. */
const maxAttempts = 100;

/** Our lease on a folder. The folder is ours as long as the mark in it is ours. */
export class RenewingLease implements FolderLease {
  readonly listener: FolderListener;
  readonly #options: RenewingLeaseOptions;
  readonly #timer: NodeJS.Timeout;
  #beats = 0;
  #renewedAt: number;
  /** True if something was written in the folder since we renewed the mark. */
  #isUsed = false;
  /** The time of the last look at our mark. */
  #lastCheckedAt: number;
  #pendingCheck: Promise<void> | undefined;
  #lost: FolderLost | undefined;
  #isOver = false;

  constructor(options: RenewingLeaseOptions) {
    this.listener = options.listener;
    this.#options = options;
    this.#lastCheckedAt = options.machine.now();
    this.#renewedAt = this.#lastCheckedAt;
    // If this look fails, that is no problem: code that writes in the folder looks again before it writes.
    this.#timer = setInterval(
      () => void this.#watch().catch(() => {}),
      checkIntervalMillis,
    ).unref();
  }

  confirm(): Promise<void> | undefined {
    if (this.#lost !== undefined) return Promise.reject(this.#lost);
    this.#isUsed = true;
    const age = this.#options.machine.now() - this.#lastCheckedAt;
    // After a sleep of the computer, the last look is old. A user may also have set the clock back, so
    // `age` may be negative.
    return age >= 0 && age < checkValidityMillis ? undefined : this.#check();
  }

  /** Releases the folder, unless another process has taken it. */
  async end(): Promise<void> {
    clearInterval(this.#timer);
    this.#isOver = true;
    await this.#pendingCheck?.catch(() => {});
    const { path, mark } = this.#options;
    const found = await readMark(path);
    if (this.#lost !== undefined) return;
    if (found !== undefined && found.key !== mark.id) {
      await this.#removeIfRestored(found);
      return;
    }
    await removeWithRetry(path);
  }

  async look(): Promise<void> {
    // The folder may have been renamed since the look that is under way began. So that one is not enough.
    await this.#pendingCheck?.catch(() => {});
    await this.#check();
  }

  async #watch(): Promise<void> {
    const { path, mark, asked } = this.#options;
    await this.#check();
    if (!mark.stopsIfAsked) return;
    if ((await takeStopRequest(path, mark.id)) && !this.#isOver) await asked();
  }

  #check(): Promise<void> {
    this.#pendingCheck ??= this.#checkNow().finally(() => {
      this.#pendingCheck = undefined;
    });
    return this.#pendingCheck;
  }

  async #checkNow(): Promise<void> {
    const { machine, lost } = this.#options;
    if (this.#lost !== undefined) throw this.#lost;
    if (this.#isOver) return;
    const now = machine.now();
    const loss = await this.#checkMark(now);
    if (loss === undefined) {
      this.#lastCheckedAt = now;
      return;
    }
    clearInterval(this.#timer);
    this.#lost = new FolderLost(loss);
    lost(this.#lost);
    throw this.#lost;
  }

  /** Checks that the mark in the folder is ours, and renews it if that is needed. */
  async #checkMark(now: number): Promise<FolderLossReason | undefined> {
    const { folder, identity, path, mark } = this.#options;
    const isDue = this.#isUsed && Math.abs(now - this.#renewedAt) >= renewMillis;
    const next = encodeMark({ ...mark, beats: this.#beats + 1 });
    for (let attempt = 0; attempt <= maxAttempts; attempt++) {
      const found = await renew(path, { id: mark.id, next, isDue });
      if (found === "unchanged") return undefined;
      if (found === "missing") {
        if ((await folderIdentity(folder)) !== identity) return { kind: "moved" };
        // Somebody has deleted the mark. The folder is still ours if we are the first to create a new one.
        if (!(await createExclusively(path, next))) continue;
      } else if (found === "empty" && attempt < maxAttempts - 1) {
        // Another process has created the file, but has not written into it yet.
        await timers.setTimeout(10);
        continue;
      } else if (found !== "renewed") {
        const other = await readMark(path);
        if (other === undefined || (await this.#removeIfRestored(other))) continue;
        return found === "empty" ? { kind: "taken", host: null } : found;
      }
      this.#beats++;
      this.#renewedAt = now;
      this.#isUsed = false;
      return undefined;
    }
    return { kind: "taken", host: null };
  }

  /**
   * Removes a mark that no process has just made: one that is older than ours, as `git checkout` restores it, or a
   * file without a mark. Clocks may differ, so we trust this only if we have been awake. Otherwise another process
   * may have asked us in vain, and taken the folder.
   */
  async #removeIfRestored(found: FoundMark): Promise<boolean> {
    const { path, mark, machine } = this.#options;
    const wasAwake = Math.abs(machine.now() - this.#lastCheckedAt) < responseTimeoutMillis;
    const isOlder = (found.mark?.began ?? Infinity) < (mark.began ?? 0);
    if (!wasAwake || (found.mark !== undefined && !isOlder)) return false;
    await removeStale(path, found, machine);
    return true;
  }
}

/** Tells a folder from another one that has its name now; null if there is none. */
export async function folderIdentity(folder: string): Promise<string | null> {
  try {
    const { ino, birthtimeNs } = await stat(folder, { bigint: true });
    // On Linux, a new folder may get the number of a deleted one, but not its time.
    return process.platform === "linux" ? `${ino} ${birthtimeNs}` : `${ino}`;
  } catch (error) {
    if (isNotFoundError(error)) return null;
    throw error;
  }
}

interface Renewal {
  readonly id: string;
  readonly next: string;
  readonly isDue: boolean;
}

type MarkState = "unchanged" | "renewed" | "missing" | "empty" | FolderLossReason;

/**
 * Writes `next` over our mark if that is due, or if another process has asked whether we are here. Otherwise we
 * only read the mark: a sync client that holds it usually allows that.
 */
async function renew(path: string, renewal: Renewal): Promise<MarkState> {
  const { essential } = heldTimeoutMillis;
  try {
    const found = await withMark(
      await openRegular(path, "read", essential),
      renewal,
      async (file) => (isPingTimestamp((await file.stat()).mtime) ? "asked" : "unchanged"),
    );
    const isAsked = found === "asked";
    if (!isAsked && !(found === "unchanged" && renewal.isDue)) return found;
    try {
      // Without a response, the other process takes the folder. Any other renewal can wait for the next look.
      const opened = await openRegular(path, "write", isAsked ? essential : 0);
      return await withMark(opened, renewal, async (file) => {
        // The new mark is never shorter than the old one, so the file is a mark at any time.
        await writeAt(file, 0, renewal.next);
        return "renewed" as const;
      });
    } catch (error) {
      if (isAsked || !isFileHeldError(error)) throw error;
      return "unchanged";
    }
  } catch (error) {
    if (isNotFoundError(error)) return "missing";
    throw error;
  }
}

/**
 * Calls `use` if the file holds our mark, and closes the file.
 *
 * We read and write without closing the file in between. If another process takes the folder meanwhile, it
 * replaces the file. Then we write only to the old file, and the new mark stays as it is.
 */
async function withMark<T extends string>(
  file: FileHandle,
  { id }: Renewal,
  use: (file: FileHandle) => Promise<T>,
): Promise<T | "empty" | FolderLossReason> {
  try {
    const found = decodeMark(await file.readFile("utf8"));
    if (found === undefined) return "empty";
    return found.id === id ? await use(file) : { kind: "taken", host: found.host };
  } finally {
    await file.close();
  }
}
