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
import type { Words } from "./words.ts";
import { clientResponseText, membershipText, transferText } from "./response-text.ts";
import { submittedCount } from "../../../cluster/index.ts";
import { entriesText, configurationText } from "./entry-text.ts";
import { mentionText } from "./fact-text.ts";
import { failureText } from "./failure-text.ts";
import { noticeText } from "./notice-text.ts";
import { refusalText } from "./refusal-text.ts";

/** One event as a sentence. Every kind has one, because findings show the events that prove them. */
export function eventText(event: TraceEvent, words: Words): string {
  return event.node === null
    ? clusterEventText(event, words)
    : nodeEventText(event, words.nameOf(event.node), words);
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
      return isGranted(event.answer) ? "info" : "warning";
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
export function isGranted({ kind }: Answer): boolean {
  return kind === "committed" || kind === "read" || kind === "confirmed";
}

/** Lagging files are normal after a crash, and files of raftos are imported because the user wants it. */
function isExpected(notice: Notice): boolean {
  const { kind } = notice;
  if (kind === "logFileBegins") return notice.keptAs === null;
  return kind === "fileCompleted" || kind === "imported";
}

function nodeEventText(event: NodeEvent, node: string, words: Words): string {
  switch (event.kind) {
    case "started": {
      const { log, currentTerm } = event.saved;
      return words.t(
        "{0} started in term {1} with {2}",
        node,
        currentTerm,
        logLengthText(lastIndex(log), submittedCount(log), words.t),
      );
    }
    case "appeared":
      return event.namedBy === undefined
        ? words.t("{0} started", node)
        : words.t("The logs name {0}", node);
    case "mentioned":
      return mentionText(event, words);
    case "printed":
      return words.t("{0} prints: {1}", node, event.text);
    case "variablesChanged": {
      const names = event.changes.map(([name]) => name).join(", ");
      return words.t("{0} changes its variables: {1}", node, names);
    }
    case "crashed":
      if (event.action === scriptEndAction) return words.t("{0} finished its script", node);
      if (event.midWrite === true) return words.t("{0} crashed in the middle of a write", node);
      return event.unsaved === 0
        ? words.t("{0} crashed", node)
        : words.t("{0} crashed while saving", node);
    case "failed":
      return words.t("{0} stopped: {1}", node, failureText(event.failure, words));
    case "received":
      return words.t("{0} receives message {1}", node, event.id);
    case "woke":
      return words.t("{0}'s timer fires", node);
    case "timedOut":
      return words.t("{0} is forced to time out", node);
    case "disconnected":
      return words.t(
        "{0} has lost the connection to {1}, its leader",
        node,
        words.nameOf(event.from),
      );
    case "crashPlanned":
      return words.t("{0} will crash in the middle of its next write", node);
    case "requested":
      return event.requests.length === 1
        ? words.t("{0} receives 1 command", node)
        : words.t("{0} receives {1} commands", node, event.requests.length);
    case "saving":
      return words.t("{0} writes its changes to disk", node);
    case "saved":
      return words.t(
        "{0} has saved term {1} and its log up to entry {2}",
        node,
        event.currentTerm,
        event.index,
      );
    case "termChanged":
      return words.t("{0} moves to term {1}", node, event.term);
    case "voted":
      if (event.candidate === event.node)
        return words.t("{0} votes for itself in term {1}", node, event.term);
      return words.t(
        "{0} votes for {1} in term {2}",
        node,
        words.nameOf(event.candidate),
        event.term,
      );
    case "roleChanged":
      return words.t(
        "{0} becomes {1} in term {2}",
        node,
        roleText(event.role, words.t),
        event.term,
      );
    case "leaderKnown":
      return event.leaderId === null
        ? words.t("{0} knows of no leader", node)
        : words.t("{0} learns that {1} is the leader", node, words.nameOf(event.leaderId));
    case "truncated":
      return words.t("{0} deletes entry {1} and all that follow it", node, event.from);
    case "appended":
      return words.t(
        "{0} appends {1} at index {2}",
        node,
        entriesText(event.entries.length, words),
        event.first,
      );
    case "committed":
      return words.t("{0}'s commit index is now {1}", node, event.index);
    case "applied":
      return words.t(
        "{0} applies {1}, starting at index {2}",
        node,
        entriesText(event.entries.length, words),
        event.first,
      );
    case "sent":
      return messageText(event.message, event.id, words);
    case "answered":
      if (event.answer.kind !== "confirmed") {
        return words.t("{0} answers: {1}", node, clientResponseText(event.answer, words));
      }
      return event.answer.value === undefined
        ? words.t("{0} confirms a write", node)
        : words.t("{0} answers a read: {1}", node, event.answer.value ?? words.t("not set"));
    case "unanswered":
      return words.t("{0} leaves a client without a reply", node);
    case "readRequested":
      return event.reads.length === 1
        ? words.t("{0} is asked to read 1 value", node)
        : words.t("{0} is asked to read {1} values", node, event.reads.length);
    case "transferRequested":
      return words.t("{0} is asked to transfer leadership to {1}", node, words.nameOf(event.to));
    case "transferEnded":
      return words.t(
        "{0} reports on the leadership transfer: {1}",
        node,
        transferText(event.outcome, words),
      );
    case "noticed":
      return noticeText(event.notice, node, words);
    case "snapshotTaken":
      return words.t(
        "{0} takes a snapshot of its state machine up to entry {1}",
        node,
        event.index,
      );
    case "compacted":
      if (words.isOwnProgram?.() === true) {
        return words.t("{0} has entries up to {1} that no message has shown", node, event.index);
      }
      return words.t(
        "{0} has a snapshot up to entry {1}; its log starts at entry {2}",
        node,
        event.index,
        event.logStart + 1,
      );
    case "restored":
      return words.t("{0} restores its state from the snapshot up to entry {1}", node, event.index);
    case "membershipRequested":
      return membershipRequestText(event, node, words);
    case "membershipEnded":
      return words.t(
        "{0} reports on the membership change: {1}",
        node,
        membershipText(event.outcome, words),
      );
    case "configurationChanged":
      return words.t(
        "{0} uses the configuration at index {1}: {2}",
        node,
        event.index,
        configurationText(event.configuration, words),
      );
    default:
      return unreachable(event);
  }
}

function membershipRequestText(
  { add, remove, as }: MembershipRequest,
  node: string,
  words: Words,
): string {
  const names = (ids: readonly NodeId[]): string => ids.map(words.nameOf).join(", ");
  if (add.length === 0) return words.t("{0} is asked to remove {1}", node, names(remove));
  return as === "voters"
    ? words.t("{0} is asked to add {1}", node, names(add))
    : words.t("{0} is asked to add {1} as a learner", node, names(add));
}

function clusterEventText(event: ClusterEvent, words: Words): string {
  switch (event.kind) {
    case "dropped":
      return words.t("Message {0} is lost: {1}", event.id, dropText(causeOfLoss(event), words));
    case "duplicated":
      return words.t("Message {0} is duplicated as message {1}", event.id, event.copy);
    case "linkCut":
      return words.t(
        "The link from {0} to {1} is cut",
        words.nameOf(event.from),
        words.nameOf(event.to),
      );
    case "linkHealed":
      return words.t(
        "The link from {0} to {1} is healed",
        words.nameOf(event.from),
        words.nameOf(event.to),
      );
    case "partitioned": {
      const groups = event.groups.map((group) => group.map(words.nameOf).join(", "));
      return words.t("The network is partitioned: {0}", groups.join(" | "));
    }
    case "allHealed":
      return words.t("All links are healed");
    case "disturbed":
      return linkFaultText(event, words);
    case "delayed":
      return words.t("Message {0} is delayed", event.id);
    case "paused":
      return words.t("The cluster is paused");
    case "resumed":
      return words.t("The cluster resumes");
    case "speedSet":
      return words.t("The speed is now {0}×", event.speed);
    case "nodeAdded":
      return words.t("{0} is added to the cluster", event.name);
    case "nodeRemoved":
      return words.t("{0} is removed from the cluster", words.nameOf(event.member));
    case "testBegan":
      // The name is that of a test, or of a cluster whose logs are played.
      return words.t("Beginning of {0}", event.name);
    case "testEnded":
      return testEndText(event, words);
    case "printed":
      return words.t("The program prints: {0}", event.text);
    case "refused":
      return words.t("Refused: {0}", refusalText(event.reason, words));
    default:
      return unreachable(event);
  }
}

function testEndText(
  { outcome, text }: Extract<ClusterEvent, { readonly kind: "testEnded" }>,
  words: Words,
): string {
  if (outcome === "passed") return words.t("The test has passed");
  return text === "" ? words.t("The test has failed") : words.t("The test has failed: {0}", text);
}

function linkFaultText({ from, to, delay, loss }: Disturbance, words: Words): string {
  const name = (node: NodeId | null): string =>
    node === null ? words.t("all nodes") : words.nameOf(node);
  if (delay.max === 0 && loss === 0) {
    return words.t("Messages from {0} to {1} are back to normal", name(from), name(to));
  }
  return words.t(
    "Messages from {0} to {1} take {2} to {3} ms longer, and {4} % are lost",
    name(from),
    name(to),
    delay.min,
    delay.max,
    Math.round(loss * 100),
  );
}
