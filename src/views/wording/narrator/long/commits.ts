import {
  isQuorum,
  lastIndex,
  newestConfiguration,
  progressOf,
  termAt,
  type Configuration,
  type Input,
  type LogIndex,
  type NodeId,
} from "../../../../raft/index.ts";
import {
  byRule,
  bySection,
  entriesText,
  majorityText,
  shareText,
  tooLate,
  whoLeads,
  type Explanation,
  type MessageOfKind,
} from "./explanation.ts";
import type { NodeStep } from "../../../../trace/index.ts";

// Explains what a leader learns about the other nodes' logs, and what it then commits (§5.3, §5.4.2).

type IndexOf = (node: NodeId) => LogIndex;

/**
 * Explains why the leader committed entries in this step, or why it did not commit an entry that a
 * majority has. This can happen after any kind of input.
 */
export function explainCommit(step: NodeStep): readonly Explanation[] {
  const { before, after } = step;
  const { id, currentTerm, commitIndex, log } = before;
  if (before.role.kind !== "leader" || after.currentTerm !== currentTerm) return [];
  const configuration = newestConfiguration(before);
  const indexOf = knownNow(step);
  const shareOf = (index: LogIndex) => shareText(configuration, (node) => indexOf(node) >= index);
  if (after.commitIndex > commitIndex) {
    const index = after.commitIndex;
    const term = termAt(log, index) ?? 0;
    const which = index === commitIndex + 1 ? "it" : `entry ${index}`;
    const own = term === currentTerm ? `its own term ${term}` : `term ${term}`;
    const text = `${id} commits ${entriesText(commitIndex + 1, index)}: ${which} is from ${own} and is stored on ${shareOf(index)}.`;
    return [byRule("majority-commits", text), ...earlierTerms(step, term)];
  }
  const held = indexOfQuorum(configuration, indexOf);
  const term = termAt(log, held) ?? currentTerm;
  if (held <= commitIndex || term === currentTerm || !hasLearnt(step)) return [];
  const text = `${id} does not commit entry ${held} yet, although it is stored on ${shareOf(held)}: it is from term ${term}, and ${id} is the leader of term ${currentTerm}.`;
  return [byRule("own-term-commits", text)];
}

/**
 * Entries of earlier terms are committed together with the first entry of the leader's own term (Figure
 * 8).
 */
function earlierTerms({ before }: NodeStep, term: number): readonly Explanation[] {
  const first = before.commitIndex + 1;
  const earlier = termAt(before.log, first) ?? term;
  if (term !== before.currentTerm || earlier === term) return [];
  const text = `This also commits the entries from earlier terms, starting at entry ${first}. Counting their copies would not have been enough.`;
  return [byRule("own-term-commits", text)];
}

export function explainAppendReply(
  step: NodeStep,
  reply: MessageOfKind<"AppendEntriesReply">,
): readonly Explanation[] {
  const stray = strayReply(step, reply);
  if (stray !== undefined) return stray;
  return reply.outcome.success
    ? explainAcknowledgement(step, reply.from, reply.outcome.matchIndex)
    : explainRefusal(step, reply, reply.outcome);
}

/** Explains why a reply changes nothing. Undefined if the leader uses the reply. */
export function strayReply(
  step: NodeStep,
  reply: MessageOfKind<"AppendEntriesReply" | "InstallSnapshotReply">,
): readonly Explanation[] | undefined {
  const { id, currentTerm, role } = step.before;
  const { kind, from, term } = reply;
  if (term < currentTerm) return [tooLate(step, reply)];
  if (term > currentTerm) return [];
  const nothing = `${id} ignores the ${kind} from ${from}`;
  if (role.kind !== "leader") {
    return [bySection("§5.3", `${nothing}: ${id} is no longer the leader.`)];
  }
  if (progressOf(role, from) !== undefined) return undefined;
  return [bySection("§6", `${nothing}: ${from} is no longer a member.`)];
}

/** Explains a reply in which a peer confirms that the log up to `index` is on its disk. */
export function explainAcknowledgement(
  step: NodeStep,
  from: NodeId,
  index: LogIndex,
): readonly Explanation[] {
  const { before, after } = step;
  const { id, commitIndex } = before;
  // The reply to a heartbeat tells the leader nothing new. And if entries were committed or held back,
  // `explainCommit` has explained it already.
  if (index <= knownBefore(step)(from)) return [];
  if (after.commitIndex > commitIndex || explainCommit(step).length > 0) return [];
  const holds = `${from}'s log now matches ${id}'s up to entry ${index}`;
  if (index <= commitIndex) return [bySection("§5.3", `${holds}, which is already committed.`)];
  const configuration = newestConfiguration(before);
  const indexOf = knownNow(step);
  const share = shareText(configuration, (node) => indexOf(node) >= index);
  const text = `${holds}. That entry is stored on ${share}; committing it takes ${majorityText(configuration)}.`;
  return [byRule("majority-commits", text)];
}

