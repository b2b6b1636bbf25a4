import {
  lastIndex,
  termAt,
  unreachable,
  type LogIndex,
  type Message,
  type NodeId,
  type Term,
} from "../../raft/index.ts";
import { logEventKinds, type Check, type CheckFinding } from "./check.ts";
import { hasLostEntries, lastAgreedIndex } from "./agreement.ts";
import type { TrackedNode } from "./tracked-node.ts";
import type { ClusterTracker } from "./cluster-tracker.ts";

/**
 * Figure 2: persistent state is "updated on stable storage before responding to RPCs".
 *
 * A message may leave long after the step that caused it. Meanwhile the disk may hold a later term. Then no
 * crash can take the node back to the time before its promise, so the message is not checked any further.
 */
export const promiseAfterSave: Check = {
  id: "promise-after-save",
  needs: [...logEventKinds, "termChanged", "roleChanged", "applied", "sent", "saving", "saved"],
  needsBeginning: true,
  watch(tracker) {
    return {
      sent(event, report) {
        const { now } = tracker;
        if (now === undefined) return;
        const broken = brokenPromise(tracker, now, event.message);
        if (broken === undefined) return;
        const about = `${now.id} ${event.message.term}`;
        report({ about, text: broken, because: [now.durableSince] });
      },
      // Clients see the state after an entry is applied. So this is a promise, too.
      applied(event, report) {
        const { now } = tracker;
        const last = event.first + event.entries.length - 1;
        if (now === undefined || last < now.durable.log.start) return;
        if (termAt(now.durable.log, last) === event.entries.at(-1)?.term) return;
        const text = `${now.id} applied entry ${last} before the entry was saved.`;
        report({ about: `${now.id} applied ${last}`, text, because: [now.durableSince] });
      },
      started(event, report) {
        const { before } = tracker;
        if (before === undefined) return;
        const finding = lostInRestart(before, event.saved);
        if (finding !== undefined) report(finding);
      },
    };
  },
};

/** Says what the message promises although it is not on disk; undefined if the promise is kept. */
function brokenPromise(
  tracker: ClusterTracker,
  node: TrackedNode,
  message: Message,
): string | undefined {
  const { currentTerm } = node.durable;
  const { term } = message;
  if (currentTerm > term) return undefined;
  if (currentTerm < term) {
    return `${node.id} sent a message of term ${term} when only term ${currentTerm} was saved.`;
  }
  switch (message.kind) {
    case "RequestVote":
      return unsavedVote(node, term, node.id);
    case "RequestVoteReply":
      return message.voteGranted ? unsavedVote(node, term, message.to) : undefined;
    case "AppendEntriesReply":
      return message.outcome.success
        ? unsavedEntries(tracker, node, message, message.outcome.matchIndex)
        : undefined;
    case "InstallSnapshotReply":
      return message.outcome.kind === "installed"
        ? unsavedEntries(tracker, node, message, message.lastIncludedIndex)
        : undefined;
    case "InstallSnapshot":
    case "PreVote":
    case "PreVoteReply":
    case "TimeoutNow":
    case "ReadIndex":
    case "ReadIndexReply":
      // These messages promise nothing.
      return undefined;
    case "AppendEntries":
      // A leader may send entries that its own disk is still writing (dissertation, §10.2.1).
      return undefined;
    default:
      return unreachable(message);
  }
}

function unsavedVote(
  { id, durable }: TrackedNode,
  term: Term,
  candidate: NodeId,
): string | undefined {
  if (durable.votedFor === candidate) return undefined;
  const whom = candidate === id ? "itself" : candidate;
  return `${id} sent its vote for ${whom} in term ${term} before the vote was saved.`;
}

function unsavedEntries(
  tracker: ClusterTracker,
  node: TrackedNode,
  { term, to }: Message,
  matchIndex: LogIndex,
): string | undefined {
  const { log } = node.durable;
  // The entry is in a snapshot on the disk.
  if (matchIndex < log.start) return undefined;
  const saved = termAt(log, matchIndex);
  if (saved === undefined) {
    return `${node.id} acknowledged entry ${matchIndex} when its log was saved only up to ${lastIndex(log)}.`;
  }
  const leader = tracker.nodes.get(to);
  const isLeading = leader?.role === "leader" && leader.currentTerm === term;
  // Which entry did the node acknowledge? The leader's log tells us, because it only grows while it leads. If
  // the leader is gone, the node's own log tells us, as long as the node is still in the same term.
  const referenceNode = isLeading ? leader : node;
  if (referenceNode.currentTerm !== term) return undefined;
  const acknowledgedTerm = termAt(referenceNode.log, matchIndex);
  if (acknowledgedTerm === undefined || acknowledgedTerm === saved) return undefined;
  return `${node.id} acknowledged entry ${matchIndex} of term ${acknowledgedTerm} when the entry saved there was from term ${saved}.`;
}

/**
 * Finds data that the disk had confirmed and that is gone after a restart. Changes that were still being
 * written may have replaced some of it, which breaks no rule.
 */
function lostInRestart(
  before: TrackedNode,
  saved: TrackedNode["durable"],
): CheckFinding | undefined {
  const { id, durable, unsaved, durableSince } = before;
  let kept: LogIndex = lastIndex(durable.log);
  for (const { changes, after } of unsaved) {
    // A snapshot may replace all entries that conflict with it (§7).
    kept = Math.min(kept, lastAgreedIndex(durable.log, after.log));
    for (const { log } of changes) if (log !== null) kept = Math.min(kept, log.from - 1);
  }
  if (hasLostEntries(saved.log, durable.log, kept)) {
    const lost = lastAgreedIndex(saved.log, durable.log) + 1;
    const text = `${id} restarted without entry ${lost}, which had been saved.`;
    return { about: id, text, because: [durableSince] };
  }
  const { currentTerm, votedFor } = durable;
  if (votedFor !== null && saved.currentTerm === currentTerm && saved.votedFor !== votedFor) {
    const text = `${id} restarted without its vote for ${votedFor} in term ${currentTerm}, which had been saved.`;
    return { about: id, text, because: [durableSince] };
  }
  return undefined;
}
