import { createHash, randomBytes } from "node:crypto";
import { rm, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import timers from "node:timers/promises";
import * as v from "valibot";
import {
  createRegular,
  heldTimeoutMillis,
  isAlreadyExistsError,
  isNotFoundError,
  openRegular,
  readRegular,
  removeWithRetry,
} from "../../../platform/node/index.ts";
import { isSameMachine, type Machine } from "./machine.ts";

/** Says which process runs the cluster of a folder. */
export interface RunningMark {
  /** A random id. No other mark ever has the same one, not even a later mark of the same process. */
  readonly id: string;
  readonly host: string;
  readonly boot: string;
  /** See `MachineIdentity`. The marks of versions up to 0.5.0 lack it. */
  readonly bootId?: string | undefined;
  readonly processId: number;
  /** When the process started; null if the system does not say. */
  readonly processStart: string | null;
  /** When the process asked for the folder, by its own clock. The marks of versions up to 0.10.0 lack it. */
  readonly began?: number | undefined;
  /**
   * How often the process has renewed the mark. The number changes the text each time; otherwise a sync
   * client would not pass the file on.
   */
  readonly beats: number;
  /** True if the process reads requests to stop. Versions up to 0.3.0 do not, and their marks lack this. */
  readonly stopsIfAsked: boolean;
}

/**
 * A mark that is younger than this keeps every other process out. If it is older, its process may still be
 * there: while nothing happens in the cluster, nothing is written.
 */
export const staleMillis = 60_000;

/** How long a process waits for a response before it takes the folder, see `pingHolder`. */
export const responseTimeoutMillis = 6000;

/** How often it asks in this time. */
const pingAttempts = 6;

/** A mark gets this time when another process asks about it. No real mark is so old. */
const pingTimestamp = new Date("2000-01-01T12:00Z");

/**
 * A mark may be empty for this long, because its process first creates the file and then writes into it.
 * The time is this long because a USB stick stores the time of a file only to two seconds.
 */
const emptyMillis = 3000;

const schema = v.object({
  id: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/)),
  host: v.string(),
  boot: v.string(),
  bootId: v.optional(v.string()),
  processId: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
  processStart: v.nullable(v.string()),
  began: v.optional(v.number()),
  beats: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
  stopsIfAsked: v.optional(v.boolean(), false),
});

export async function newMark(machine: Machine, stopsIfAsked = false): Promise<RunningMark> {
  const { host, boot, bootId, processId } = machine;
  const self = await machine.lookFor(processId);
  const processStart = self.kind === "alive" ? self.start : null;
  const id = randomBytes(8).toString("hex");
  return {
    id,
    host,
    boot,
    bootId,
    processId,
    processStart,
    began: machine.now(),
    beats: 0,
    stopsIfAsked,
  };
}

export function encodeMark(mark: RunningMark): string {
  return `${JSON.stringify(mark)}\n`;
}

export function decodeMark(text: string): RunningMark | undefined {
  try {
    const decoded = v.safeParse(schema, JSON.parse(text));
    return decoded.success ? decoded.output : undefined;
  } catch {
    return undefined;
  }
}

/** What we found in the file of the mark. */
export interface FoundMark {
  /** Undefined if the file holds no mark: it is empty, torn by a power cut, or another file altogether. */
  readonly mark: RunningMark | undefined;
  /** Tells this mark from every other one. */
  readonly key: string;
}

export async function readMark(path: string): Promise<FoundMark | undefined> {
  try {
    const text =
      (await readRegular(path, 64 * 1024, heldTimeoutMillis.essential))?.toString() ?? "";
    const mark = decodeMark(text);
    if (mark !== undefined) return { mark, key: mark.id };
    const { mtimeMs } = await stat(path);
    const hash = createHash("sha256").update(`${mtimeMs} ${text}`).digest("hex");
    return { mark, key: hash.slice(0, 16) };
  } catch (error) {
    if (isNotFoundError(error)) return undefined;
    throw error;
  }
}

/** Creates a file; false if it exists already. */
export async function createExclusively(path: string, text: string): Promise<boolean> {
  try {
    const file = await createRegular(path, "write", "user", heldTimeoutMillis.essential);
    try {
      await file.writeFile(text);
    } catch (error) {
      await rm(path, { force: true });
      throw error;
    } finally {
      await file.close();
    }
    return true;
  } catch (error) {
    if (isAlreadyExistsError(error)) return false;
    throw error;
  }
}

/** What is known of the process that made a mark. */
export type HolderStatus =
  | "running"
  | "ended"
  /** We cannot look for the process, and it has not renewed its mark for a while. */
  | "silent";

