import {
  lastIndex,
  logWithSnapshot,
  slice,
  termAt,
  type Change,
  type Effect,
  type LogIndex,
  type Persistent,
  type RaftState,
} from "../raft/index.ts";

/** A node that was running already. A new driver continues with it. */
export interface TakenOver {
  readonly state: RaftState;
  /** The last entry that its state machine has applied. */
  readonly lastApplied: LogIndex;
  /** True if the disk has just completed a write of this node. */
  readonly hasSaved: boolean;
}

/** The effects that the node had asked for and that were not carried out, as far as its state shows them. */
export function pendingEffectsAtTakeover(
  { state, lastApplied }: TakenOver,
  disk: Persistent,
): readonly Effect[] {
  const { snapshot, commitIndex, log } = state;
  const effects: Effect[] = [];
  const change = unsavedChange(state, disk);
  if (change !== null) effects.push({ kind: "save", change });
  const isRestoring = snapshot !== null && snapshot.index > lastApplied;
  if (isRestoring) effects.push({ kind: "restore", snapshot });
  const first = (isRestoring ? snapshot.index : lastApplied) + 1;
  const entries = slice(log, first, commitIndex);
  if (entries.length > 0) effects.push({ kind: "apply", first, entries });
  return effects;
}

/** The part of the state that is not on disk; null if all of it is. */
function unsavedChange(
  { currentTerm, votedFor, log, snapshot }: RaftState,
  disk: Persistent,
): Change | null {
  const isVoteSaved = disk.currentTerm === currentTerm && disk.votedFor === votedFor;
  const vote = isVoteSaved ? null : { currentTerm, votedFor };
  const isSnapshotSaved = snapshot === null || disk.snapshot?.index === snapshot.index;
  const change = isSnapshotSaved ? undefined : { snapshot, logStart: log.start };
  const diskLog = change === undefined ? disk.log : logWithSnapshot(disk.log, change);
  // Where two logs have the same term at an index, they have the same entries up to there (§5.3).
  let from = Math.max(log.start, diskLog.start) + 1;
  const end = Math.min(lastIndex(log), lastIndex(diskLog));
  while (from <= end && termAt(log, from) === termAt(diskLog, from)) from++;
  const isLogSaved = from > lastIndex(log) && from > lastIndex(diskLog);
  if (isVoteSaved && isSnapshotSaved && isLogSaved) return null;
  return {
    ...(change === undefined ? {} : { snapshot: change }),
    vote,
    log: isLogSaved ? null : { from, entries: slice(log, from) },
  };
}
