import { ignores, unreachable, type Message } from "../../../raft/index.ts";
import type { MessageEnvelope } from "../../../sources/scenario/index.ts";
import type { BoardMessage } from "../pages/practice/index.ts";
import { messageFields, messageLabel } from "../../../views/wording/sentences/index.ts";
import type { Translate } from "../../../views/wording/index.ts";
import {
  formatEntryIndexRange,
  formatEntryWithIndex,
  formatRangeWithTerms,
  nodeName,
} from "../../../views/wording/narrator/index.ts";
import { voteReasonOf } from "../../../trace/index.ts";

/** A message names the command of its entry only if the logs on the board show commands, too. */
export function boardMessageOf(
  envelope: MessageEnvelope,
  t: Translate,
  showsCommands = false,
): BoardMessage {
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
    says: saysOf(envelope, showsCommands, t),
    fields: messageFields(message, { t, nameOf: nodeName }),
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
function saysOf(envelope: MessageEnvelope, showsCommands: boolean, t: Translate): string {
  const { message } = envelope;
  const { term } = message;
  switch (message.kind) {
    case "RequestVote":
      return t("Vote for me in term {0}", term);
    case "RequestVoteReply":
      return message.voteGranted
        ? t("You have my vote in term {0}", term)
        : refusalText(envelope, t);
    case "AppendEntries": {
      const { prevLogIndex, entries } = message;
      const [index, [entry]] = [prevLogIndex + 1, entries];
      if (entry === undefined) return t("I still lead term {0}", term);
      const what =
        showsCommands && entries.length === 1
          ? formatEntryWithIndex({ index, entry }, t)
          : formatRangeWithTerms(index, entries, t);
      return t("Append {0}", what);
    }
    case "AppendEntriesReply": {
      const { outcome } = message;
      if (!outcome.success) {
        if (isReplyToOlderTerm(envelope)) return t("Rejected: I am already in term {0}", term);
        const { prevLogIndex, conflictTerm } = outcome;
        return conflictTerm === null
          ? t("Rejected: I have no entry {0}", prevLogIndex)
          : t("Rejected: my entry {0} is from term {1}", prevLogIndex, conflictTerm);
      }
      if (outcome.matchIndex === 0) return t("I follow you in term {0}", term);
      return t("I have your log up to entry {0}", outcome.matchIndex);
    }
    default:
      return messageLabel(message, { t, nameOf: nodeName });
  }
}

/** A refusal does not carry its cause. We take it from the state in which the voter got the request. */
function refusalText(
  { message: { term, from }, inReplyTo }: MessageEnvelope,
  t: Translate,
): string {
  const request = inReplyTo?.input.kind === "receive" ? inReplyTo.input.message : undefined;
  const reason =
    inReplyTo && request?.kind === "RequestVote"
      ? voteReasonOf(inReplyTo.before, request)
      : undefined;
  if (reason?.kind !== "refused") return t("No vote in term {0}", term);
  const [objection] = reason.objections;
  switch (objection.kind) {
    case "old-terms-are-refused":
      return t("No vote: I am already in term {0}", term);
    case "one-vote-per-term":
      return objection.rival === from
        ? t("No vote in term {0}: I voted for myself", term)
        : t("No vote in term {0}: I voted for {1}", term, nodeName(objection.rival));
    case "up-to-date-log":
      return t("No vote in term {0}: your log is behind", term);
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
export function formatMessagePhrase(message: Message, t: Translate): string {
  const [from, term] = [nodeName(message.from), message.term];
  switch (message.kind) {
    case "RequestVote":
      return t("{0}'s vote request of term {1}", from, term);
    case "RequestVoteReply":
      return message.voteGranted
        ? t("{0}'s vote of term {1}", from, term)
        : t("{0}'s refusal of term {1}", from, term);
    case "AppendEntries": {
      const { prevLogIndex, entries } = message;
      if (entries.length === 0) return t("{0}'s heartbeat of term {1}", from, term);
      const range = entries.every((entry) => entry.term === term)
        ? formatEntryIndexRange(prevLogIndex + 1, prevLogIndex + entries.length, t)
        : formatRangeWithTerms(prevLogIndex + 1, entries, t);
      return t("{0}'s message of term {1} with {2}", from, term, range);
    }
    case "AppendEntriesReply": {
      const { outcome } = message;
      if (!outcome.success) return t("{0}'s rejection of term {1}", from, term);
      if (outcome.matchIndex === 0) return t("{0}'s acknowledgement of term {1}", from, term);
      return t("{0}'s acknowledgement of entry {1}", from, outcome.matchIndex);
    }
    default:
      return t("{0}'s {1} of term {2}", from, message.kind, term);
  }
}
