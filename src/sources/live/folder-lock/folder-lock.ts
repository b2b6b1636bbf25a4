import { join } from "node:path";
import timers from "node:timers/promises";

import {
  FolderLost,
  hasFolderLease,
  noopFolderListener,
  removeWithRetry,
  setFolderLease,
  type FolderListener,
} from "../../../platform/node/index.ts";
import { folderIdentity, RenewingLease } from "./renewing-lease.ts";
import { isSameMachine, thisMachine, type Machine } from "./machine.ts";
import { readHolderProcessId } from "./process-file.ts";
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
  readonly file: string;
  /** Identifies the computer on which that process runs; null if it runs beside us on this computer. */
  readonly host: string | null;
  /**
   * True if `file` may be a leftover. It is our only evidence, and the process that now has this id may
   * be another program.
   */
  readonly isUncertain: boolean;
  readonly holder: Holder;

  constructor(
    processId: number,
    file: string,
    {
      host = null,
      isUncertain = false,
      holder = "cannotBeAsked",
    }: Partial<Pick<FolderInUse, "host" | "isUncertain" | "holder">> = {},
  ) {
    const where = host === null ? "" : " on another computer";
    super(`process ${processId}${where} runs the cluster of this folder (${file} says so)`);
    this.processId = processId;
    this.file = file;
    this.host = host;
    this.isUncertain = isUncertain;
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

/** This file holds only our process id. Version 0.1.0 takes a file with any other text for a leftover. */
const processFile = ".running";
/**
 * This file describes the process that holds the folder. The process that creates this file gets the folder.
 */
const markFile = ".running.json";

/**
 * Makes sure that no other process appends to the same wal. That may be another window, or another
 * computer, a container or WSL with the same folder. If a killed process has left its files, we take the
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
  const paths = { process: join(folder, processFile), mark: join(folder, markFile) };
  const mark = await newMark(machine, askedToStop !== undefined);
  if (hasFolderLease(folder))
    throw new FolderInUse(machine.processId, paths.process, { holder: "canBeAsked" });
  // No `await` stands between this and the check. Otherwise two callers here could both get the folder.
  setFolderLease(folder, { confirm: () => undefined, look: () => Promise.resolve(), listener });
  ownMarks.add(mark.id);
  const release = (): void => {
    ownMarks.delete(mark.id);
    setFolderLease(folder, undefined);
  };
  try {
    const timeouts = { millis, stopMillis: options.stopMillis ?? stopMillis };
    await acquireMark(paths, mark, { machine, signal, stopsHolder, ...timeouts });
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
      paths,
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

export interface LockPaths {
  readonly process: string;
  readonly mark: string;
}

/** Who wants a folder, and how long it waits for a response of the process that may have it. */
interface AcquireOptions extends StopRequestOptions {
  readonly millis: number;
  readonly stopsHolder: boolean;
}

async function acquireMark(
  paths: LockPaths,
  mark: RunningMark,
  taker: AcquireOptions,
): Promise<void> {
  const { machine } = taker;
  // We ask only the first holder. If two processes ask at once, the slower one must not stop the faster one.
  let mayAsk = taker.stopsHolder;
  while (!(await createExclusively(paths.mark, encodeMark(mark)))) {
    const found = await readMark(paths.mark);
    if (found !== undefined && (await isInUse(paths.mark, found, taker))) {
      if (found.mark !== undefined) {
        if (!found.mark.stopsIfAsked)
          throw folderInUseError(paths, found.mark, machine, "cannotBeAsked");
        if (!mayAsk) throw folderInUseError(paths, found.mark, machine, "canBeAsked");
        mayAsk = false;
        if (!(await askToStop(paths.mark, found, taker)))
          throw folderInUseError(paths, found.mark, machine, "didNotStop");
      }
    } else if (found !== undefined) {
      await removeStale(paths.mark, found, machine, () => removeProcessFile(paths, found));
    }
    // Another process may be creating or removing the mark right now.
    await timers.setTimeout(10);
  }
  try {
    await acquireProcessFile(paths, machine);
  } catch (error) {
    await removeWithRetry(paths.mark);
    throw error;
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

/**
 * Creates our process file. Version 0.1.0 knows only this file and no mark. So if the file holds the id of
 * a running process, we must stay out. Our own file keeps version 0.1.0 out.
 */
async function acquireProcessFile({ process: path }: LockPaths, machine: Machine): Promise<void> {
  while (!(await createExclusively(path, `${machine.processId}\n`))) {
    const holder = await readHolderProcessId(path);
    if (holder !== undefined && holder !== machine.processId) {
      const found = await machine.lookFor(holder);
      if (found.kind === "alive") throw new FolderInUse(holder, path, { isUncertain: true });
    }
    await removeWithRetry(path);
  }
}

/**
 * Removes the process file of a process that has ended. Otherwise, if another program gets the same process
 * id, nobody could take the folder.
 */
async function removeProcessFile({ process: path }: LockPaths, { mark }: FoundMark): Promise<void> {
  if (mark !== undefined && (await readHolderProcessId(path)) === mark.processId)
    await removeWithRetry(path);
}

function folderInUseError(
  paths: LockPaths,
  mark: RunningMark,
  machine: Machine,
  holder: Holder,
): FolderInUse {
  const host = isSameMachine(mark, machine) ? null : mark.host;
  return new FolderInUse(mark.processId, paths.process, { host, holder });
}
