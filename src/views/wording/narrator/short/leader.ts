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
import { joinWithAnd, type Translate } from "../../index.ts";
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
} from "./phrases.ts";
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
  t: Translate,
): readonly Remark[] {
  const { before, after } = step;
  const [node, peer] = [nodeName(before.id), nodeName(from)];
  if (before.role.kind !== "leader") {
    return [minorRemark(t("Nothing changes: {0} is not the leader.", node), "§5.3")];
  }
  const [sent] = entriesSent(step);
  const range = sent && formatOwnRange(step, sent.first, sent.last, t);
  if (!outcome.success) {
    return range === undefined
      ? [
          minorRemark(
            t("{0} treats the rejection as outdated, and sends nothing new.", node),
            "§5.3",
          ),
        ]
      : [remark(t("{0} goes back in its log, and sends {1} to {2}.", node, range, peer), "§5.3")];
  }
  const more =
    range === undefined ? [] : [minorRemark(t("{0} sends {1} to {2}.", node, range, peer), "§5.3")];
  if (after.commitIndex > before.commitIndex) return [...leaderCommitRemarks(step, t), ...more];
  if (findNewAcknowledgement(step)) return [countRemark(step, outcome.matchIndex, t), ...more];
  return more.length > 0
    ? more
    : [minorRemark(t("{0} hears that {1} follows it.", node, peer), "§5.2")];
}

/** Why the leader commits nothing, although it has learnt of another copy of this entry. */
function countRemark(step: BoardStep, index: LogIndex, t: Translate): Remark {
  const { after: leader } = step;
  const [node, entry] = [nodeName(leader.id), formatOwnRange(step, index, index, t)];
  const copies = knownReplicas(step, index);
  const { count, all } = countsOf(copies);
  if (index <= leader.commitIndex) {
    return minorRemark(
      t("{0} counts {1} copies of {2}, which is already committed.", node, count, entry),
      "§5.3",
    );
  }
  if (!copies.isMajority) {
    const text = t(
      "{0} has counted {1} on {2} of {3} nodes. A majority is {4}.",
      node,
      entry,
      count,
      all,
      majorityOf(all),
    );
    return minorRemark(text, "§5.3");
  }
  const text = t(
    "Entry {0} is on {1} of {2} nodes, but {3} does not commit it: it is from term {4}, and {3} leads term {5}.",
    index,
    count,
    all,
    node,
    copies.term,
    leader.currentTerm,
  );
  return keyRemark(text, "§5.4.2");
}

function formatOwnRange({ after, logs }: BoardStep, first: LogIndex, last: LogIndex, t: Translate) {
  return formatUnambiguousRange({ log: after.log, others: logs }, first, last, t);
}

