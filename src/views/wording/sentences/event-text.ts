import { isStartEntry, shortened, submittedCount } from "../../../cluster/index.ts";
import {
  lastIndex,
  type MembershipRequest,
  type Message,
  type NodeId,
} from "../../../raft/index.ts";
import type { History } from "../../../run/history/index.ts";
import {
  causeOfLoss,
  scriptEndAction,
  type Answer,
  type Disturbance,
  type MessageLookup,
  type Notice,
  type TraceEvent,
} from "../../../trace/index.ts";
import { roleText, logLengthText } from "../index.ts";
import { commandText, configurationText, entriesText, entryText } from "./entry-text.ts";
import {
  iconOfFact,
  listed,
  lookOfLost,
  lookOfSent,
  roleIcons,
  routine,
  type EventLook,
} from "./event-look.ts";
import { failureText } from "./failure-text.ts";
import type { FormatContext } from "./format-context.ts";
import { logMentionText } from "./mention-text.ts";
import { dropText, messageLabel, messageText } from "./message-text.ts";
import { noticeText } from "./notice-text.ts";
import { refusalText } from "./refusal-text.ts";
import { clientResponseText, membershipText, transferText } from "./response-text.ts";

/** One event as a sentence. Every kind has one, because findings show the events that prove them. */
export function eventText(event: TraceEvent, format: FormatContext): string {
  return rowOf(event).text(event, nodeNameOf(event, format), format);
}

/** An event as a line of the list of events. It may be shorter than its sentence, or name its message. */
export function eventLineText(
  event: TraceEvent,
  messageOf: MessageLookup,
  format: FormatContext,
): string {
  const line = rowOf(event).line?.(event, nodeNameOf(event, format), format, messageOf);
  return line ?? eventText(event, format);
}

export function eventLookOf(event: TraceEvent, messageOf: MessageLookup): EventLook {
  const { look } = rowOf(event);
  return typeof look === "function" ? look(event, messageOf) : look;
}

/** How much an event matters to a reader of the output. */
export type EventLevel = "trace" | "debug" | "info" | "warning" | "error";

export function eventLevelOf(event: TraceEvent): EventLevel {
  const { level } = rowOf(event);
  return typeof level === "function" ? level(event) : level;
}

/**
 * True for the events that come with every election. With their lines, the crash, the candidate, the votes and the
 * win would not fit on one screen.
 */
export function isMinorEvent(event: TraceEvent, history: History): boolean {
  return rowOf(event).isMinor?.(event, history) ?? false;
}

/** True if the event is about our processes and files, and not about Raft. */
export function isInternalEvent(event: TraceEvent): boolean {
  return rowOf(event).isInternal?.(event) ?? false;
}

export function isUserAction(event: TraceEvent): boolean {
  return rowOf(event).isAction ?? ("action" in event && typeof event.action === "string");
}

/** All that users read and see of one kind of event. `node` is the name of its node; "" for an event of the cluster. */
interface EventRow<Event> {
  readonly text: (event: Event, node: string, format: FormatContext) => string;
  /** Undefined if the sentence serves as the line. */
  readonly line?: (
    event: Event,
    node: string,
    format: FormatContext,
    messageOf: MessageLookup,
  ) => string | undefined;
  readonly look: EventLook | ((event: Event, messageOf: MessageLookup) => EventLook);
  readonly level: EventLevel | ((event: Event) => EventLevel);
  readonly isMinor?: (event: Event, history: History) => boolean;
  readonly isInternal?: (event: Event) => boolean;
  /** By default, an event with the id of an action is one. An outcome carries that id too, but may come much later. */
  readonly isAction?: boolean;
}

type EventKind = TraceEvent["kind"];
type EventOfKind<Kind extends EventKind> = TraceEvent & { readonly kind: Kind };

function rowOf<Kind extends EventKind>(event: {
  readonly kind: Kind;
}): EventRow<EventOfKind<Kind>> {
  return eventRows[event.kind];
}

function nodeNameOf({ node }: TraceEvent, { nameOf }: FormatContext): string {
  return node === null ? "" : nameOf(node);
}

/** A line quotes at most this many characters of a print or of a value. */
const quotedLength = 120;

