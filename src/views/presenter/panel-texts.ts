import { membersOf, shortened, valueText } from "../../cluster/index.ts";
import { unreachable, type Entry, type Message } from "../../raft/index.ts";
import type { EventIcon } from "../panel/index.ts";
import { causeOfLoss, type LossCause, type MessageOf, type TraceEvent } from "../../trace/index.ts";
import { eventText, isGranted } from "./event-text.ts";
import type { Words } from "./words.ts";
import { configurationText, dropText } from "./texts.ts";

/** The content of a message, in the few words that fit beside it. */
export function messageLabel(message: Message, words: Words): string {
  switch (message.kind) {
    case "RequestVote":
      return words.say("last {0}/t{1}", message.lastLogIndex, message.lastLogTerm);
    case "RequestVoteReply":
      return message.voteGranted ? words.say("vote granted") : words.say("vote refused");
    case "PreVote":
      return words.say("last {0}/t{1}", message.lastLogIndex, message.lastLogTerm);
    case "PreVoteReply":
      return message.voteGranted ? words.say("would vote") : words.say("would not vote");
    case "TimeoutNow":
      return words.say("stand now");
    case "InstallSnapshot":
      return words.say("snapshot up to {0}", message.lastIncludedIndex);
    case "InstallSnapshotReply":
      return message.outcome.kind === "installed"
        ? words.say("match {0}", message.lastIncludedIndex)
        : words.say("from {0} on", message.outcome.offset);
    case "AppendEntries": {
      const { prevLogIndex, entries } = message;
      const first = prevLogIndex + 1;
      if (entries.length === 0) return words.say("heartbeat");
      return entries.length === 1
        ? words.say("entry {0}", first)
        : words.say("entries {0} to {1}", first, prevLogIndex + entries.length);
    }
    case "AppendEntriesReply": {
      const { outcome } = message;
      return outcome.success
        ? words.say("match {0}", outcome.matchIndex)
        : words.say("no match at {0}", outcome.prevLogIndex);
    }
    case "ReadIndex":
      return words.say("read?");
    case "ReadIndexReply":
      return message.index === null
        ? words.say("no read")
        : words.say("read at {0}", message.index);
    default:
      return unreachable(message);
  }
}

/** The fields of a message as Figure 2 names them. */
export function messageFields(
  message: Message,
  words: Words,
): readonly (readonly [string, string])[] {
  const { term } = message;
  switch (message.kind) {
    case "RequestVote": {
      const { from, lastLogIndex, lastLogTerm } = message;
      return fields({ term, candidateId: words.nameOf(from), lastLogIndex, lastLogTerm });
    }
    case "PreVote": {
      const { from, lastLogIndex, lastLogTerm } = message;
      return fields({ term, candidateId: words.nameOf(from), lastLogIndex, lastLogTerm });
    }
    case "TimeoutNow":
      return fields({ term, leaderId: words.nameOf(message.from) });
    case "InstallSnapshot": {
      const { from, lastIncludedIndex, lastIncludedTerm, offset, data, done: isLast } = message;
      const leaderId = words.nameOf(from);
      const more = { offset, "data[]": data.length, done: isLast };
      return fields({ term, leaderId, lastIncludedIndex, lastIncludedTerm, ...more });
    }
    case "InstallSnapshotReply": {
      const { lastIncludedIndex, outcome } = message;
      const more = outcome.kind === "wanted" ? { offset: outcome.offset } : { installed: true };
      return fields({ term, lastIncludedIndex, ...more });
    }
    case "PreVoteReply":
    case "RequestVoteReply":
      return fields({ term, voteGranted: message.voteGranted });
    case "AppendEntries": {
      const { from, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
      const leaderId = words.nameOf(from);
      const count = entries.length;
      return fields({
        term,
        leaderId,
        prevLogIndex,
        prevLogTerm,
        "entries[]": count,
        leaderCommit,
        ...roundOf(message),
      });
    }
    case "AppendEntriesReply":
      return fields({ term, ...message.outcome, ...roundOf(message) });
    case "ReadIndex":
      return fields({ term });
    case "ReadIndexReply":
      return fields({ term, readIndex: message.index });
    default:
      return unreachable(message);
  }
}

/** The number of the round of heartbeats that confirms reads, if the message has one. */
function roundOf({ round }: { readonly round?: number }): Readonly<Record<string, number>> {
  return round === undefined ? {} : { round };
}

function fields(
  values: Readonly<Record<string, string | number | boolean | null>>,
): readonly (readonly [string, string])[] {
  return Object.entries(values).map(([name, value]) => [name, String(value)] as const);
}

/**
 * The texts of the entries that were shown last. The map is weak, so it keeps no long command in memory. It is
 * replaced when it is full, because adding to a large WeakMap can block the process for 100 ms.
 */
let shown = { texts: new WeakMap<Entry, string>(), count: 0 };
const mostShown = 2000;
const entryTextLength = 200;

/**
 * The content of an entry, as a user types it: `x=1`. The entry with which a leader begins its term
 * is `no-op`.
 */
export function entryText(entry: Entry, words: Words): string {
  if (entry.kind === "noOp") return "no-op";
  if (entry.kind === "configuration") {
    return words.say("members {0}", configurationText(entry.configuration, words));
  }
  let text = shown.texts.get(entry);
  if (text === undefined) {
    if (shown.count === mostShown) shown = { texts: new WeakMap(), count: 0 };
    text = commandText(entry.command);
    shown.texts.set(entry, text);
    shown.count++;
  }
  return text;
}

/** A command as a user types it. A long command is cut to `most` characters. */
export function commandText(command: string, most = entryTextLength): string {
  const members = membersOf(command);
  if (members === undefined || members.size === 0) return shortened(command, most);
  const parts: string[] = [];
  let length = 0;
  for (const [name, value] of members) {
    if (length > most) break;
    const part = `${visible(shortened(name, most))}=${valueText(value, most)}`;
    parts.push(part);
    length += part.length;
  }
  return shortened(parts.join(", "), most);
}

/** Replaces control characters, because they would turn or hide the text around them. */
function visible(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu, "�");
}

