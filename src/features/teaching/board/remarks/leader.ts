import {
  entryAt,
  ignores,
  lastIndex,
  majorityOf,
  slice,
  termAt,
  sameEntry,
  type Command,
  type LogIndex,
  type RaftState,
} from "../../../../raft/index.ts";
import { joinWithAnd } from "../../../../views/wording/index.ts";
import {
  commitReasonOf,
  findNewAcknowledgement,
  knownReplicas,
  type KnownReplicas,
  type MessageOfKind,
} from "../../../../trace/index.ts";
import {
  formatEntryIndexRange,
  formatEntryWithIndex,
  formatUnambiguousRange,
  nodeName,
} from "../../../../views/wording/narrator/index.ts";
import {
  ignoredRuleRemark,
  keyRemark,
  minorRemark,
  remark,
  type BoardStep,
  type Remark,
} from "./remark.ts";

// Says how a leader spreads its entries and commits them (§5.3, §5.4.2), and how it treats reads (§8).

/** The reply is from the node's own term. */
export function appendReplyRemarks(
  step: BoardStep,
  { from, outcome }: MessageOfKind<"AppendEntriesReply">,
): readonly Remark[] {
  const { before, after } = step;
  const [node, peer] = [nodeName(before.id), nodeName(from)];
  if (before.role.kind !== "leader") {
    return [minorRemark(`Nothing changes: ${node} is not the leader.`, "§5.3")];
  }
  const [sent] = entriesSent(step);
  const range = sent && formatOwnRange(step, sent.first, sent.last);
  if (!outcome.success) {
    return range === undefined
      ? [minorRemark(`${node} treats the rejection as outdated, and sends nothing new.`, "§5.3")]
      : [remark(`${node} goes back in its log, and sends ${range} to ${peer}.`, "§5.3")];
  }
  const more =
    range === undefined ? [] : [minorRemark(`${node} sends ${range} to ${peer}.`, "§5.3")];
  if (after.commitIndex > before.commitIndex) return [...leaderCommitRemarks(step), ...more];
  if (findNewAcknowledgement(step)) return [countRemark(step, outcome.matchIndex), ...more];
  return more.length > 0 ? more : [minorRemark(`${node} hears that ${peer} follows it.`, "§5.2")];
}

/** Why the leader commits nothing, although it has learnt of another copy of this entry. */
function countRemark(step: BoardStep, index: LogIndex): Remark {
  const { after: leader } = step;
  const [node, entry] = [nodeName(leader.id), formatOwnRange(step, index, index)];
  const copies = knownReplicas(step, index);
  const { count, all } = countsOf(copies);
  if (index <= leader.commitIndex) {
    return minorRemark(
      `${node} counts ${count} copies of ${entry}, which is already committed.`,
      "§5.3",
    );
  }
  if (!copies.isMajority) {
    const text = `${node} has counted ${entry} on ${count} of ${all} nodes. A majority is ${majorityOf(all)}.`;
    return minorRemark(text, "§5.3");
  }
  const text = `Entry ${index} is on ${count} of ${all} nodes, but ${node} does not commit it: it is from term ${copies.term}, and ${node} leads term ${leader.currentTerm}.`;
  return keyRemark(text, "§5.4.2");
}

function formatOwnRange({ after, logs }: BoardStep, first: LogIndex, last: LogIndex) {
  return formatUnambiguousRange({ log: after.log, others: logs }, first, last);
}

export function leaderCommitRemarks(step: BoardStep): readonly Remark[] {
  const reason = commitReasonOf(step);
  if (reason?.kind !== "committed") return [];
  const { first, copies, hasEarlierTerms } = reason;
  const { index, term } = copies;
  const { after, logs } = step;
  const { id, log, currentTerm } = after;
  const [node, range] = [nodeName(id), formatOwnRange(step, first, index)];
  const { count, all } = countsOf(copies);
  if (!copies.isMajority) {
    const text = `${node} commits ${range}, although it has counted only ${count} of ${all} nodes.`;
    return [ignoredRuleRemark(text, "majority-commits")];
  }
  if (term !== currentTerm) {
    const text = `${node} commits entry ${index} by counting its copies, although it is from term ${term} and ${node} leads term ${currentTerm}.`;
    return [ignoredRuleRemark(text, "own-term-commits")];
  }
  const entry = entryAt(log, index);
  const holders = logs
    .flatMap((each) => entryAt(each, index) ?? [])
    .filter((own) => entry && sameEntry(own, entry)).length;
  if (entry !== undefined && holders < count && after.ignoring.length > 0) {
    const text = `${node} commits ${formatEntryWithIndex({ index, entry })}. It has counted ${count} of ${all} nodes, but the entry is on only ${holders}.`;
    return [keyRemark(text, "§5.3")];
  }
  const newest = formatOwnRange(step, index, index);
  const text = `${node} commits ${newest}: it is on ${count} of ${all} nodes.`;
  if (index === first) return [keyRemark(text, "§5.3")];
  const withEarlier = `${text} That commits all entries before it, too.`;
  return [keyRemark(withEarlier, hasEarlierTerms ? "§5.4.2" : "§5.3")];
}