const eventRows: { readonly [Kind in EventKind]: EventRow<EventOfKind<Kind>> } = {
  started: {
    text: ({ saved: { log, currentTerm } }, node) =>
      `${node} started in term ${currentTerm} with ${logLengthText(lastIndex(log), submittedCount(log))}`,
    look: listed("start"),
    level: "info",
  },
  appeared: {
    text: ({ namedBy }, node) =>
      namedBy === undefined ? `${node} started` : `The logs name ${node}`,
    look: ({ namedBy }) => (namedBy === undefined ? listed("start") : routine()),
    level: "info",
  },
  mentioned: {
    text: (event, _, format) => logMentionText(event, format),
    look: ({ fact }) => listed(iconOfFact(fact)),
    level: "debug",
  },
  printed: {
    text: ({ text }, node) => `${node || "The program"} prints: ${text}`,
    line: (event, _, format) =>
      eventText({ ...event, text: shortened(event.text, quotedLength) }, format),
    // A program may print thousands of lines, so `PrintFeed` chooses among them.
    look: routine(),
    level: "debug",
  },
  variablesChanged: {
    text: ({ changes }, node) =>
      `${node} changes its variables: ${changes.map(([name]) => name).join(", ")}`,
    line: ({ changes: [[name, value] = ["", null], ...others] }, node) =>
      value === null || others.length > 0
        ? undefined
        : `${node} sets ${name} to ${shortened(value, quotedLength)}`,
    look: routine(),
    level: "trace",
  },
  crashed: {
    text({ action, midWrite, unsaved }, node) {
      if (action === scriptEndAction) return `${node} finished its script`;
      if (midWrite === true) return `${node} crashed in the middle of a write`;
      return unsaved === 0 ? `${node} crashed` : `${node} crashed while saving`;
    },
    look: listed("crash", "§5.5"),
    level: "info",
  },
  failed: {
    text: ({ failure }, node) => `${node} stopped: ${failureText(failure)}`,
    look: listed("crash", "§5.5"),
    level: "error",
  },
  crashPlanned: {
    text: (_, node) => `${node} will crash in the middle of its next write`,
    look: listed("crash", "§5.5"),
    level: "info",
  },
  woke: { text: (_, node) => `${node}'s timer fires`, look: routine("timeout"), level: "trace" },
  timedOut: {
    text: (_, node) => `${node} is forced to time out`,
    look: listed("timeout", "§5.2"),
    level: "info",
  },
  disconnected: {
    text: ({ from }, node, { nameOf }) =>
      `${node} has lost the connection to ${nameOf(from)}, its leader`,
    look: listed("timeout", "§5.2"),
    level: "info",
  },
  saving: {
    text: (_, node) => `${node} writes its changes to disk`,
    look: routine("store"),
    level: "trace",
  },
  saved: {
    text: ({ currentTerm, index }, node) =>
      `${node} has saved term ${currentTerm} and its log up to entry ${index}`,
    look: routine("store"),
    level: "trace",
  },
  termChanged: {
    text: ({ term }, node) => `${node} moves to term ${term}`,
    look: listed("term", "§5.1"),
    level: "debug",
    // The lines of roles and votes name the term.
    isMinor: () => true,
  },
  voted: {
    text: ({ candidate, node: voter, term }, node, { nameOf }) =>
      `${node} votes for ${candidate === voter ? "itself" : nameOf(candidate)} in term ${term}`,
    look: listed("vote", "§5.2"),
    level: "debug",
    isMinor: ({ candidate, node }) => candidate === node,
  },
  roleChanged: {
    text: ({ role, term }, node) => `${node} becomes ${roleText(role)} in term ${term}`,
    look: ({ role }) => listed(roleIcons[role], role === "follower" ? "§5.1" : "§5.2"),
    level: ({ role }) => (role === "follower" ? "debug" : "info"),
  },
  leaderKnown: {
    text: ({ leaderId }, node, { nameOf }) =>
      leaderId === null
        ? `${node} knows of no leader`
        : `${node} learns that ${nameOf(leaderId)} is the leader`,
    look: routine(),
    level: "debug",
  },
  requested: {
    text: ({ requests: { length } }, node) =>
      length === 1 ? `${node} receives 1 command` : `${node} receives ${length} commands`,
    line: ({ requests: [request, other] }, node) =>
      request === undefined || other !== undefined
        ? undefined
        : `${node} receives the command ${commandText(request.command)}`,
    look: listed("client", "§5.3"),
    level: "debug",
    isAction: true,
  },
  appended: {
    text: ({ entries, first }, node) =>
      `${node} appends ${entriesText(entries.length)} at index ${first}`,
    line({ entries, first }, node, format) {
      const [entry] = entries;
      if (entry === undefined) return undefined;
      if (entries.length > 1)
        return `${node} appends entries ${first} to ${first + entries.length - 1}`;
      if (entry.kind === "noOp") return `${node} appends an empty entry (no-op) at index ${first}`;
      return isStartEntry(entry, first)
        ? `${node} appends entry ${first}, from term ${entry.term}`
        : `${node} appends ${entryText(entry, format)} at index ${first}`;
    },
    look: listed("store", "§5.3"),
    level: "trace",
    isMinor: ({ entries }) => entries.every(({ kind }) => kind === "noOp"),
  },
  truncated: {
    text: ({ from }, node) => `${node} deletes entry ${from} and all that follow it`,
    look: listed("refuse", "§5.3"),
    level: "debug",
  },
  committed: {
    text: ({ index }, node) => `${node}'s commit index is now ${index}`,
    look: listed("commit", "§5.3"),
    level: "debug",
    isMinor: (event, history) => history.annotationOf(event) === "onlyEmptyEntries",
  },
  applied: {
    text: ({ entries, first }, node) =>
      `${node} applies ${entriesText(entries.length)}, starting at index ${first}`,
    line({ entries, first }, node, format) {
      const [entry] = entries;
      if (entry === undefined) return undefined;
      if (entries.length > 1)
        return `${node} applies entries ${first} to ${first + entries.length - 1}`;
      return isStartEntry(entry, first)
        ? `${node} applies entry ${first}`
        : `${node} applies entry ${first}: ${entryText(entry, format)}`;
    },
    look: listed("apply", "§5.3"),
    level: "trace",
    isMinor: ({ entries }) => entries.every(({ kind }) => kind === "noOp"),
  },
  answered: {
    text({ answer }, node, format) {
      if (answer.kind !== "confirmed")
        return `${node} answers: ${clientResponseText(answer, format)}`;
      return answer.value === undefined
        ? `${node} confirms a write`
        : `${node} answers a read: ${answer.value ?? "not set"}`;
    },
    look: ({ answer }) => listed(isSuccessResponse(answer) ? "client" : "refuse", "§8"),
    level: ({ answer }) => (isSuccessResponse(answer) ? "info" : "warning"),
    isAction: false,
  },
  unanswered: {
    text: (_, node) => `${node} leaves a client without a reply`,
    look: listed("refuse", "§8"),
    level: "warning",
    isAction: false,
  },
  readRequested: {
    text: ({ reads: { length } }, node) =>
      length === 1
        ? `${node} is asked to read 1 value`
        : `${node} is asked to read ${length} values`,
    look: listed("client", "dissertation §6.4"),
    level: "debug",
    isAction: true,
  },
  transferRequested: {
    text: ({ to }, node, { nameOf }) => `${node} is asked to transfer leadership to ${nameOf(to)}`,
    look: listed("client", "dissertation §3.10"),
    level: "debug",
  },
  transferEnded: {
    text: ({ outcome }, node, format) =>
      `${node} reports on the leadership transfer: ${transferText(outcome, format)}`,
    look: ({ outcome }) =>
      outcome.kind === "steppedDown" ? routine() : listed("refuse", "dissertation §3.10"),
    level: "debug",
    isAction: false,
  },
  membershipRequested: {
    text: membershipRequestText,
    look: listed("client", "§6"),
    level: "debug",
  },
  membershipEnded: {
    text: ({ outcome }, node, format) =>
      `${node} reports on the membership change: ${membershipText(outcome, format)}`,
    look: ({ outcome }) => listed(outcome.kind === "done" ? "client" : "refuse", "§6"),
    level: "debug",
    isAction: false,
  },
  configurationChanged: {
    text: ({ index, configuration }, node, format) =>
      `${node} uses the configuration at index ${index}: ${configurationText(configuration, format)}`,
    look: listed("note", "§6"),
    level: "debug",
  },
  snapshotTaken: {
    text: ({ index }, node) => `${node} takes a snapshot of its state machine up to entry ${index}`,
    // The event `compacted` has a line instead.
    look: routine("store"),
    level: "debug",
  },
  compacted: {
    text: ({ index, logStart }, node, format) =>
      format.isOwnProgram?.() === true
        ? `${node} has entries up to ${index} that no message has shown`
        : `${node} has a snapshot up to entry ${index}; its log starts at entry ${logStart + 1}`,
    look: listed("store", "§7"),
    level: "debug",
  },
  restored: {
    text: ({ index }, node) => `${node} restores its state from the snapshot up to entry ${index}`,
    look: listed("apply", "§7"),
    level: "debug",
  },
  noticed: {
    text: ({ notice }, node) => noticeText(notice, node),
    look: listed("note"),
    level: ({ notice }) => (isExpected(notice) ? "info" : "warning"),
    isInternal: ({ notice }) => notice.kind === "logFileBegins",
  },
  sent: {
    text: ({ message, id }, _, format) => messageText(message, id, format),
    line: ({ message }, _, { nameOf }) =>
      `${nameOf(message.from)} → ${nameOf(message.to)} ${message.kind}: ${messageLabel(message)}`,
    look: ({ message }) => lookOfSent(message),
    level: "trace",
    isMinor: ({ message }) => message.kind === "RequestVote",
  },
  received: {
    text: ({ id }, node) => `${node} receives message ${id}`,
    line({ id }, _, { nameOf }, messageOf) {
      const message = messageOf(id);
      return (
        message &&
        `${nameOf(message.to)} receives ${message.kind} from ${nameOf(message.from)}: ${messageLabel(message)}`
      );
    },
    look: routine("receive"),
    level: "trace",
  },
  dropped: {
    text: (event) => `Message ${event.id} is lost: ${dropText(causeOfLoss(event))}`,
    line(event, _, format, messageOf) {
      const message = messageOf(event.id);
      if (message === undefined) return undefined;
      return event.action === undefined
        ? `${routeText(message, format)} (${messageLabel(message)}) is lost: ${dropText(causeOfLoss(event))}`
        : `${routeText(message, format)} is dropped`;
    },
    look: (event, messageOf) => lookOfLost(messageOf(event.id), causeOfLoss(event)),
    level: "trace",
    isMinor: (event) => causeOfLoss(event) === "down",
  },
  duplicated: {
    text: ({ id, copy }) => `Message ${id} is duplicated as message ${copy}`,
    line: touchedMessageLine,
    look: ({ action }) => (action === undefined ? routine("send") : listed("send")),
    level: "trace",
  },
  delayed: {
    text: ({ id }) => `Message ${id} is delayed`,
    line: touchedMessageLine,
    look: listed("clock"),
    level: "info",
  },
  linkCut: {
    text: ({ from, to }, _, { nameOf }) => `The link from ${nameOf(from)} to ${nameOf(to)} is cut`,
    look: listed("cut"),
    level: "info",
  },
  linkHealed: {
    text: ({ from, to }, _, { nameOf }) =>
      `The link from ${nameOf(from)} to ${nameOf(to)} is healed`,
    look: listed("cut"),
    level: "info",
  },
  partitioned: {
    text: ({ groups }, _, { nameOf }) =>
      `The network is partitioned: ${groups.map((group) => group.map(nameOf).join(", ")).join(" | ")}`,
    look: listed("cut"),
    level: "info",
  },
  allHealed: { text: () => "All links are healed", look: listed("cut"), level: "info" },
  disturbed: {
    text: (event, _, format) => linkFaultText(event, format),
    look: listed("cut"),
    level: "info",
  },
  paused: { text: () => "The cluster is paused", look: listed("clock"), level: "info" },
  resumed: { text: () => "The cluster resumes", look: listed("clock"), level: "info" },
  speedSet: {
    text: ({ speed }) => `The speed is now ${speed}×`,
    look: listed("clock"),
    level: "info",
  },
  nodeAdded: {
    text: ({ name }) => `${name} is added to the cluster`,
    look: listed("start"),
    level: "info",
    isInternal: () => true,
  },
  nodeRemoved: {
    text: ({ member }, _, { nameOf }) => `${nameOf(member)} is removed from the cluster`,
    look: listed("start"),
    level: "info",
  },
  // The name is that of a test, or of a cluster whose logs are played.
  testBegan: { text: ({ name }) => `Beginning of ${name}`, look: listed("start"), level: "info" },
  testEnded: {
    text({ outcome, text }) {
      if (outcome === "passed") return "The test has passed";
      return text === "" ? "The test has failed" : `The test has failed: ${text}`;
    },
    look: ({ outcome }) => listed(outcome === "passed" ? "apply" : "refuse"),
    level: "info",
  },
  refused: {
    text: ({ reason }, _, format) => `Refused: ${refusalText(reason, format)}`,
    look: listed("refuse"),
    level: "warning",
  },
};

