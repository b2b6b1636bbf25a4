import {
  append,
  logWithSnapshot,
  nothingSaved,
  truncateFrom,
  unreachable,
  type Change,
  type Entry,
  type LogIndex,
  type Persistent,
  type SnapshotChange,
} from "../../raft/index.ts";

/**
 * One record of a write to the write-ahead log. The records are written in order, so a crash may keep the
 * first ones and lose the rest.
 */
type DiskRecord =
  | ({ readonly kind: "vote" } & Pick<Persistent, "currentTerm" | "votedFor">)
  | { readonly kind: "entry"; readonly index: LogIndex; readonly entry: Entry }
  | ({ readonly kind: "snapshot" } & SnapshotChange)
  | { readonly kind: "truncation"; readonly from: LogIndex };

/** What a disk has saved, and whether it is writing more. */
export type DiskState = Pick<Disk, "saved" | "isWriting">;

/**
 * The disk of one node. A crash keeps everything that was synced. Of the records that were written after
 * the last sync, it keeps any number.
 */
export class Disk {
  #saved: Persistent;
  #unsynced: DiskRecord[] = [];

  /** `saved` is what the disk has at the start. By default it is empty. */
  constructor(saved: Persistent = nothingSaved) {
    this.#saved = saved;
  }

  get saved(): Persistent {
    return this.#saved;
  }

  /** True if something was written but not synced yet. */
  get isWriting(): boolean {
    return this.#unsynced.length > 0;
  }

  write(changes: readonly Change[]): void {
    for (const change of changes) this.#unsynced.push(...recordsOf(change));
  }

  /** Makes everything durable that was written. */
  sync(): void {
    this.#persistFirst(this.#unsynced.length);
  }

  /**
   * `keeps` decides how many of the unsynced records survive. They were written in order, so the last ones are
   * lost.
   */
  crash(keeps: (records: number) => number): void {
    if (this.#unsynced.length > 0) this.#persistFirst(keeps(this.#unsynced.length));
  }

  #persistFirst(count: number): void {
    for (const record of this.#unsynced.slice(0, count))
      this.#saved = applyRecord(this.#saved, record);
    this.#unsynced = [];
  }
}

function recordsOf({ vote, log, snapshot }: Change): readonly DiskRecord[] {
  const records: DiskRecord[] = [];
  if (vote !== null) records.push({ kind: "vote", ...vote });
  if (snapshot !== undefined) records.push({ kind: "snapshot", ...snapshot });
  if (log === null) return records;
  if (log.entries.length === 0) records.push({ kind: "truncation", from: log.from });
  for (const [offset, entry] of log.entries.entries()) {
    records.push({ kind: "entry", index: log.from + offset, entry });
  }
  return records;
}

/**
 * Applies one record to the saved state. A new entry replaces the old one at its index and all later ones,
 * as in a write-ahead log.
 */
function applyRecord(saved: Persistent, record: DiskRecord): Persistent {
  switch (record.kind) {
    case "vote":
      return { ...saved, currentTerm: record.currentTerm, votedFor: record.votedFor };
    case "entry":
      return { ...saved, log: append(truncateFrom(saved.log, record.index), [record.entry]) };
    case "truncation":
      return { ...saved, log: truncateFrom(saved.log, record.from) };
    case "snapshot":
      return { ...saved, snapshot: record.snapshot, log: logWithSnapshot(saved.log, record) };
    default:
      return unreachable(record);
  }
}
