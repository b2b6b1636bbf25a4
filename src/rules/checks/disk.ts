import {
  append,
  lastIndex,
  logAfter,
  termAt,
  truncateFrom,
  type Change,
  type Log,
  type LogIndex,
  type Persistent,
  type Term,
} from "../../raft/index.ts";
import type { EventOf } from "../../trace/index.ts";

/**
 * The persistent state of a node. Its log includes the entries that a snapshot has replaced, so it needs no
 * snapshot.
 */
export type DurableState = Omit<Persistent, "snapshot">;

export interface PendingSave {
  readonly changes: readonly Change[];
  /** What the disk will hold when it has written these changes. */
  readonly after: DurableState;
}

/** What a node's disk holds, and the changes that it is still writing. */
interface Disk {
  readonly durable: DurableState;
  readonly unsaved: readonly PendingSave[];
}

/** The log after a snapshot, including the entries that the snapshot replaces, as far as they are known. */
export function withSnapshot(log: Log, index: LogIndex, term: Term, committed: Log): Log {
  if (index < Math.min(log.start, committed.start) || termAt(log, index) === term) return log;
  const isSeen = termAt(committed, index) === term;
  return isSeen ? truncateFrom(committed, index + 1) : logAfter(index, term);
}

/**
 * The log after `entries` were written from index `first` on; undefined if there would be a gap before them.
 */
export function logAfterWrite(
  log: Log,
  first: LogIndex,
  entries: EventOf<"appended">["entries"],
): Log | undefined {
  if (first > lastIndex(log) + 1) return undefined;
  // Entries before the start of the log are forgotten, so they are left out.
  const known = first > log.start ? entries : entries.slice(log.start + 1 - first);
  return append(truncateFrom(log, first), known);
}

export function createPendingSave(
  { durable, unsaved }: Disk,
  changes: readonly Change[],
  committed: Log,
): PendingSave {
  let after = unsaved.at(-1)?.after ?? durable;
  for (const { vote, log, snapshot: change } of changes) {
    if (change !== undefined) {
      const { snapshot } = change;
      const whole = withSnapshot(after.log, snapshot.index, snapshot.term, committed);
      after = { ...after, log: whole };
    }
    after = {
      currentTerm: vote?.currentTerm ?? after.currentTerm,
      votedFor: vote === null ? after.votedFor : vote.votedFor,
      // Entries after a gap do not count, because a node ignores them when it reads its disk.
      log:
        log === null ? after.log : (logAfterWrite(after.log, log.from, log.entries) ?? after.log),
    };
  }
  return { changes, after };
}