/**
 * Finds out whether the process that made this mark is still running.
 *
 * If the process runs on the same machine as we do, we can look for it. If it runs elsewhere, we can only see
 * how old the mark is. We also do that if the system cannot tell the process from a later one with the same
 * id.
 */
export async function checkHolderStatus(
  path: string,
  found: FoundMark,
  machine: Machine,
): Promise<HolderStatus> {
  const { mark } = found;
  if (mark === undefined) return (await isYoungerThan(emptyMillis, path)) ? "running" : "ended";
  if (isSameMachine(mark, machine)) {
    const holder = await machine.lookFor(mark.processId);
    if (holder.kind === "gone") return "ended";
    if (holder.start !== null && mark.processStart !== null) {
      return holder.start === mark.processStart ? "running" : "ended";
    }
  }
  return (await isYoungerThan(staleMillis, path)) ? "running" : "silent";
}

/**
 * Asks the process that made this mark whether it still holds the folder. The ping is that
 * the mark gets a time long ago, and the response is that the process renews the mark.
 *
 * We ask several times, because the process may write over a ping without having read it. The ping is
 * no file of its own, because on a network drive the process could see a new file much later.
 */
export async function pingHolder(
  path: string,
  { mark, key }: FoundMark,
  { millis, signal }: { readonly millis: number; readonly signal: AbortSignal | undefined },
): Promise<boolean> {
  for (let asked = 0; asked < pingAttempts; asked++) {
    await sendPing(path, key);
    await timers.setTimeout(millis / pingAttempts, undefined, { signal });
    const now = await readMark(path);
    // The mark is gone, or another process has the folder now. The caller looks at the folder anew.
    if (now?.key !== key) return false;
    if (now.mark?.beats !== mark?.beats) return true;
  }
  return false;
}

/** Whether another process has asked since a mark was written at this time, see `pingHolder`. */
export function isPingTimestamp(mtime: Date): boolean {
  // Some disks keep times only to two seconds, and in the local time.
  return Math.abs(mtime.getTime() - pingTimestamp.getTime()) < dayMillis;
}

const dayMillis = 24 * 60 * 60 * 1000;

/** Asks about the mark with this id only: another process may have taken the folder since we read it. */
async function sendPing(path: string, id: string): Promise<void> {
  try {
    const file = await openRegular(path, "write", heldTimeoutMillis.essential);
    try {
      const isSame = decodeMark(await file.readFile("utf8"))?.id === id;
      if (isSame) await file.utimes(pingTimestamp, pingTimestamp);
    } finally {
      await file.close();
    }
  } catch (error) {
    if (!isNotFoundError(error)) throw error;
  }
}

/**
 * Whether the file was written less than `millis` ago. We compare its time with that of a new file beside
 * it, because a network drive may have another clock than we have.
 *
 * If the file seems to come from the future, a clock was wrong. Such a file must not count as
 * fresh for ever.
 */
export async function isYoungerThan(millis: number, path: string): Promise<boolean> {
  const probePath = temporaryBeside(path, randomBytes(8).toString("hex"));
  const probe = await createRegular(probePath, "write", "user");
  try {
    // Ask the open file for its time, not the path: if another process has just taken the folder, it has
    // removed our new file.
    const [now, then] = [(await probe.stat()).mtimeMs, (await stat(path)).mtimeMs];
    return Math.abs(now - then) < millis;
  } catch (error) {
    if (isNotFoundError(error)) return false;
    throw error;
  } finally {
    await probe.close();
    await removeWithRetry(probePath);
  }
}

/**
 * Removes a mark whose process is gone. Several processes may try that, but only one may do it. So each
 * must first create a claim: a file that is named after the key of the mark. Only one process can
 * create that file. If this process is killed before it is done, its claim is stale, too, and is
 * removed in the same way.
 */
export async function removeStale(path: string, found: FoundMark, machine: Machine): Promise<void> {
  const claim = temporaryBeside(path, found.key);
  if (!(await createExclusively(claim, encodeMark(await newMark(machine))))) {
    const other = await readMark(claim);
    if (other === undefined || (await checkHolderStatus(claim, other, machine)) === "running")
      return;
    return removeStale(claim, other, machine);
  }
  try {
    // Another process may have had the claim before us. Then the old mark is gone, and there may be
    // a new one.
    if ((await readMark(path))?.key !== found.key) return;
    await removeWithRetry(path);
  } finally {
    await removeWithRetry(claim);
  }
}

/** Gives a temporary file a name by which `removeLeftovers` finds it. */
function temporaryBeside(path: string, unique: string): string {
  return join(dirname(path), `.running.${unique}.raft-lab`);
}
