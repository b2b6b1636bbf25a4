import { isStartEntry, shortened } from "../../../cluster/index.ts";
import { unreachable, type Message } from "../../../raft/index.ts";
import {
  causeOfLoss,
  type LoggedFact,
  type LossCause,
  type MessageLookup,
  type TraceEvent,
} from "../../../trace/index.ts";
import type { EventIcon } from "../../panel/index.ts";
import {
  commandText,
  dropText,
  entryText,
  eventText,
  isSuccessResponse,
  messageLabel,
  type FormatContext,
} from "../../wording/sentences/index.ts";

/** A line quotes at most this many characters of a print or of a value. */
const quotedLength = 120;

/**
 * An event as a line of the list of events. It is shorter than elsewhere, because the list has many
 * lines.
 */
export function eventLineText(
  event: TraceEvent,
  messageOf: MessageLookup,
  format: FormatContext,
): string {
  switch (event.kind) {
    case "sent":
      return messageLine(event.message, format);
    case "dropped": {
      const message = messageOf(event.id);
      if (message === undefined) return eventText(event, format);
      const { from, to, kind, label } = messageParts(message, format);
      if (event.action !== undefined) return `${kind} from ${from} to ${to} is dropped`;
      return `${kind} from ${from} to ${to} (${label}) is lost: ${dropText(causeOfLoss(event))}`;
    }
    case "delayed":
    case "duplicated": {
      const message = messageOf(event.id);
      if (message === undefined) return eventText(event, format);
      const { from, to, kind } = messageParts(message, format);
      return `${kind} from ${from} to ${to} is ${event.kind}`;
    }
    case "received": {
      const message = messageOf(event.id);
      if (message === undefined) return eventText(event, format);
      const { from, to, kind, label } = messageParts(message, format);
      return `${to} receives ${kind} from ${from}: ${label}`;
    }
    case "requested": {
      const [request] = event.requests;
      if (event.requests.length !== 1 || request === undefined) return eventText(event, format);
      return `${format.nameOf(event.node)} receives the command ${commandText(request.command)}`;
    }
    case "appended": {
      const [entry] = event.entries;
      if (entry === undefined) return eventText(event, format);
      const { node, first } = event;
      const last = first + event.entries.length - 1;
      if (last > first) return `${format.nameOf(node)} appends entries ${first} to ${last}`;
      if (entry.kind === "noOp") {
        return `${format.nameOf(node)} appends an empty entry (no-op) at index ${first}`;
      }
      if (isStartEntry(entry, first)) {
        return `${format.nameOf(node)} appends entry ${first}, from term ${entry.term}`;
      }
      return `${format.nameOf(node)} appends ${entryText(entry, format)} at index ${first}`;
    }
    case "applied": {
      const [entry] = event.entries;
      if (entry === undefined) return eventText(event, format);
      const last = event.first + event.entries.length - 1;
      if (last > event.first) {
        return `${format.nameOf(event.node)} applies entries ${event.first} to ${last}`;
      }
      if (isStartEntry(entry, event.first)) {
        return `${format.nameOf(event.node)} applies entry ${event.first}`;
      }
      return `${format.nameOf(event.node)} applies entry ${event.first}: ${entryText(entry, format)}`;
    }
    case "printed":
      return eventText({ ...event, text: shortened(event.text, quotedLength) }, format);
    case "variablesChanged": {
      const [[name, value] = ["", null], ...others] = event.changes;
      if (value === null || others.length > 0) return eventText(event, format);
      const node = format.nameOf(event.node);
      return `${node} sets ${name} to ${shortened(value, quotedLength)}`;
    }
    default:
      return eventText(event, format);
  }
}

function messageLine(message: Message, format: FormatContext): string {
  const { from, to, kind, label } = messageParts(message, format);
  return `${from} → ${to} ${kind}: ${label}`;
}

/** The sender, the receiver, the kind and the content of a message. */
function messageParts(message: Message, format: FormatContext) {
  const { from, to, kind } = message;
  return { from: format.nameOf(from), to: format.nameOf(to), kind, label: messageLabel(message) };
}

export interface EventLook {
  readonly icon: EventIcon;
  readonly section: string;
}

/**
 * The icon and the section of an event in the list of events. Null if its line would only repeat
 * others or bury them.
 */
