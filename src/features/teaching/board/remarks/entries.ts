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
} from "../../../../views/wording/narrator/index.ts";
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
export function followerRemarks(step: BoardStep, request: AppendRequest): readonly Remark[] {
  const { before } = step;
  const { term } = request;
  const [node, leader] = [nodeName(before.id), nodeName(request.from)];
  const sender = senderReasonOf(step, request);
  if (sender.kind === "refusedAsOld") {
    const text = `${node} rejects the message: it is from term ${term}, and ${node} is already in term ${before.currentTerm}.`;
    return [remark(text, "§5.1")];
  }
  if (sender.kind === "rival") {
    return [remark(`${node} ignores the message: it is the leader of term ${term}, too.`, "§5.2")];
  }
  if (sender.kind === "termNotAdopted") return [];
  const rest = [...logRemarks(step, request), ...commitRemarks(step)];
  if (sender.isOld) {
    const text = `${node} follows ${leader}, the leader of term ${term}, although it is already in term ${before.currentTerm}.`;
    return [ignoredRuleRemark(text, "old-terms-are-refused"), ...rest];
  }
  if (sender.was === "candidate") {
    return [
      remark(`${node} gives up its election: ${leader} has won term ${term}.`, "§5.2"),
      ...rest,
    ];
  }
  if (rest.length > 0) return rest;
  const text =
    sender.was === "sendersFollower"
      ? `${node} acknowledges the heartbeat.`
      : `${node} follows ${leader}, the leader of term ${term}.`;
  return [minorRemark(text, "§5.2")];
}

function logRemarks(step: BoardStep, request: AppendRequest): readonly Remark[] {
  const { from, prevLogIndex, prevLogTerm } = request;
  const node = nodeName(step.before.id);
  const reason = appendReasonOf(step, request);
  const difference = (ownTerm: Term) =>
    `its entry ${prevLogIndex} is from term ${ownTerm}, and ${nodeName(from)}'s is from term ${prevLogTerm}`;
  switch (reason.kind) {
    case "lacksPrevious":
      return [remark(`${node} rejects the message: it has no entry ${prevLogIndex} yet.`, "§5.3")];
    case "previousDiffers":
      return [remark(`${node} rejects the message: ${difference(reason.ownTerm)}.`, "§5.3")];
    case "accepted": {
      const changes = changeRemarks(reason, step, request);
      if (reason.despiteTerm === undefined) return changes;
      const text = `${node} accepts the message, although ${difference(reason.despiteTerm)}.`;
      return [ignoredRuleRemark(text, "previous-entry-matches"), ...changes];
    }
    default:
      return unreachable(reason);
  }
}

function changeRemarks(
  { firstNew }: AcceptedEntries,
  step: BoardStep,
  request: AppendRequest,
): readonly Remark[] {
  if (firstNew === undefined) return heldRemarks(step, request);
  const { before, after } = step;
  const { index, term, ownTerm } = firstNew;
  const [node, leader] = [nodeName(before.id), nodeName(request.from)];
  const appended = (first: LogIndex): readonly Remark[] => {
    if (first > lastIndexIn(request)) return [];
    return [remark(`${node} appends ${formatSentEntries(step, request, first)}.`, "§5.3")];
  };
  if (ownTerm === undefined) return [...mistakenRemarks(step, request), ...appended(index)];
  if (termAt(after.log, index) === ownTerm) {
    const text = `${node} keeps its entry ${index} from term ${ownTerm}, although ${leader}'s is from term ${term}.`;
    return [
      ignoredRuleRemark(text, "conflicts-are-replaced"),
      ...appended(lastIndex(before.log) + 1),
    ];
  }
  const deleted = formatRangeWithTerms(index, slice(before.log, index));
  const text = `${node} deletes ${deleted}, because ${leader}'s entry ${index} is from term ${term}.`;
  return [keyRemark(text, "§5.3"), ...appended(index), ...inheritedCommitRemarks(step, index)];
}

/** The log has all entries of the request already. */
function heldRemarks(step: BoardStep, request: AppendRequest): readonly Remark[] {
  if (request.entries.length === 0) return [];
  const node = nodeName(step.before.id);
  const [end, last] = [lastIndex(step.before.log), lastIndexIn(request)];
  if (lastIndex(step.after.log) < end) {
    const text = `${node} deletes ${formatEntryIndexRange(last + 1, end)}, although nothing conflicts.`;
    return [ignoredRuleRemark(text, "only-conflicts-truncate")];
  }
  const mistaken = mistakenRemarks(step, request);
  if (mistaken.length > 0) return mistaken;
  const held = formatSentEntries(step, request, request.prevLogIndex + 1);
  if (last === end) return [minorRemark(`${node} already has ${held}.`, "§5.3")];
  const text = `${node} already has ${held}. Nothing conflicts, so it keeps the rest of its log.`;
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
): string {
  const written = { log: after.log, others: [before.log, ...logs] };
  return formatUnambiguousRange(written, first, lastIndexIn(request));
}

/** Only two leaders of one term can make different entries with the same index and term. */
function mistakenRemarks(
  { after: { id, log } }: BoardStep,
  { prevLogIndex, entries }: AppendRequest,
): readonly Remark[] {
  return entries
    .flatMap((entry, at) => {
      const index = prevLogIndex + 1 + at;
      const own = entryAt(log, index);
      if (own?.term !== entry.term || sameEntry(own, entry)) return [];
      const text = `${nodeName(id)} keeps ${formatShortEntry(own, index)} as entry ${index}, and does not store ${formatShortEntry(entry, index)}. Index and term are the same, so it treats them as one entry.`;
      return [keyRemark(text, "§5.3")];
    })
    .slice(-1);
}

/** The board shows an entry as committed if it has replaced a committed one. */
function inheritedCommitRemarks({ before, after }: BoardStep, index: LogIndex): readonly Remark[] {
  const entry = entryAt(after.log, index);
  if (entry === undefined || Math.min(before.commitIndex, after.commitIndex) < index) return [];
  const text = `A commit index never goes back, so ${nodeName(after.id)} now treats ${formatEntryWithIndex({ index, entry })} as committed.`;
  return [keyRemark(text, "")];
}

function commitRemarks({ before, after }: BoardStep): readonly Remark[] {
  if (after.commitIndex <= before.commitIndex) return [];
  return [minorRemark(`${nodeName(after.id)}'s commit index is now ${after.commitIndex}.`, "§5.3")];
}