export function leaderCommitRemarks(step: BoardStep, t: Translate): readonly Remark[] {
  const reason = commitReasonOf(step);
  if (reason?.kind !== "committed") return [];
  const { first, copies, hasEarlierTerms } = reason;
  const { index, term } = copies;
  const { after, logs } = step;
  const { id, log, currentTerm } = after;
  const [node, range] = [nodeName(id), formatOwnRange(step, first, index, t)];
  const { count, all } = countsOf(copies);
  if (!copies.isMajority) {
    const text = t(
      "{0} commits {1}, although it has counted only {2} of {3} nodes.",
      node,
      range,
      count,
      all,
    );
    return [ignoredRuleRemark(text, "majority-commits", t)];
  }
  if (term !== currentTerm) {
    const text = t(
      "{0} commits entry {1} by counting its copies, although it is from term {2} and {0} leads term {3}.",
      node,
      index,
      term,
      currentTerm,
    );
    return [ignoredRuleRemark(text, "own-term-commits", t)];
  }
  const entry = entryAt(log, index);
  const holders = logs
    .flatMap((each) => entryAt(each, index) ?? [])
    .filter((own) => entry && sameEntry(own, entry)).length;
  if (entry !== undefined && holders < count && after.ignoring.length > 0) {
    const text = t(
      "{0} commits {1}. It has counted {2} of {3} nodes, but the entry is on only {4}.",
      node,
      formatEntryWithIndex({ index, entry }, t),
      count,
      all,
      holders,
    );
    return [keyRemark(text, "§5.3")];
  }
  const newest = formatOwnRange(step, index, index, t);
  const text = t("{0} commits {1}: it is on {2} of {3} nodes.", node, newest, count, all);
  if (index === first) return [keyRemark(text, "§5.3")];
  const withEarlier = t("{0} That commits all entries before it, too.", text);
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

export function heartbeatRemarks(step: BoardStep, t: Translate): readonly Remark[] {
  const { id, currentTerm } = step.before;
  const announced = minorRemark(
    t("{0} tells the others that it leads term {1}.", nodeName(id), currentTerm),
    "§5.2",
  );
  const names = entriesSent(step).map(({ to }) => nodeName(to));
  if (names.length === 0) return [announced];
  return [
    announced,
    minorRemark(
      t("{0} also sends the entries that {1} may lack.", nodeName(id), joinWithAnd(names, t)),
      "§5.3",
    ),
  ];
}

export function proposalRemarks(
  { before, after }: BoardStep,
  commands: readonly Command[],
  t: Translate,
): readonly Remark[] {
  const node = nodeName(after.id);
  if (after.role.kind !== "leader")
    return [remark(t("{0} refuses: it is not the leader.", node), "§8")];
  const range = formatEntryIndexRange(lastIndex(before.log) + 1, lastIndex(after.log), t);
  const appended = commands.some((command) => isInLog(command, before))
    ? ignoredRuleRemark(
        t("{0} appends the retry as {1}, although its log has the command already.", node, range),
        "repeated-once",
        t,
      )
    : remark(t("{0} appends the command as {1}.", node, range), "§5.3");
  const names = after.role.progress
    .filter(({ isProbing }) => isProbing)
    .map(({ peer }) => nodeName(peer));
  if (names.length === 0) return [appended];
  const text = t(
    "{0} has not sent it to {1} yet: it waits for a reply, or for its next heartbeat. This is a choice of our implementation, not a rule of Raft.",
    node,
    joinWithAnd(names, t),
  );
  return [appended, minorRemark(text, "")];
}

function isInLog({ session }: Command, { log }: RaftState): boolean {
  return slice(log, 1).some((entry) => {
    if (session === undefined || entry.kind !== "command") return false;
    return entry.session?.client === session.client && entry.session.sequence === session.sequence;
  });
}

/** Says why a leader lets a read wait, or which check it skips. This can follow any input. */
export function readRemarks(
  { before, input, after, effects }: BoardStep,
  t: Translate,
): readonly Remark[] {
  if (after.role.kind !== "leader") return [];
  const { log, commitIndex, currentTerm } = after;
  const node = nodeName(after.id);
  const isInformed = termAt(log, commitIndex) === currentTerm;
  if (effects.some(({ kind }) => kind === "readReady")) {
    const unasked = t("{0} answers the read without asking whether it is still the leader.", node);
    const early = t("{0} answers the read before it has committed an entry of its own term.", node);
    const confirmed = t("A majority has confirmed that {0} is still the leader.", node);
    return [
      ignores(after, "reads-confirm-the-leader")
        ? ignoredRuleRemark(unasked, "reads-confirm-the-leader", t)
        : remark(confirmed, "§8"),
      ...(isInformed ? [] : [ignoredRuleRemark(early, "reads-wait-for-own-term", t)]),
    ];
  }
  const isUnplaced = ({ role }: RaftState): boolean =>
    role.kind === "leader" && role.reading.pending.some(({ index }) => index === null);
  if (isUnplaced(after)) {
    const text = t(
      "{0} delays the read until it has committed an entry of term {1}.",
      node,
      currentTerm,
    );
    return input.kind === "read" ? [remark(text, "§8")] : [];
  }
  const text = t(
    "Before {0} answers the read, a majority must confirm that it is still the leader.",
    node,
  );
  return input.kind === "read" || isUnplaced(before) ? [remark(text, "§8")] : [];
}
