import { rm } from "node:fs/promises";
import { join } from "node:path";
import timers from "node:timers/promises";

import {
  isHeldHere,
  nobodyListens,
  setHold,
  type FolderListener,
  isHolding,
} from "../../../platform/node/index.ts";
import { FolderLost, identityOf, KeptHold } from "./kept-hold.ts";
import { isSamePlace, thisMachine, type Machine } from "./machine.ts";
import { holderOf } from "./process-file.ts";
import {
  answerMillis,
  answers,
  createExclusively,
  encodeMark,
  newMark,
  readMark,
  removeStale,
  useOf,
  type FoundMark,
  type RunningMark,
} from "./running-mark.ts";

/** Thrown when another process runs the cluster of a folder. */
export class FolderInUse extends Error {
  override readonly name = "FolderInUse";
  readonly processId: number;
  readonly file: string;
  /** The name of the computer on which that process runs; null if it runs beside us on this computer. */
  readonly host: string | null;
  /**
   * True if `file` may be a leftover. It is our only evidence, and the process that now has this id may
   * be another program.
   */
  readonly isUncertain: boolean;

  constructor(
    processId: number,
    file: string,
    { host = null, isUncertain = false }: { host?: string | null; isUncertain?: boolean } = {},
  ) {
    const where = host === null ? "" : ` on ${host}`;
    super(`process ${processId}${where} runs the cluster of this folder (${file} says so)`);
    this.processId = processId;
    this.file = file;
    this.host = host;
    this.isUncertain = isUncertain;
  }
}

export { FolderLost };

/** Releases the folder, so that another process can take it. */
export type Unlock = () => Promise<void>;

export interface LockOptions {
  readonly machine?: Machine;
  /** Called once, if another process has taken the folder from us. That can happen while a laptop sleeps. */
  readonly lost?: (error: FolderLost) => void;
  readonly told?: FolderListener;
  /** How long we wait for the answer of a process that we cannot look for. */
  readonly answerMillis?: number;
  /** Ends this wait. */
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
  const { machine = await thisMachine(), lost = () => {}, told = nobodyListens } = options;
  const { answerMillis: millis = answerMillis, signal } = options;
  const paths = { process: join(folder, processFile), mark: join(folder, markFile) };
  const mark = await newMark(machine);
  if (isHeldHere(folder)) throw new FolderInUse(machine.processId, paths.process);
  // No `await` stands between this and the check. Otherwise two callers here could both get the folder.
  setHold(folder, { confirm: () => undefined, look: () => Promise.resolve(), told });
  ownMarks.add(mark.id);
  const release = (): void => {
    ownMarks.delete(mark.id);
    setHold(folder, undefined);
  };
  try {
    await takeMark(paths, mark, { machine, millis, signal });
    const identity = await identityOf(folder);
    const hold = new KeptHold({ folder, identity, paths, mark, machine, lost, told });
    setHold(folder, hold);
    return async () => {
      try {
        await hold.end();
      } finally {
        release();
      }
    };
  } catch (error) {
    release();
    throw error;
  }
}

/** The ids of the marks by which this process holds folders. */
const ownMarks = new Set<string>();

export interface LockPaths {
  readonly process: string;
  readonly mark: string;
}

/** Who wants a folder, and how long it waits for an answer of the process that may have it. */
interface Taker {
  readonly machine: Machine;
  readonly millis: number;
  readonly signal: AbortSignal | undefined;
}

async function takeMark(paths: LockPaths, mark: RunningMark, taker: Taker): Promise<void> {
  const { machine } = taker;
  for (let attempt = 1; !(await isMade(paths.mark, encodeMark(mark), attempt)); attempt++) {
    const found = await readMark(paths.mark);
    if (found !== undefined && (await isInUse(paths.mark, found, taker))) {
      if (found.mark !== undefined) throw inUse(paths, found.mark, machine);
    } else if (found !== undefined) {
      await removeStale(paths.mark, found, machine, () => removeProcessFile(paths, found));
    }
    // Another process may be creating or removing the mark right now.
    await timers.setTimeout(10);
  }
  try {
    await takeProcessFile(paths, machine);
  } catch (error) {
    await rm(paths.mark, { force: true });
    throw error;
  }
}

async function isInUse(path: string, found: FoundMark, taker: Taker): Promise<boolean> {
  const { mark, key } = found;
  const { machine } = taker;
  const isOwn = mark?.processId === machine.processId && isSamePlace(mark, machine);
  // We have lost the folder of this mark, because it was renamed. It is free again.
  if (isOwn && !ownMarks.has(key)) return false;
  const use = await useOf(path, found, machine);
  return use === "running" || (use === "silent" && (await answers(path, found, taker)));
}

/**
 * Creates the file; false if the name is still taken. On Windows, a deleted file keeps its name for as long
 * as another program reads it.
 */
async function isMade(path: string, text: string, attempt: number): Promise<boolean> {
  try {
    return await createExclusively(path, text);
  } catch (error) {
    if (process.platform !== "win32" || attempt >= 100 || !isHolding(error)) throw error;
    return false;
  }
}

/**
 * Creates our process file. Version 0.1.0 knows only this file and no mark. So if the file holds the id of
 * a running process, we must stay out. Our own file keeps version 0.1.0 out.
 */
async function takeProcessFile({ process: path }: LockPaths, machine: Machine): Promise<void> {
  while (!(await createExclusively(path, `${machine.processId}\n`))) {
    const holder = await holderOf(path);
    if (holder !== undefined && holder !== machine.processId) {
      const found = await machine.lookFor(holder);
      if (found.kind === "alive") throw new FolderInUse(holder, path, { isUncertain: true });
    }
    await rm(path, { force: true });
  }
}

/**
 * Removes the process file of a process that has ended. Otherwise, if another program gets the same process
 * id, nobody could take the folder.
 */
async function removeProcessFile({ process: path }: LockPaths, { mark }: FoundMark): Promise<void> {
  if (mark !== undefined && (await holderOf(path)) === mark.processId) await rm(path);
}

function inUse(paths: LockPaths, mark: RunningMark, machine: Machine): FolderInUse {
  const host = isSamePlace(mark, machine) ? null : mark.host;
  return new FolderInUse(mark.processId, paths.process, { host });
}
