import { readdir, rm, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { toFileResult, writeAtomically } from "../../../platform/node/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import { replaceFileStart } from "./replace-file-start.ts";

/** Five nodes at the default speed need about one copy an hour, so this is enough for a day of work. */
const maxCopies = 8;

/**
 * If a larger part of the events is work, the cluster is under load. It then fills its past within seconds,
 * and copies would keep the disk busy.
 */
const maxWorkShare = 0.25;

/** A copy of the file of a run. */
export interface RunBackup {
  readonly path: string;
  /** When the file was last written before it was copied, in milliseconds since 1970. */
  readonly until: number;
}

/**
 * Copies the file of a live run before heartbeats push the user's work out of it. Otherwise a student who
 * leaves the cluster running over lunch could no longer write a report about the morning.
 */
export class RunBackups {
  readonly #path: string;
  /** The events in the file that are work and are in no copy: the first one, and their number. */
  #uncopied: { readonly first: number; count: number } | undefined;

  constructor(path: string) {
    this.#path = path;
  }

  /** Call this with all new events of the file. */
  follow(events: readonly TraceEvent[]): void {
    for (const event of events) {
      if (isIdleEvent(event)) continue;
      this.#uncopied ??= { first: event.seq, count: 0 };
      this.#uncopied.count++;
    }
  }

  /** Copies the file if work before the moment `seq` is in no copy yet. `now` is the newest moment. */
  async keepBefore(seq: number, now: number): Promise<void> {
    const work = this.#uncopied;
    if (work === undefined || work.first >= seq) return;
    this.#uncopied = undefined;
    if (work.count > maxWorkShare * (now - work.first)) return;
    const written = await writtenAt(this.#path);
    if (written === null) return;
    const folder = dirname(this.#path);
    const older = await listRunBackups(folder);
    // The clock may have been set back. The new copy must still get a new name and count as the newest.
    const until = Math.max(written, (older[0]?.until ?? 0) + 1);
    await writeAtomically(
      join(folder, `until-${until}.rafttrace`),
      replaceFileStart([], this.#path, 0),
      "user",
    );
    await remove(older.slice(maxCopies - 1));
  }

  /** Removes the copies of the run in this file and of older runs. Call this before the file is replaced. */
  async forgetRun(path: string): Promise<void> {
    const end = await writtenAt(path);
    if (end === null) return;
    const copies = await listRunBackups(dirname(this.#path));
    await remove(copies.filter(({ until }) => until <= end));
  }
}

/** The copies in a folder, newest first. */
export async function listRunBackups(folder: string): Promise<readonly RunBackup[]> {
  const names = await toFileResult(readdir(folder));
  if (names.kind !== "found") return [];
  const copies = names.value.flatMap((name) => {
    const until = /^until-(\d{1,15})\.rafttrace$/.exec(name)?.[1];
    return until === undefined ? [] : [{ path: join(folder, name), until: Number(until) }];
  });
  return copies.toSorted((one, other) => other.until - one.until);
}

/** True for the events that also happen in a cluster without work. */
export function isIdleEvent({ kind }: TraceEvent): boolean {
  return kind === "woke" || kind === "sent" || kind === "received" || kind === "printed";
}

async function remove(copies: readonly RunBackup[]): Promise<void> {
  // Windows cannot remove a file that is open. The run must still be saved, and we try again next time.
  await Promise.allSettled(copies.map(({ path }) => rm(path)));
}

async function writtenAt(path: string): Promise<number | null> {
  const found = await toFileResult(stat(path));
  return found.kind === "found" ? Math.floor(found.value.mtimeMs) : null;
}
