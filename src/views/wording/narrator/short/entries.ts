import {
  entryAt,
  lastIndex,
  sameEntry,
  slice,
  termAt,
  unreachable,
  type LogIndex,
  type Term,
} from "../../../../raft/index.ts";
import type { Translate } from "../../index.ts";
import {
  appendReasonOf,
  senderReasonOf,
  type AcceptedEntries,
  type MessageOfKind,
} from "../../../../trace/index.ts";
import {
  formatEntryIndexRange,
  formatEntryWithIndex,
  formatRangeWithTerms,
  formatShortEntry,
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

type AppendRequest = MessageOfKind<"AppendEntries">;

/** Says what a node does with AppendEntries (§5.3). */
export function followerRemarks(
  step: BoardStep,
  request: AppendRequest,
  t: Translate,
): readonly Remark[] {
  const { before } = step;
  const { term } = request;
  const [node, leader] = [nodeName(before.id), nodeName(request.from)];
  const sender = senderReasonOf(step, request);
  if (sender.kind === "refusedAsOld") {
    const text = t(
      "{0} rejects the message: it is from term {1}, and {0} is already in term {2}.",
      node,
      term,
      before.currentTerm,
    );
    return [remark(text, "§5.1")];
  }
  if (sender.kind === "rival") {
    return [
      remark(t("{0} ignores the message: it is the leader of term {1}, too.", node, term), "§5.2"),
    ];
  }
  if (sender.kind === "termNotAdopted") return [];
  const rest = [...logRemarks(step, request, t), ...commitRemarks(step, t)];
  if (sender.isOld) {
    const text = t(
      "{0} follows {1}, the leader of term {2}, although it is already in term {3}.",
      node,
      leader,
      term,
      before.currentTerm,
    );
    return [ignoredRuleRemark(text, "old-terms-are-refused", t), ...rest];
  }
  if (sender.was === "candidate") {
    return [
      remark(t("{0} gives up its election: {1} has won term {2}.", node, leader, term), "§5.2"),
      ...rest,
    ];
  }
  if (rest.length > 0) return rest;
  const text =
    sender.was === "sendersFollower"
      ? t("{0} acknowledges the heartbeat.", node)
      : t("{0} follows {1}, the leader of term {2}.", node, leader, term);
  return [minorRemark(text, "§5.2")];
}

function logRemarks(step: BoardStep, request: AppendRequest, t: Translate): readonly Remark[] {
  const { from, prevLogIndex, prevLogTerm } = request;
  const node = nodeName(step.before.id);
  const reason = appendReasonOf(step, request);
  const difference = (ownTerm: Term) =>
    t(
      "its entry {0} is from term {1}, and {2}'s is from term {3}",
      prevLogIndex,
      ownTerm,
      nodeName(from),
      prevLogTerm,
    );
  switch (reason.kind) {
    case "lacksPrevious":
      return [
        remark(t("{0} rejects the message: it has no entry {1} yet.", node, prevLogIndex), "§5.3"),
      ];
    case "previousDiffers":
      return [remark(t("{0} rejects the message: {1}.", node, difference(reason.ownTerm)), "§5.3")];
    case "accepted": {
      const changes = changeRemarks(reason, step, request, t);
      if (reason.despiteTerm === undefined) return changes;
      const text = t(
        "{0} accepts the message, although {1}.",
        node,
        difference(reason.despiteTerm),
      );
      return [ignoredRuleRemark(text, "previous-entry-matches", t), ...changes];
    }
    default:
      return unreachable(reason);
  }
}

function changeRemarks(
  { firstNew }: AcceptedEntries,
  step: BoardStep,
  request: AppendRequest,
  t: Translate,
): readonly Remark[] {
  if (firstNew === undefined) return heldRemarks(step, request, t);
  const { before, after } = step;
  const { index, term, ownTerm } = firstNew;
  const [node, leader] = [nodeName(before.id), nodeName(request.from)];
  const appended = (first: LogIndex): readonly Remark[] => {
    if (first > lastIndexIn(request)) return [];
    return [
      remark(t("{0} appends {1}.", node, formatSentEntries(step, request, first, t)), "§5.3"),
    ];
  };
  if (ownTerm === undefined) return [...mistakenRemarks(step, request, t), ...appended(index)];
  if (termAt(after.log, index) === ownTerm) {
    const text = t(
      "{0} keeps its entry {1} from term {2}, although {3}'s is from term {4}.",
      node,
      index,
      ownTerm,
      leader,
      term,
    );
    return [
      ignoredRuleRemark(text, "conflicts-are-replaced", t),
      ...appended(lastIndex(before.log) + 1),
    ];
  }
  const deleted = formatRangeWithTerms(index, slice(before.log, index), t);
  const text = t(
    "{0} deletes {1}, because {2}'s entry {3} is from term {4}.",
    node,
    deleted,
    leader,
    index,
    term,
  );
  return [keyRemark(text, "§5.3"), ...appended(index), ...inheritedCommitRemarks(step, index, t)];
}

/** The log has all entries of the request already. */
function heldRemarks(step: BoardStep, request: AppendRequest, t: Translate): readonly Remark[] {
  if (request.entries.length === 0) return [];
  const node = nodeName(step.before.id);
  const [end, last] = [lastIndex(step.before.log), lastIndexIn(request)];
  if (lastIndex(step.after.log) < end) {
    const text = t(
      "{0} deletes {1}, although nothing conflicts.",
      node,
      formatEntryIndexRange(last + 1, end, t),
    );
    return [ignoredRuleRemark(text, "only-conflicts-truncate", t)];
  }
  const mistaken = mistakenRemarks(step, request, t);
  if (mistaken.length > 0) return mistaken;
  const held = formatSentEntries(step, request, request.prevLogIndex + 1, t);
  if (last === end) return [minorRemark(t("{0} already has {1}.", node, held), "§5.3")];
  const text = t(
    "{0} already has {1}. Nothing conflicts, so it keeps the rest of its log.",
    node,
    held,
  );
  return [remark(text, "Figure 2")];
}

function lastIndexIn({ prevLogIndex, entries }: AppendRequest): LogIndex {
  return prevLogIndex + entries.length;
}

/** Names the entries of the request from `first` on. */
function formatSentEntries(
  { before, after, logs }: BoardStep,
  request: AppendRequest,
  first: LogIndex,
  t: Translate,
): string {
  const written = { log: after.log, others: [before.log, ...logs] };
  return formatUnambiguousRange(written, first, lastIndexIn(request), t);
}

/** Only two leaders of one term can make different entries with the same index and term. */
function mistakenRemarks(
  { after: { id, log } }: BoardStep,
  { prevLogIndex, entries }: AppendRequest,
  t: Translate,
): readonly Remark[] {
  return entries
    .flatMap((entry, at) => {
      const index = prevLogIndex + 1 + at;
      const own = entryAt(log, index);
      if (own?.term !== entry.term || sameEntry(own, entry)) return [];
      const text = t(
        "{0} keeps {1} as entry {2}, and does not store {3}. Index and term are the same, so it treats them as one entry.",
        nodeName(id),
        formatShortEntry(own, index),
        index,
        formatShortEntry(entry, index),
      );
      return [keyRemark(text, "§5.3")];
    })
    .slice(-1);
}

/** The board shows an entry as committed if it has replaced a committed one. */
function inheritedCommitRemarks(
  { before, after }: BoardStep,
  index: LogIndex,
  t: Translate,
): readonly Remark[] {
  const entry = entryAt(after.log, index);
  if (entry === undefined || Math.min(before.commitIndex, after.commitIndex) < index) return [];
  const text = t(
    "A commit index never goes back, so {0} now treats {1} as committed.",
    nodeName(after.id),
    formatEntryWithIndex({ index, entry }, t),
  );
  return [keyRemark(text, "")];
}

function commitRemarks({ before, after }: BoardStep, t: Translate): readonly Remark[] {
  if (after.commitIndex <= before.commitIndex) return [];
  return [
    minorRemark(t("{0}'s commit index is now {1}.", nodeName(after.id), after.commitIndex), "§5.3"),
  ];
}