function countsOf({ holders, configuration }: KnownReplicas) {
  return { count: holders.size, all: configuration.voters.length };
}

function entriesSent({ effects }: BoardStep) {
  return effects.flatMap((effect) => {
    if (effect.kind !== "send" || effect.message.kind !== "AppendEntries") return [];
    const { to, prevLogIndex, entries } = effect.message;
    return entries.length === 0
      ? []
      : [{ to, first: prevLogIndex + 1, last: prevLogIndex + entries.length }];
  });
}

export function heartbeatRemarks(step: BoardStep): readonly Remark[] {
  const { id, currentTerm } = step.before;
  const announced = minorRemark(
    `${nodeName(id)} tells the others that it leads term ${currentTerm}.`,
    "§5.2",
  );
  const names = entriesSent(step).map(({ to }) => nodeName(to));
  if (names.length === 0) return [announced];
  return [
    announced,
    minorRemark(
      `${nodeName(id)} also sends the entries that ${joinWithAnd(names)} may lack.`,
      "§5.3",
    ),
  ];
}

export function proposalRemarks(
  { before, after }: BoardStep,
  commands: readonly Command[],
): readonly Remark[] {
  const node = nodeName(after.id);
  if (after.role.kind !== "leader") return [remark(`${node} refuses: it is not the leader.`, "§8")];
  const range = formatEntryIndexRange(lastIndex(before.log) + 1, lastIndex(after.log));
  const appended = commands.some((command) => isInLog(command, before))
    ? ignoredRuleRemark(
        `${node} appends the retry as ${range}, although its log has the command already.`,
        "repeated-once",
      )
    : remark(`${node} appends the command as ${range}.`, "§5.3");
  const names = after.role.progress
    .filter(({ isProbing }) => isProbing)
    .map(({ peer }) => nodeName(peer));
  if (names.length === 0) return [appended];
  const text = `${node} has not sent it to ${joinWithAnd(names)} yet: it waits for a reply, or for its next heartbeat. This is a choice of our implementation, not a rule of Raft.`;
  return [appended, minorRemark(text, "")];
}

function isInLog({ session }: Command, { log }: RaftState): boolean {
  return slice(log, 1).some((entry) => {
    if (session === undefined || entry.kind !== "command") return false;
    return entry.session?.client === session.client && entry.session.sequence === session.sequence;
  });
}

/** Says why a leader lets a read wait, or which check it skips. This can follow any input. */
export function readRemarks({ before, input, after, effects }: BoardStep): readonly Remark[] {
  if (after.role.kind !== "leader") return [];
  const { log, commitIndex, currentTerm } = after;
  const node = nodeName(after.id);
  const isInformed = termAt(log, commitIndex) === currentTerm;
  if (effects.some(({ kind }) => kind === "readReady")) {
    const unasked = `${node} answers the read without asking whether it is still the leader.`;
    const early = `${node} answers the read before it has committed an entry of its own term.`;
    const confirmed = `A majority has confirmed that ${node} is still the leader.`;
    return [
      ignores(after, "reads-confirm-the-leader")
        ? ignoredRuleRemark(unasked, "reads-confirm-the-leader")
        : remark(confirmed, "§8"),
      ...(isInformed ? [] : [ignoredRuleRemark(early, "reads-wait-for-own-term")]),
    ];
  }
  const isUnplaced = ({ role }: RaftState): boolean =>
    role.kind === "leader" && role.reading.pending.some(({ index }) => index === null);
  if (isUnplaced(after)) {
    const text = `${node} delays the read until it has committed an entry of term ${currentTerm}.`;
    return input.kind === "read" ? [remark(text, "§8")] : [];
  }
  const text = `Before ${node} answers the read, a majority must confirm that it is still the leader.`;
  return input.kind === "read" || isUnplaced(before) ? [remark(text, "§8")] : [];
}
