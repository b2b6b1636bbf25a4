import { lastIndex, progressOf, termAt } from "../../../../raft/index.ts";
import {
  explainStaleMessage,
  indexesText,
  knownLeaderText,
  majorityText,
  ruleExplanation,
  sectionExplanation,
  voterCountText,
  type Explanation,
} from "./explanation.ts";
import {
  commitReasonOf,
  findNewAcknowledgement,
  knownReplicas,
  loweredNextIndex,
  type KnownReplicas,
  type MessageOfKind,
  type NodeStep,
} from "../../../../trace/index.ts";

// Explains what a leader learns about the other nodes' logs, and what it then commits (§5.3, §5.4.2).

/**
 * Explains why the leader committed entries in this step, or why it did not commit an entry that a
 * majority has. This can happen after any kind of input.
 */
export function explainCommit(step: NodeStep): readonly Explanation[] {
  const reason = commitReasonOf(step);
  if (reason === undefined) return [];
  const { id, currentTerm } = step.before;
  const { index, term } = reason.copies;
  const share = holdersText(reason.copies);
  if (reason.kind === "heldBack") {
    const text = `${id} does not commit entry ${index} yet, although it is stored on ${share}: it is from term ${term}, and ${id} is the leader of term ${currentTerm}.`;
    return [ruleExplanation("own-term-commits", text)];
  }
  const { first, hasEarlierTerms } = reason;
  const which = index === first ? "it" : `entry ${index}`;
  const own = term === currentTerm ? `its own term ${term}` : `term ${term}`;
  const text = `${id} commits ${indexesText(first, index)}: ${which} is from ${own} and is stored on ${share}.`;
  if (!hasEarlierTerms) return [ruleExplanation("majority-commits", text)];
  const earlier = `This also commits the entries from earlier terms, starting at entry ${first}. Counting their copies would not have been enough.`;
  return [ruleExplanation("majority-commits", text), ruleExplanation("own-term-commits", earlier)];
}

function holdersText({ configuration, holders }: KnownReplicas): string {
  return voterCountText(configuration, (node) => holders.has(node));
}

export function explainAppendReply(
  step: NodeStep,
  reply: MessageOfKind<"AppendEntriesReply">,
): readonly Explanation[] {
  const stray = explainIgnoredReply(step, reply);
  if (stray !== undefined) return stray;
  return reply.outcome.success
    ? explainConfirmation(step)
    : explainRefusal(step, reply, reply.outcome);
}

/** Explains why a reply changes nothing. Undefined if the leader uses the reply. */
export function explainIgnoredReply(
  step: NodeStep,
  reply: MessageOfKind<"AppendEntriesReply" | "InstallSnapshotReply">,
): readonly Explanation[] | undefined {
  const { id, currentTerm, role } = step.before;
  const { kind, from, term } = reply;
  if (term < currentTerm) return [explainStaleMessage(step, reply)];
  if (term > currentTerm) return [];
  const nothing = `${id} ignores the ${kind} from ${from}`;
  if (role.kind !== "leader") {
    return [sectionExplanation("§5.3", `${nothing}: ${id} is no longer the leader.`)];
  }
  if (progressOf(role, from) !== undefined) return undefined;
  return [sectionExplanation("§6", `${nothing}: ${from} is no longer a member.`)];
}

/** Explains a reply in which a peer confirms that a part of the log is on its disk. */
export function explainConfirmation(step: NodeStep): readonly Explanation[] {
  // The reply to a heartbeat tells the leader nothing new. And if entries were committed or held back,
  // `explainCommit` explains that.
  const confirmation = findNewAcknowledgement(step);
  if (confirmation === undefined || commitReasonOf(step) !== undefined) return [];
  const { id, commitIndex } = step.before;
  const { from, index } = confirmation;
  const holds = `${from}'s log now matches ${id}'s up to entry ${index}`;
  if (index <= commitIndex)
    return [sectionExplanation("§5.3", `${holds}, which is already committed.`)];
  const copies = knownReplicas(step, index);
  const text = `${holds}. That entry is stored on ${holdersText(copies)}; committing it takes ${majorityText(copies.configuration)}.`;
  return [ruleExplanation("majority-commits", text)];
}

type Refusal = Extract<MessageOfKind<"AppendEntriesReply">["outcome"], { readonly success: false }>;

/**
 * A follower has refused the leader's entries. The leader goes back to an earlier entry, where the two
 * logs may agree, and sends again from there (§5.3).
 */
function explainRefusal(
  step: NodeStep,
  { from }: MessageOfKind<"AppendEntriesReply">,
  { prevLogIndex, conflictTerm }: Refusal,
): readonly Explanation[] {
  const { id, log } = step.before;
  const next = loweredNextIndex(step, from);
  if (next === undefined) {
    const text = `${id} ignores the rejection from ${from}: it answers an outdated request.`;
    return [sectionExplanation("§5.3", text)];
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
  return [ruleExplanation("previous-entry-matches", text)];
}

/** Explains what the node does with the commands of clients. */
export function explainProposal({ before, after }: NodeStep): readonly Explanation[] {
  const { id, role, log } = before;
  if (after.log !== log) {
    const entries = indexesText(lastIndex(log) + 1, lastIndex(after.log));
    const text = `${id} appends ${entries} to its log. The client gets its reply only after the commit.`;
    return [sectionExplanation("§5.3", text)];
  }
  if (role.kind !== "leader") {
    return [sectionExplanation("§8", `${id} accepts no commands: ${knownLeaderText(before)}.`)];
  }
  if (role.transfer !== null) {
    const text = `${id} accepts no commands while it transfers leadership to ${role.transfer.to}: its log must stop growing.`;
    return [sectionExplanation("dissertation §3.10", text)];
  }
  const { uncommittedCharacters } = before.limits;
  const text = `${id} accepts no more commands for now: ${role.uncommitted} characters are waiting to be committed, and more would exceed the limit of ${uncommittedCharacters}.`;
  return [sectionExplanation("", text)];
}
