import { join } from "node:path";
import timers from "node:timers/promises";

import {
  FolderLost,
  hasFolderLease,
  noopFolderListener,
  setFolderLease,
  type FolderListener,
} from "../../../platform/node/index.ts";
import { folderIdentity, RenewingLease } from "./renewing-lease.ts";
import { isSameMachine, thisMachine, type Machine } from "./machine.ts";
import {
  checkHolderStatus,
  createExclusively,
  encodeMark,
  newMark,
  pingHolder,
  readMark,
  removeStale,
  responseTimeoutMillis,
  type FoundMark,
  type RunningMark,
} from "./running-mark.ts";
import { askToStop, stopMillis, type StopRequestOptions } from "./stop-request.ts";

/** Whether the process that holds a folder can be asked to stop its cluster, or was asked in vain. */
type Holder = "canBeAsked" | "cannotBeAsked" | "didNotStop";

/** Thrown when another process runs the cluster of a folder. */
export class FolderInUse extends Error {
  override readonly name = "FolderInUse";
  readonly processId: number;
  /** Identifies the computer on which that process runs; null if it runs beside us on this computer. */
  readonly host: string | null;
  readonly holder: Holder;

  constructor(processId: number, host: string | null, holder: Holder) {
    const where = host === null ? "" : " on another computer";
    super(`process ${processId}${where} runs the cluster of this folder`);
    this.processId = processId;
    this.host = host;
    this.holder = holder;
  }
}

export { FolderLost };

/** Releases the folder, so that another process can take it. */
export type Unlock = () => Promise<void>;

export interface LockOptions {
  readonly machine?: Machine;
  /** Called once, if another process has taken the folder from us. That can happen while a laptop sleeps. */
  readonly lost?: (error: FolderLost) => void;
  readonly listener?: FolderListener;
  /** How long we wait for the response of a process that we cannot look for. */
  readonly responseTimeoutMillis?: number;
  /**
   * Called when another process asks us to stop. It should stop the cluster and unlock. The folder stays ours
   * until it settles, so it can finish other files first. If it does not unlock, it may be called again.
   */
  readonly askedToStop?: (() => Promise<void>) | undefined;
  /** If true, we ask the process that holds the folder to stop, and wait for that. */
  readonly stopsHolder?: boolean | undefined;
  /** How long we wait for the holder to stop. */
  readonly stopMillis?: number;
  /** Ends these waits. */
  readonly signal?: AbortSignal;
}

/**
 * This file describes the process that holds the folder. The process that creates this file gets the folder.
 */
const markFile = ".running.json";

/**
 * Makes sure that no other process appends to the same wal. That may be another window, or another
 * computer, a container or WSL with the same folder. If a killed process has left its mark, we take the
 * folder over: at once if it ran beside us, else when it does not answer.
 *
 * @throws FolderInUse
 */
export async function lockFolder(folder: string, options: LockOptions = {}): Promise<Unlock> {
  const { machine = await thisMachine(), lost = () => {}, listener = noopFolderListener } = options;
  const {
    responseTimeoutMillis: millis = responseTimeoutMillis,
    signal,
    askedToStop,
    stopsHolder = false,
  } = options;
  const path = join(folder, markFile);
  const mark = await newMark(machine, askedToStop !== undefined);
  if (hasFolderLease(folder)) throw new FolderInUse(machine.processId, null, "canBeAsked");
  // No `await` stands between this and the check. Otherwise two callers here could both get the folder.
  setFolderLease(folder, { confirm: () => undefined, look: () => Promise.resolve(), listener });
  ownMarks.add(mark.id);
  const release = (): void => {
    ownMarks.delete(mark.id);
    setFolderLease(folder, undefined);
  };
  try {
    const timeouts = { millis, stopMillis: options.stopMillis ?? stopMillis };
    await acquireMark(path, mark, { machine, signal, stopsHolder, ...timeouts });
    const identity = await folderIdentity(folder);
    const { asked, unlock } = deferUnlockDuringStop(askedToStop, async () => {
      try {
        await lease.end();
      } finally {
        release();
      }
    });
    const lease: RenewingLease = new RenewingLease({
      folder,
      identity,
      path,
      mark,
      machine,
      lost,
      listener,
      asked,
    });
    setFolderLease(folder, lease);
    return unlock;
  } catch (error) {
    release();
    throw error;
  }
}

/**
 * True if another process runs the cluster of this folder, and can be asked to stop. False if the folder
 * cannot be read: `lockFolder` then says why.
 */
export async function hasStoppableHolder(folder: string): Promise<boolean> {
  const path = join(folder, markFile);
  try {
    const [found, machine] = [await readMark(path), await thisMachine()];
    if (found?.mark?.stopsIfAsked !== true || isGivenUp(found, machine)) return false;
    return (await checkHolderStatus(path, found, machine)) === "running";
  } catch {
    return false;
  }
}

/**
 * Puts off an unlock that comes while `stop` runs, until `stop` has settled. Otherwise the next process could
 * start while we still save the run of our cluster.
 */
function deferUnlockDuringStop(
  stop: LockOptions["askedToStop"],
  release: Unlock,
): { readonly asked: () => Promise<void>; readonly unlock: Unlock } {
  let isStopping = false;
  let isUnlocked = false;
  return {
    async asked() {
      if (isStopping) return;
      isStopping = true;
      try {
        await stop?.();
      } finally {
        isStopping = false;
        if (isUnlocked) await release();
      }
    },
    async unlock() {
      isUnlocked = true;
      if (!isStopping) await release();
    },
  };
}

/** The ids of the marks by which this process holds folders. */
const ownMarks = new Set<string>();

/** Who wants a folder, and how long it waits for a response of the process that may have it. */
interface AcquireOptions extends StopRequestOptions {
  readonly millis: number;
  readonly stopsHolder: boolean;
}

async function acquireMark(path: string, mark: RunningMark, taker: AcquireOptions): Promise<void> {
  const { machine } = taker;
  // We ask only the first holder. If two processes ask at once, the slower one must not stop the faster one.
  let mayAsk = taker.stopsHolder;
  while (!(await createExclusively(path, encodeMark(mark)))) {
    const found = await readMark(path);
    if (found !== undefined && (await isInUse(path, found, taker))) {
      if (found.mark !== undefined) {
        if (!found.mark.stopsIfAsked) throw folderInUseError(found.mark, machine, "cannotBeAsked");
        if (!mayAsk) throw folderInUseError(found.mark, machine, "canBeAsked");
        mayAsk = false;
        if (!(await askToStop(path, found, taker)))
          throw folderInUseError(found.mark, machine, "didNotStop");
      }
    } else if (found !== undefined) {
      await removeStale(path, found, machine);
    }
    // Another process may be creating or removing the mark right now.
    await timers.setTimeout(10);
  }
}

/** True for a mark of ours whose folder we have lost, because it was renamed. That folder is free again. */
function isGivenUp({ mark, key }: FoundMark, machine: Machine): boolean {
  const isOwn = mark?.processId === machine.processId && isSameMachine(mark, machine);
  return isOwn && !ownMarks.has(key);
}

async function isInUse(path: string, found: FoundMark, taker: AcquireOptions): Promise<boolean> {
  const { machine } = taker;
  if (isGivenUp(found, machine)) return false;
  const use = await checkHolderStatus(path, found, machine);
  return use === "running" || (use === "silent" && (await pingHolder(path, found, taker)));
}

function folderInUseError(mark: RunningMark, machine: Machine, holder: Holder): FolderInUse {
  const host = isSameMachine(mark, machine) ? null : mark.host;
  return new FolderInUse(mark.processId, host, holder);
}