/** True if the client got what it asked for. */
export function isSuccessResponse({ kind }: Answer): boolean {
  return kind === "committed" || kind === "read" || kind === "confirmed";
}

/** Lagging files are normal after a crash, a snapshot shortens a `.log`, and the user wants raftos files imported. */
function isExpected({ kind }: Notice): boolean {
  return kind === "fileCompleted" || kind === "logFileBegins" || kind === "imported";
}

function touchedMessageLine(
  { id, kind }: EventOfKind<"delayed" | "duplicated">,
  _: string,
  format: FormatContext,
  messageOf: MessageLookup,
): string | undefined {
  const message = messageOf(id);
  return message && `${routeText(message, format)} is ${kind}`;
}

function routeText({ kind, from, to }: Message, { nameOf }: FormatContext): string {
  return `${kind} from ${nameOf(from)} to ${nameOf(to)}`;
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

function linkFaultText({ from, to, delay, loss }: Disturbance, format: FormatContext): string {
  const name = (node: NodeId | null): string => (node === null ? "all nodes" : format.nameOf(node));
  if (delay.max === 0 && loss === 0) {
    return `Messages from ${name(from)} to ${name(to)} are back to normal`;
  }
  return `Messages from ${name(from)} to ${name(to)} take ${delay.min} to ${delay.max} ms longer, and ${Math.round(loss * 100)} % are lost`;
}
