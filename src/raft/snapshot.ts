import { configurationAt } from "./configuration.ts";
import { invariant } from "./assert.ts";
import { sendSnapshot } from "./chunks.ts";
import { compacted, entryAt, logAfter, termAt, type Log } from "./log.ts";
import type { InstallSnapshotReply, InstallSnapshotRequest } from "./messages.ts";
import { progressOf } from "./progress.ts";
import {
  handleAcknowledgement,
  handleRivalLeader,
  lastContactTime,
  recordPeerContact,
  setPeerProgress,
} from "./replication.ts";
import { followsAllRules, ignores } from "./rules.ts";
import { followLeader } from "./roles.ts";
import { recordRoundReply, roundForReply, sendInRound } from "./read-rounds.ts";
import type { IncomingSnapshot, Snapshot } from "./state.ts";
import { setRole, updateState, type Compaction, type SnapshotChange, type Step } from "./step.ts";

// Snapshots (§7). A snapshot replaces all entries up to its index, so that they can be dropped from the log.
// A follower that needs one of these entries gets the snapshot instead, one chunk at a time (Figure 13).

/**
 * Keeps a snapshot of the state machine, taken at `index`, and shortens the log. The last `keep` entries
 * before `index` stay in the log, for followers that are only a little behind. A snapshot that is not newer
 * than the known one is ignored.
 */
export function compact(step: Step, { index, data, keep }: Compaction): void {
  const { log, commitIndex, snapshot: known } = step.state;
  if (index <= (known?.index ?? 0)) return;
  const term = termAt(log, index);
  // A node that ignores a rule may have lost entries that it has applied.
  if ((index > commitIndex || term === undefined) && !followsAllRules(step.state)) return;
  invariant(index <= commitIndex, "only what is committed is compacted");
  invariant(term !== undefined, "a snapshot is taken of what the log holds");
  const snapshot = { index, term, configuration: configurationAt(step.state, index), data };
  storeSnapshot(step, { snapshot, logStart: Math.max(log.start, index - keep) });
}

/**
 * InstallSnapshot at the receiver (Figure 13). If the request has a newer term, the caller has adopted it
 * already.
 */
export function handleInstallSnapshot(step: Step, request: InstallSnapshotRequest): void {
  const { currentTerm, role } = step.state;
  if (request.term < currentTerm) return reply(step, request, { kind: "wanted", offset: 0 });
  if (role.kind === "leader") return handleRivalLeader(step);
  followLeader(step, request.from);

  // This node has already committed everything that is in the snapshot, and perhaps more. Installing the
  // snapshot would undo the later entries.
  const { lastIncludedIndex: index } = request;
  const isOld = index <= step.state.commitIndex;
  if (isOld && !ignores(step.state, "old-snapshots-are-ignored")) {
    return reply(step, request, { kind: "installed" });
  }

  const received = receivedSoFar(step, request);
  const { length } = received;
  // This chunk came twice, or an earlier one was lost. We ask for the chunk that we need next.
  if (request.offset !== length) return reply(step, request, { kind: "wanted", offset: length });
  const data = received + request.data;
  if (request.done) {
    install(step, request, data);
    return reply(step, request, { kind: "installed" });
  }
  setIncomingSnapshot(step, { index, term: request.lastIncludedTerm, data });
  reply(step, request, { kind: "wanted", offset: data.length });
}

/** The leader sends the next chunk, or continues with the entries after the snapshot. */
export function handleInstallSnapshotReply(step: Step, response: InstallSnapshotReply): void {
  const { role, currentTerm } = step.state;
  const { from, outcome, lastIncludedIndex } = response;
  if (role.kind !== "leader" || response.term !== currentTerm) return;
  const peer = progressOf(role, from);
  if (peer === undefined) return;
  if (response.round !== undefined) recordRoundReply(step, from, response.round);
  if (outcome.kind === "installed") return handleAcknowledgement(step, from, lastIncludedIndex);
  const { installing } = peer;
  // A reply tells nothing new if it is about another snapshot, or asks for the chunk that we have already
  // sent.
  const isNew =
    installing?.snapshot.index === lastIncludedIndex && outcome.offset !== installing.offset;
  if (!isNew) return recordPeerContact(step, peer);
  const heard = lastContactTime(step, peer);
  const wanted = { ...peer, heard, installing: { ...installing, offset: outcome.offset } };
  // If the peer needs an earlier chunk, we send it with the next heartbeat. So a late reply does not cause
  // more messages.
  setPeerProgress(step, outcome.offset > installing.offset ? sendSnapshot(step, wanted) : wanted);
}

/**
 * The log after a snapshot (§7). If the log holds the snapshot's last entry with the same term, the entries
 * after it stay. Otherwise the whole log is dropped.
 */
export function logWithSnapshot(log: Log, { snapshot, logStart }: SnapshotChange): Log {
  const isKept = termAt(log, snapshot.index) === snapshot.term;
  return isKept ? compacted(log, logStart) : logAfter(snapshot.index, snapshot.term);
}

function receivedSoFar(step: Step, request: InstallSnapshotRequest): string {
  const { role } = step.state;
  const receiving = role.kind === "follower" ? role.receiving : undefined;
  const isSame =
    receiving?.index === request.lastIncludedIndex && receiving.term === request.lastIncludedTerm;
  return isSame ? receiving.data : "";
}

function setIncomingSnapshot(step: Step, receiving: IncomingSnapshot | undefined): void {
  const { role } = step.state;
  if (role.kind !== "follower") return;
  const { receiving: _, ...others } = role;
  setRole(step, receiving === undefined ? others : { ...others, receiving });
}

function install(step: Step, request: InstallSnapshotRequest, data: string): void {
  const { lastIncludedIndex: index, lastIncludedTerm: term, configuration } = request;
  const snapshot: Snapshot = { index, term, configuration, data };
  setIncomingSnapshot(step, undefined);
  const isKept = entryAt(step.state.log, index)?.term === term;
  storeSnapshot(step, { snapshot, logStart: index });
  // The old log was dropped. So nothing is durable until the snapshot is on disk.
  if (!isKept) updateState(step, { savedIndex: 0 });
  updateState(step, { commitIndex: index });
  step.effects.push({ kind: "restore", snapshot });
}

/** Stores a snapshot in the state, and drops the entries that it replaces from the log. */
function storeSnapshot(step: Step, change: SnapshotChange): void {
  const { log, configurations } = step.state;
  const { snapshot } = change;
  const after = logWithSnapshot(log, change);
  const isKept = termAt(log, snapshot.index) === snapshot.term;
  const { index, configuration } = snapshot;
  const known = configurations.findLastIndex((each) => each.index <= index);
  const from = isKept && known >= 0 ? configurations.slice(known) : [{ index, configuration }];
  updateState(step, { log: after, snapshot, configurations: from });
  step.snapshotChange = change;
}

type Outcome = InstallSnapshotReply["outcome"];

function reply(step: Step, request: InstallSnapshotRequest, outcome: Outcome): void {
  const { id, currentTerm } = step.state;
  const { lastIncludedIndex } = request;
  sendInRound(step, roundForReply(step, request), {
    kind: "InstallSnapshotReply",
    from: id,
    to: request.from,
    term: currentTerm,
    lastIncludedIndex,
    outcome,
  });
}
