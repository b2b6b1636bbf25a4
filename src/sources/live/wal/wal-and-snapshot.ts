import {
  logWithSnapshot,
  termAt,
  type LogIndex,
  type Persistent,
  type Snapshot,
} from "../../../raft/index.ts";
import { snapshotIdOf, type BadSnapshot, type SnapshotReadResult } from "./snapshot-file.ts";
import type { SnapshotId } from "./wal-record.ts";
import type { RecoveredWal } from "./wal.ts";

/** The result of combining a wal with the snapshot beside it. */
export interface MergedWalAndSnapshot {
  readonly kind: "joined";
  readonly saved: Persistent;
  /** True if the snapshot replaces the whole log, but the wal does not say so yet. */
  readonly isRestarted: boolean;
}

/**
 * The wal begins after the entry `index`, and we have no usable snapshot that replaces the entries before.
 */
export type UnusableSnapshot =
  | { readonly kind: "missingSnapshot"; readonly index: LogIndex }
  | { readonly kind: "badSnapshot"; readonly index: LogIndex; readonly found: BadSnapshot };

/**
 * Combines the wal and the snapshot of a node.
 *
 * The node records a snapshot in the wal, then saves it, and then cuts the wal. Any other snapshot may be left from
 * another past, as after `git checkout`, so the node does not believe it. If entries are gone from the wal, only the
 * snapshot still has their effect. If no entries are gone, the wal is enough, and a bad snapshot does no harm.
 */
export async function walWithSnapshot(
  { saved, snapshots }: Pick<RecoveredWal, "saved" | "snapshots">,
  found: SnapshotReadResult,
): Promise<MergedWalAndSnapshot | UnusableSnapshot> {
  const { log } = saved;
  if (found.kind === "snapshot" && found.snapshot.index >= log.start) {
    const { snapshot } = found;
    const isBelieved =
      snapshots === null ? mayBelongTo(saved, snapshot) : await isRecorded(snapshot, snapshots);
    if (isBelieved) {
      const whole = logWithSnapshot(log, { snapshot, logStart: log.start });
      const isRestarted = termAt(log, snapshot.index) !== snapshot.term;
      return { kind: "joined", saved: { ...saved, snapshot, log: whole }, isRestarted };
    }
  }
  if (log.start === 0) return { kind: "joined", saved, isRestarted: false };
  return found.kind === "snapshot" || found.kind === "missing"
    ? { kind: "missingSnapshot", index: log.start }
    : { kind: "badSnapshot", index: log.start, found };
}

async function isRecorded(snapshot: Snapshot, recorded: readonly SnapshotId[]): Promise<boolean> {
  const { index, term, crc } = await snapshotIdOf(snapshot);
  return recorded.some((each) => each.index === index && each.term === term && each.crc === crc);
}

/**
 * The rule for a wal that records no snapshots. It believes a snapshot of its own entries. If it has lost entries, it
 * also takes a later snapshot for an installation that a crash has interrupted.
 */
function mayBelongTo({ log, currentTerm }: Persistent, { index, term }: Snapshot): boolean {
  const isOfOwnEntries = termAt(log, index) === term;
  const mayBeInstalled = log.start > 0 && index > log.start;
  return term <= currentTerm && (isOfOwnEntries || mayBeInstalled);
}
