import {
  isQuorum,
  membersIn,
  newestConfiguration,
  progressOf,
  termAt,
  type Configuration,
  type LogIndex,
  type Message,
  type NodeId,
  type Term,
} from "../../raft/index.ts";
import type { NodeStep } from "./node-step.ts";

/** The copies of an entry that a leader knows of. Its own counts when it is on disk. */
export interface KnownReplicas {
  readonly index: LogIndex;
  readonly term: Term;
  readonly configuration: Configuration;
  readonly holders: ReadonlySet<NodeId>;
  readonly isMajority: boolean;
}

export type CommitReason =
  | {
      readonly kind: "committed";
      readonly first: LogIndex;
      /** The last entry that is committed now. */
      readonly copies: KnownReplicas;
      /** That entry is from the leader's own term, and commits entries of earlier terms with it (Figure 8). */
      readonly hasEarlierTerms: boolean;
    }
  /** The leader has learnt of another copy. A majority has this entry, but it is from an earlier term. */
  | { readonly kind: "heldBack"; readonly copies: KnownReplicas };

/** Why a leader commits entries in this step, or holds one back (§5.3, §5.4.2). Any input can cause that. */
export function commitReasonOf(step: NodeStep): CommitReason | undefined {
  const { before, after } = step;
  const { currentTerm, commitIndex, log } = before;
  if (before.role.kind !== "leader" || after.currentTerm !== currentTerm) return undefined;
  if (after.commitIndex > commitIndex) {
    const [first, copies] = [commitIndex + 1, knownReplicas(step, after.commitIndex)];
    const hasEarlierTerms = copies.term === currentTerm && termAt(log, first) !== currentTerm;
    return { kind: "committed", first, copies, hasEarlierTerms };
  }
  const hasLearnt =
    findNewAcknowledgement(step) !== undefined || after.savedIndex > before.savedIndex;
  if (!hasLearnt) return undefined;
  const copies = knownReplicas(step, indexOfMajority(step));
  const isHeldBack = copies.index > commitIndex && copies.term !== currentTerm;
  return isHeldBack ? { kind: "heldBack", copies } : undefined;
}

/** The copies that the leader knows of after the step. */
export function knownReplicas(step: NodeStep, index: LogIndex): KnownReplicas {
  const configuration = newestConfiguration(step.before);
  const holders = new Set(
    membersIn(configuration).filter((node) => knownSavedIndex(node, step) >= index),
  );
  const isMajority = isQuorum(configuration, (node) => holders.has(node));
  return { index, term: termAt(step.before.log, index) ?? 0, configuration, holders, isMajority };
}

/** The highest index that a majority has. It is the last index of one of the nodes, so we try only those. */
function indexOfMajority(step: NodeStep): LogIndex {
  const indexes = membersIn(newestConfiguration(step.before)).map((node) =>
    knownSavedIndex(node, step),
  );
  return Math.max(0, ...indexes.filter((index) => knownReplicas(step, index).isMajority));
}

/**
 * The last entry that a node has saved, as far as the leader knows after the step. We cannot read that from
 * `after`, because the leader may have stepped down.
 */
function knownSavedIndex(node: NodeId, step: NodeStep): LogIndex {
  const { id, role } = step.before;
  if (node === id) return step.after.savedIndex;
  const confirmation = findNewAcknowledgement(step);
  if (confirmation?.from === node) return confirmation.index;
  return role.kind === "leader" ? (progressOf(role, node)?.matchIndex ?? 0) : 0;
}

/** A peer confirms more of the log than its leader knew. Undefined for any other step. */
export function findNewAcknowledgement({
  before: { role, currentTerm },
  input,
}: NodeStep): { readonly from: NodeId; readonly index: LogIndex } | undefined {
  if (role.kind !== "leader" || input.kind !== "receive") return undefined;
  const { from, term } = input.message;
  const [index, known] = [indexConfirmedBy(input.message), progressOf(role, from)?.matchIndex];
  return term === currentTerm && known !== undefined && index > known ? { from, index } : undefined;
}

/** 0 if the message confirms nothing. */
function indexConfirmedBy(message: Message): LogIndex {
  if (message.kind === "AppendEntriesReply")
    return message.outcome.success ? message.outcome.matchIndex : 0;
  const isInstalled =
    message.kind === "InstallSnapshotReply" && message.outcome.kind === "installed";
  return isInstalled ? message.lastIncludedIndex : 0;
}

/** The lower nextIndex to which a leader has gone back for this peer (§5.3). Undefined if it has not. */
export function loweredNextIndex({ before, after }: NodeStep, peer: NodeId): LogIndex | undefined {
  if (before.role.kind !== "leader" || after.role.kind !== "leader") return undefined;
  const [was, is] = [progressOf(before.role, peer), progressOf(after.role, peer)];
  return was && is && is.nextIndex < was.nextIndex ? is.nextIndex : undefined;
}
