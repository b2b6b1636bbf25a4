import {
  unreachable,
  type MembershipRequest,
  type NodeId,
  lastIndex,
} from "../../../raft/index.ts";
import {
  causeOfLoss,
  scriptEndAction,
  type Answer,
  type ClusterEvent,
  type Disturbance,
  type NodeEvent,
  type Notice,
  type TraceEvent,
} from "../../../trace/index.ts";
import { roleText, logLengthText } from "../index.ts";
import { messageText, dropText } from "./message-text.ts";
import type { FormatContext } from "./format-context.ts";
import { clientResponseText, membershipText, transferText } from "./response-text.ts";
import { submittedCount } from "../../../cluster/index.ts";
import { entriesText, configurationText } from "./entry-text.ts";
import { logMentionText } from "./mention-text.ts";
import { failureText } from "./failure-text.ts";
import { noticeText } from "./notice-text.ts";
import { refusalText } from "./refusal-text.ts";

/** One event as a sentence. Every kind has one, because findings show the events that prove them. */
export function eventText(event: TraceEvent, format: FormatContext): string {
  return event.node === null
    ? clusterEventText(event, format)
    : nodeEventText(event, format.nameOf(event.node), format);
}

/** How much an event matters to a reader of the output. */
export type EventLevel = "trace" | "debug" | "info" | "warning" | "error";

export function eventLevelOf(event: TraceEvent): EventLevel {
  switch (event.kind) {
    case "failed":
      return "error";
    case "refused":
    case "unanswered":
      return "warning";
    case "noticed":
      return isExpected(event.notice) ? "info" : "warning";
    case "answered":
      return isSuccessResponse(event.answer) ? "info" : "warning";
    case "roleChanged":
      return event.role === "follower" ? "debug" : "info";
    case "started":
    case "appeared":
    case "testBegan":
    case "testEnded":
    case "crashed":
    case "paused":
    case "resumed":
    case "speedSet":
    case "linkCut":
    case "linkHealed":
    case "partitioned":
    case "allHealed":
    case "disturbed":
    case "delayed":
    case "timedOut":
    case "disconnected":
    case "crashPlanned":
    case "nodeAdded":
    case "nodeRemoved":
      return "info";
    case "committed":
    case "termChanged":
    case "voted":
    case "leaderKnown":
    case "truncated":
    case "requested":
    case "readRequested":
    case "transferRequested":
    case "transferEnded":
    case "membershipRequested":
    case "membershipEnded":
    case "configurationChanged":
    case "snapshotTaken":
    case "compacted":
    case "restored":
    case "printed":
    case "mentioned":
      return "debug";
    case "received":
    case "woke":
    case "saving":
    case "saved":
    case "sent":
    case "dropped":
    case "duplicated":
    case "appended":
    case "applied":
    case "variablesChanged":
      return "trace";
    default:
      return unreachable(event);
  }
}

/** True if the client got what it asked for. */
export function isSuccessResponse({ kind }: Answer): boolean {
  return kind === "committed" || kind === "read" || kind === "confirmed";
}

/** Lagging files are normal after a crash, a snapshot shortens a `.log`, and the user wants raftos files imported. */
function isExpected({ kind }: Notice): boolean {
  return kind === "fileCompleted" || kind === "logFileBegins" || kind === "imported";
}