export function eventLookOf(event: TraceEvent, messageOf: MessageLookup): EventLook | null {
  switch (event.kind) {
    case "appeared":
      return event.namedBy === undefined ? { icon: "start", section: "" } : null;
    case "started":
    case "testBegan":
      return { icon: "start", section: "" };
    case "mentioned":
      return { icon: iconOfFact(event.fact), section: "" };
    case "testEnded":
      return { icon: event.outcome === "passed" ? "apply" : "refuse", section: "" };
    case "crashed":
    case "failed":
      return { icon: "crash", section: "§5.5" };
    case "roleChanged":
      if (event.role === "leader") return { icon: "leader", section: "§5.2" };
      return event.role === "candidate"
        ? { icon: "timeout", section: "§5.2" }
        : { icon: "note", section: "§5.1" };
    case "voted":
      return { icon: "vote", section: "§5.2" };
    case "termChanged":
      return { icon: "term", section: "§5.1" };
    case "requested":
      return { icon: "client", section: "§5.3" };
    case "appended":
      return { icon: "store", section: "§5.3" };
    case "truncated":
      return { icon: "refuse", section: "§5.3" };
    case "committed":
      return { icon: "commit", section: "§5.3" };
    case "applied":
      return { icon: "apply", section: "§5.3" };
    case "sent":
      return lookOfSent(event.message);
    case "dropped":
      return lookOfLost(messageOf(event.id), causeOfLoss(event));
    case "answered":
      return { icon: isSuccessResponse(event.answer) ? "client" : "refuse", section: "§8" };
    case "readRequested":
      return { icon: "client", section: "dissertation §6.4" };
    case "transferRequested":
      return { icon: "client", section: "dissertation §3.10" };
    case "transferEnded":
      return event.outcome.kind === "steppedDown"
        ? null
        : { icon: "refuse", section: "dissertation §3.10" };
    case "membershipRequested":
      return { icon: "client", section: "§6" };
    case "membershipEnded":
      return { icon: event.outcome.kind === "done" ? "client" : "refuse", section: "§6" };
    case "configurationChanged":
      return { icon: "note", section: "§6" };
    case "snapshotTaken":
      return null; // The event `compacted` has a line instead.
    case "compacted":
      return { icon: "store", section: "§7" };
    case "restored":
      return { icon: "apply", section: "§7" };
    case "nodeAdded":
    case "nodeRemoved":
      return { icon: "start", section: "" };
    case "unanswered":
      return { icon: "refuse", section: "§8" };
    case "linkCut":
    case "linkHealed":
    case "partitioned":
    case "allHealed":
    case "disturbed":
      return { icon: "cut", section: "" };
    case "paused":
    case "resumed":
    case "speedSet":
      return { icon: "clock", section: "" };
    case "delayed":
      return { icon: "clock", section: "" };
    case "timedOut":
    case "disconnected":
      return { icon: "timeout", section: "§5.2" };
    case "crashPlanned":
      return { icon: "crash", section: "§5.5" };
    case "duplicated":
      return event.action === undefined ? null : { icon: "send", section: "" };
    case "refused":
      return { icon: "refuse", section: "" };
    case "noticed":
      return { icon: "note", section: "" };
    // The events that follow from these have lines instead.
    case "received":
    case "woke":
    case "saving":
    case "saved":
    case "leaderKnown":
    case "variablesChanged":
      return null;
    // A program may print thousands of lines, so `PrintFeed` chooses among them.
    case "printed":
      return null;
    default:
      return unreachable(event);
  }
}

function iconOfFact(fact: LoggedFact): EventIcon {
  return fact.kind === "role" ? roleIcons[fact.role] : factIcons[fact.kind];
}

const roleIcons = { leader: "leader", candidate: "timeout", follower: "note" } as const;
const factIcons = {
  term: "term",
  roleUnknown: "note",
  vote: "vote",
  logEnd: "store",
  commitIndex: "commit",
  lastApplied: "apply",
  starts: "start",
  runs: "start",
  stops: "crash",
} as const;

/** Entries and votes have no line when they are sent: `appended` and `voted` already have one. */
function lookOfSent(message: Message): EventLook | null {
  switch (message.kind) {
    case "RequestVote":
      return { icon: "send", section: "§5.2" };
    case "RequestVoteReply":
      // The node has voted, or its log is newer.
      return message.voteGranted ? null : { icon: "refuse", section: "§5.2, §5.4" };
    case "PreVote":
      return { icon: "send", section: "dissertation §9.6" };
    case "PreVoteReply":
      return message.voteGranted ? null : { icon: "refuse", section: "dissertation §9.6" };
    case "TimeoutNow":
      return { icon: "send", section: "dissertation §3.10" };
    case "InstallSnapshot":
      return { icon: "send", section: "§7" };
    case "InstallSnapshotReply":
      return null;
    case "AppendEntries":
      return null;
    case "AppendEntriesReply":
      return message.outcome.success ? null : { icon: "refuse", section: "§5.3" };
    case "ReadIndex":
      return { icon: "send", section: "dissertation §6.4" };
    case "ReadIndexReply":
      return message.index === null ? { icon: "refuse", section: "dissertation §6.4" } : null;
    default:
      return unreachable(message);
  }
}

/**
 * A leader keeps sending to nodes that are down or cut off. Most of these lost messages have no
 * line.
 */
function lookOfLost(message: Message | undefined, reason: LossCause): EventLook | null {
  if (reason === "byHand") return { icon: "lost", section: "" };
  if (message === undefined || isRoutine(message)) return null;
  const isVote = message.kind === "RequestVote" || message.kind === "RequestVoteReply";
  return isVote || reason === "lost" ? { icon: "lost", section: "" } : null;
}

/** True for heartbeats, and for replies that may answer one. They come all the time. */
function isRoutine(message: Message): boolean {
  if (message.kind === "AppendEntries") return message.entries.length === 0;
  return message.kind === "AppendEntriesReply" && message.outcome.success;
}

/** The icon for an event that the list usually leaves out. */
export function routineEventIcon({ kind }: TraceEvent): EventIcon {
  switch (kind) {
    case "received":
      return "receive";
    case "sent":
    case "duplicated":
      return "send";
    case "dropped":
      return "lost";
    case "saving":
    case "saved":
    case "snapshotTaken":
      return "store";
    case "woke":
      return "timeout";
    default:
      return "note";
  }
}