/**
 * An event as a line of the list of events. It is shorter than elsewhere, because the list has many
 * lines.
 */
export function lineText(event: TraceEvent, messageOf: MessageOf, words: Words): string {
  switch (event.kind) {
    case "sent":
      return messageLine(event.message, words);
    case "dropped": {
      const message = messageOf(event.id);
      if (message === undefined) return eventText(event, words);
      return words.say(
        "{0} is lost: {1}",
        messageLine(message, words),
        dropText(causeOfLoss(event), words),
      );
    }
    case "received": {
      const message = messageOf(event.id);
      if (message === undefined) return eventText(event, words);
      return words.say("{0} has arrived", messageLine(message, words));
    }
    case "requested": {
      const [request] = event.requests;
      if (event.requests.length !== 1 || request === undefined) return eventText(event, words);
      return words.say("{0} is given {1}", words.nameOf(event.node), commandText(request.command));
    }
    case "appended": {
      const [entry] = event.entries;
      if (event.entries.length !== 1 || entry === undefined) return eventText(event, words);
      const { node, first } = event;
      return words.say(
        "{0} appends {1} at {2}",
        words.nameOf(node),
        entryText(entry, words),
        first,
      );
    }
    case "applied": {
      const [entry] = event.entries;
      if (event.entries.length !== 1 || entry === undefined) return eventText(event, words);
      return words.say(
        "{0} applies {1}, {2}",
        words.nameOf(event.node),
        event.first,
        entryText(entry, words),
      );
    }
    case "committed":
      return words.say(
        "{0} knows that the entries up to {1} are committed",
        words.nameOf(event.node),
        event.index,
      );
    default:
      return eventText(event, words);
  }
}

function messageLine(message: Message, words: Words): string {
  const { from, to, kind } = message;
  return words.say(
    "{0} → {1} {2}: {3}",
    words.nameOf(from),
    words.nameOf(to),
    kind,
    messageLabel(message, words),
  );
}

export interface EventLook {
  readonly icon: EventIcon;
  readonly section: string;
}

/**
 * The icon and the section of an event in the list of events. Null if its line would only repeat
 * others or bury them.
 */
export function lookOf(event: TraceEvent, messageOf: MessageOf): EventLook | null {
  switch (event.kind) {
    case "started":
    case "appeared":
    case "testBegan":
      return { icon: "start", section: "" };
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
      return { icon: isGranted(event.answer) ? "client" : "refuse", section: "§8" };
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
      return null;
    default:
      return unreachable(event);
  }
}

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

export function outdatedText(words: Words): string {
  return words.say("This panel is out of date. Reopen it.");
}
