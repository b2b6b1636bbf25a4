import { ignores, unreachable, type Message } from "../../../raft/index.ts";
import type { MessageEnvelope } from "../../../sources/scenario/index.ts";
import type { BoardMessage } from "../pages/practice/index.ts";
import { messageFields, messageLabel } from "../../../views/wording/sentences/index.ts";
import {
  formatEntryIndexRange,
  formatEntryWithIndex,
  formatRangeWithTerms,
  nodeName,
} from "../../../views/wording/narrator/index.ts";
import { voteReasonOf } from "../../../trace/index.ts";

/** A message names the command of its entry only if the logs on the board show commands, too. */
export function boardMessageOf(envelope: MessageEnvelope, showsCommands = false): BoardMessage {
  const { message, fate } = envelope;
  const { kind, from, to, term } = message;
  return {
    key: boardMessageKey(envelope),
    kind,
    from,
    to,
    term,
    success: successOf(message),
    entries: message.kind === "AppendEntries" ? message.entries.length : 0,
    says: saysOf(envelope, showsCommands),
    fields: messageFields(message, { nameOf: nodeName }),
    isDelivered: fate === "delivered",
  };
}

export function boardMessageKey({ message: { from, to }, number }: MessageEnvelope): string {
  return `${from} ${to} ${number}`;
}

function successOf(message: Message): boolean | null {
  if (message.kind === "RequestVoteReply") return message.voteGranted;
  return message.kind === "AppendEntriesReply" ? message.outcome.success : null;
}

/** The message as its sender would say it. */
function saysOf(envelope: MessageEnvelope, showsCommands: boolean): string {
  const { message } = envelope;
  const { term } = message;
  switch (message.kind) {
    case "RequestVote":
      return `Vote for me in term ${term}`;
    case "RequestVoteReply":
      return message.voteGranted ? `You have my vote in term ${term}` : refusalText(envelope);
    case "AppendEntries": {
      const { prevLogIndex, entries } = message;
      const [index, [entry]] = [prevLogIndex + 1, entries];
      if (entry === undefined) return `I still lead term ${term}`;
      const what =
        showsCommands && entries.length === 1
          ? formatEntryWithIndex({ index, entry })
          : formatRangeWithTerms(index, entries);
      return `Append ${what}`;
    }
    case "AppendEntriesReply": {
      const { outcome } = message;
      if (!outcome.success) {
        if (isReplyToOlderTerm(envelope)) return `Rejected: I am already in term ${term}`;
        const { prevLogIndex, conflictTerm } = outcome;
        return conflictTerm === null
          ? `Rejected: I have no entry ${prevLogIndex}`
          : `Rejected: my entry ${prevLogIndex} is from term ${conflictTerm}`;
      }
      if (outcome.matchIndex === 0) return `I follow you in term ${term}`;
      return `I have your log up to entry ${outcome.matchIndex}`;
    }
    default:
      return messageLabel(message);
  }
}

/** A refusal does not carry its cause. We take it from the state in which the voter got the request. */
function refusalText({ message: { term, from }, inReplyTo }: MessageEnvelope): string {
  const request = inReplyTo?.input.kind === "receive" ? inReplyTo.input.message : undefined;
  const reason =
    inReplyTo && request?.kind === "RequestVote"
      ? voteReasonOf(inReplyTo.before, request)
      : undefined;
  if (reason?.kind !== "refused") return `No vote in term ${term}`;
  const [objection] = reason.objections;
  switch (objection.kind) {
    case "old-terms-are-refused":
      return `No vote: I am already in term ${term}`;
    case "one-vote-per-term":
      return objection.rival === from
        ? `No vote in term ${term}: I voted for myself`
        : `No vote in term ${term}: I voted for ${nodeName(objection.rival)}`;
    case "up-to-date-log":
      return `No vote in term ${term}: your log is behind`;
    default:
      return unreachable(objection);
  }
}

function isReplyToOlderTerm({ message, inReplyTo }: MessageEnvelope): boolean {
  if (inReplyTo?.input.kind !== "receive") return false;
  const isOlder = inReplyTo.input.message.term < message.term;
  return isOlder && !ignores(inReplyTo.before, "old-terms-are-refused");
}

/** The message as the object of a sentence: `node1's vote request of term 2`. */
export function formatMessagePhrase(message: Message): string {
  const [from, term] = [nodeName(message.from), message.term];
  switch (message.kind) {
    case "RequestVote":
      return `${from}'s vote request of term ${term}`;
    case "RequestVoteReply":
      return message.voteGranted
        ? `${from}'s vote of term ${term}`
        : `${from}'s refusal of term ${term}`;
    case "AppendEntries": {
      const { prevLogIndex, entries } = message;
      if (entries.length === 0) return `${from}'s heartbeat of term ${term}`;
      const range = entries.every((entry) => entry.term === term)
        ? formatEntryIndexRange(prevLogIndex + 1, prevLogIndex + entries.length)
        : formatRangeWithTerms(prevLogIndex + 1, entries);
      return `${from}'s message of term ${term} with ${range}`;
    }
    case "AppendEntriesReply": {
      const { outcome } = message;
      if (!outcome.success) return `${from}'s rejection of term ${term}`;
      if (outcome.matchIndex === 0) return `${from}'s acknowledgement of term ${term}`;
      return `${from}'s acknowledgement of entry ${outcome.matchIndex}`;
    }
    default:
      return `${from}'s ${message.kind} of term ${term}`;
  }
}