type Refusal = Extract<MessageOfKind<"AppendEntriesReply">["outcome"], { readonly success: false }>;

/**
 * A follower has refused the leader's entries. The leader goes back to an earlier entry, where the two
 * logs may agree, and sends again from there (§5.3).
 */
function explainRefusal(
  { before, after }: NodeStep,
  { from }: MessageOfKind<"AppendEntriesReply">,
  { prevLogIndex, conflictTerm }: Refusal,
): readonly Explanation[] {
  if (before.role.kind !== "leader" || after.role.kind !== "leader") return [];
  const { id, log } = before;
  const next = progressOf(after.role, from)?.nextIndex ?? 1;
  if (next === progressOf(before.role, from)?.nextIndex) {
    const text = `${id} ignores the rejection from ${from}: it answers an outdated request.`;
    return [bySection("§5.3", text)];
  }
  // If the entry was removed from the log, its term may be unknown, too.
  const term = termAt(log, prevLogIndex);
  const own = term === undefined ? "another term" : `term ${term}`;
  const why =
    conflictTerm === null
      ? `${from} lacks entry ${prevLogIndex}`
      : `Entry ${prevLogIndex} is from term ${conflictTerm} on ${from} but from ${own} on ${id}`;
  const then =
    next > log.start
      ? "retries from there"
      : "sends its snapshot, because that entry is no longer in its log";
  const text = `${why}, so ${id} goes back to entry ${next} and ${then}.`;
  return [byRule("previous-entry-matches", text)];
}

/** Explains what the node does with the commands of clients. */
export function explainProposal({ before, after }: NodeStep): readonly Explanation[] {
  const { id, role, log } = before;
  if (after.log !== log) {
    const entries = entriesText(lastIndex(log) + 1, lastIndex(after.log));
    const text = `${id} appends ${entries} to its log. The client gets its answer only after the commit.`;
    return [bySection("§5.3", text)];
  }
  if (role.kind !== "leader") {
    return [bySection("§8", `${id} accepts no commands: ${whoLeads(before)}.`)];
  }
  if (role.transfer !== null) {
    const text = `${id} accepts no commands while it transfers leadership to ${role.transfer.to}: its log must stop growing.`;
    return [bySection("dissertation §3.10", text)];
  }
  const { uncommittedCharacters } = before.limits;
  const text = `${id} accepts no more commands for now: ${role.uncommitted} characters are waiting to be committed, and more would exceed the limit of ${uncommittedCharacters}.`;
  return [bySection("", text)];
}

/** The last entry that each node had saved, as far as the leader knew before this step. */
function knownBefore({ before }: NodeStep): IndexOf {
  const { id, role, savedIndex } = before;
  return (node) => {
    if (node === id) return savedIndex;
    return role.kind === "leader" ? (progressOf(role, node)?.matchIndex ?? 0) : 0;
  };
}

/**
 * The last entry that each node has saved, as far as the leader knows after the input. We cannot read this
 * from `after`, because the node may have stopped leading.
 */
function knownNow(step: NodeStep): IndexOf {
  const { before, input, after } = step;
  const known = knownBefore(step);
  const told = toldBy(input);
  return (node) => {
    if (node === before.id) return Math.max(known(node), after.savedIndex);
    return node === told?.from ? Math.max(known(node), told.index) : known(node);
  };
}

function hasLearnt(step: NodeStep): boolean {
  const { before, input } = step;
  const node = toldBy(input)?.from ?? before.id;
  return knownNow(step)(node) > knownBefore(step)(node);
}

function toldBy(input: Input): { readonly from: NodeId; readonly index: LogIndex } | undefined {
  if (input.kind !== "receive") return undefined;
  const { message } = input;
  if (message.kind === "AppendEntriesReply" && message.outcome.success) {
    return { from: message.from, index: message.outcome.matchIndex };
  }
  const isInstalled =
    message.kind === "InstallSnapshotReply" && message.outcome.kind === "installed";
  return isInstalled ? { from: message.from, index: message.lastIncludedIndex } : undefined;
}

/** The highest index that a quorum has. It is always the index of one of the nodes, so we try only those. */
function indexOfQuorum(configuration: Configuration, indexOf: IndexOf): LogIndex {
  const { voters, outgoing } = configuration;
  const held = [...voters, ...outgoing]
    .map(indexOf)
    .filter((index) => isQuorum(configuration, (node) => indexOf(node) >= index));
  return Math.max(0, ...held);
}