function nodeEventText(event: NodeEvent, node: string, format: FormatContext): string {
  switch (event.kind) {
    case "started": {
      const { log, currentTerm } = event.saved;
      return `${node} started in term ${currentTerm} with ${logLengthText(lastIndex(log), submittedCount(log))}`;
    }
    case "appeared":
      return event.namedBy === undefined ? `${node} started` : `The logs name ${node}`;
    case "mentioned":
      return logMentionText(event, format);
    case "printed":
      return `${node} prints: ${event.text}`;
    case "variablesChanged": {
      const names = event.changes.map(([name]) => name).join(", ");
      return `${node} changes its variables: ${names}`;
    }
    case "crashed":
      if (event.action === scriptEndAction) return `${node} finished its script`;
      if (event.midWrite === true) return `${node} crashed in the middle of a write`;
      return event.unsaved === 0 ? `${node} crashed` : `${node} crashed while saving`;
    case "failed":
      return `${node} stopped: ${failureText(event.failure)}`;
    case "received":
      return `${node} receives message ${event.id}`;
    case "woke":
      return `${node}'s timer fires`;
    case "timedOut":
      return `${node} is forced to time out`;
    case "disconnected":
      return `${node} has lost the connection to ${format.nameOf(event.from)}, its leader`;
    case "crashPlanned":
      return `${node} will crash in the middle of its next write`;
    case "requested":
      return event.requests.length === 1
        ? `${node} receives 1 command`
        : `${node} receives ${event.requests.length} commands`;
    case "saving":
      return `${node} writes its changes to disk`;
    case "saved":
      return `${node} has saved term ${event.currentTerm} and its log up to entry ${event.index}`;
    case "termChanged":
      return `${node} moves to term ${event.term}`;
    case "voted":
      if (event.candidate === event.node) return `${node} votes for itself in term ${event.term}`;
      return `${node} votes for ${format.nameOf(event.candidate)} in term ${event.term}`;
    case "roleChanged":
      return `${node} becomes ${roleText(event.role)} in term ${event.term}`;
    case "leaderKnown":
      return event.leaderId === null
        ? `${node} knows of no leader`
        : `${node} learns that ${format.nameOf(event.leaderId)} is the leader`;
    case "truncated":
      return `${node} deletes entry ${event.from} and all that follow it`;
    case "appended":
      return `${node} appends ${entriesText(event.entries.length)} at index ${event.first}`;
    case "committed":
      return `${node}'s commit index is now ${event.index}`;
    case "applied":
      return `${node} applies ${entriesText(event.entries.length)}, starting at index ${event.first}`;
    case "sent":
      return messageText(event.message, event.id, format);
    case "answered":
      if (event.answer.kind !== "confirmed") {
        return `${node} answers: ${clientResponseText(event.answer, format)}`;
      }
      return event.answer.value === undefined
        ? `${node} confirms a write`
        : `${node} answers a read: ${event.answer.value ?? "not set"}`;
    case "unanswered":
      return `${node} leaves a client without a reply`;
    case "readRequested":
      return event.reads.length === 1
        ? `${node} is asked to read 1 value`
        : `${node} is asked to read ${event.reads.length} values`;
    case "transferRequested":
      return `${node} is asked to transfer leadership to ${format.nameOf(event.to)}`;
    case "transferEnded":
      return `${node} reports on the leadership transfer: ${transferText(event.outcome, format)}`;
    case "noticed":
      return noticeText(event.notice, node);
    case "snapshotTaken":
      return `${node} takes a snapshot of its state machine up to entry ${event.index}`;
    case "compacted":
      if (format.isOwnProgram?.() === true) {
        return `${node} has entries up to ${event.index} that no message has shown`;
      }
      return `${node} has a snapshot up to entry ${event.index}; its log starts at entry ${event.logStart + 1}`;
    case "restored":
      return `${node} restores its state from the snapshot up to entry ${event.index}`;
    case "membershipRequested":
      return membershipRequestText(event, node, format);
    case "membershipEnded":
      return `${node} reports on the membership change: ${membershipText(event.outcome, format)}`;
    case "configurationChanged":
      return `${node} uses the configuration at index ${event.index}: ${configurationText(event.configuration, format)}`;
    default:
      return unreachable(event);
  }
}

function membershipRequestText(
  { add, remove, as }: MembershipRequest,
  node: string,
  format: FormatContext,
): string {
  const names = (ids: readonly NodeId[]): string => ids.map(format.nameOf).join(", ");
  if (add.length === 0) return `${node} is asked to remove ${names(remove)}`;
  return as === "voters"
    ? `${node} is asked to add ${names(add)}`
    : `${node} is asked to add ${names(add)} as a learner`;
}

function clusterEventText(event: ClusterEvent, format: FormatContext): string {
  switch (event.kind) {
    case "dropped":
      return `Message ${event.id} is lost: ${dropText(causeOfLoss(event))}`;
    case "duplicated":
      return `Message ${event.id} is duplicated as message ${event.copy}`;
    case "linkCut":
      return `The link from ${format.nameOf(event.from)} to ${format.nameOf(event.to)} is cut`;
    case "linkHealed":
      return `The link from ${format.nameOf(event.from)} to ${format.nameOf(event.to)} is healed`;
    case "partitioned": {
      const groups = event.groups.map((group) => group.map(format.nameOf).join(", "));
      return `The network is partitioned: ${groups.join(" | ")}`;
    }
    case "allHealed":
      return "All links are healed";
    case "disturbed":
      return linkFaultText(event, format);
    case "delayed":
      return `Message ${event.id} is delayed`;
    case "paused":
      return "The cluster is paused";
    case "resumed":
      return "The cluster resumes";
    case "speedSet":
      return `The speed is now ${event.speed}×`;
    case "nodeAdded":
      return `${event.name} is added to the cluster`;
    case "nodeRemoved":
      return `${format.nameOf(event.member)} is removed from the cluster`;
    case "testBegan":
      // The name is that of a test, or of a cluster whose logs are played.
      return `Beginning of ${event.name}`;
    case "testEnded":
      return testEndText(event);
    case "printed":
      return `The program prints: ${event.text}`;
    case "refused":
      return `Refused: ${refusalText(event.reason, format)}`;
    default:
      return unreachable(event);
  }
}

function testEndText({
  outcome,
  text,
}: Extract<ClusterEvent, { readonly kind: "testEnded" }>): string {
  if (outcome === "passed") return "The test has passed";
  return text === "" ? "The test has failed" : `The test has failed: ${text}`;
}

function linkFaultText({ from, to, delay, loss }: Disturbance, format: FormatContext): string {
  const name = (node: NodeId | null): string => (node === null ? "all nodes" : format.nameOf(node));
  if (delay.max === 0 && loss === 0) {
    return `Messages from ${name(from)} to ${name(to)} are back to normal`;
  }
  return `Messages from ${name(from)} to ${name(to)} take ${delay.min} to ${delay.max} ms longer, and ${Math.round(loss * 100)} % are lost`;
}
