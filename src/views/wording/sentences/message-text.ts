import { unreachable, type Message } from "../../../raft/index.ts";
import type { LossCause } from "../../../trace/index.ts";
import { entriesText } from "./entry-text.ts";
import type { FormatContext } from "./format-context.ts";

export function messageText(message: Message, id: number, format: FormatContext): string {
  const [from, to] = [format.nameOf(message.from), format.nameOf(message.to)];
  return format.t(
    "{0} → {1}, message {2} in term {3}: {4}",
    from,
    to,
    id,
    message.term,
    gist(message, format),
  );
}

/** The content of a message, without its term. */
function gist(message: Message, format: FormatContext): string {
  switch (message.kind) {
    case "RequestVote":
      return format.t(
        "asks for a vote; its log ends at index {0}, term {1}",
        message.lastLogIndex,
        message.lastLogTerm,
      );
    case "RequestVoteReply":
      return message.voteGranted ? format.t("grants its vote") : format.t("denies its vote");
    case "PreVote":
      return format.t(
        "asks whether it would get a vote; its log ends at index {0}, term {1}",
        message.lastLogIndex,
        message.lastLogTerm,
      );
    case "PreVoteReply":
      return message.voteGranted
        ? format.t("would vote for it")
        : format.t("would not vote for it");
    case "TimeoutNow":
      return format.t("transfers leadership");
    case "InstallSnapshot":
      return message.done
        ? format.t("the last chunk of a snapshot up to entry {0}", message.lastIncludedIndex)
        : format.t("a chunk of a snapshot up to entry {0}", message.lastIncludedIndex);
    case "InstallSnapshotReply":
      return message.outcome.kind === "installed"
        ? format.t("has the snapshot up to entry {0}", message.lastIncludedIndex)
        : format.t(
            "needs the snapshot up to entry {0} from character {1} on",
            message.lastIncludedIndex,
            message.outcome.offset,
          );
    case "AppendEntries": {
      const { entries, prevLogIndex, leaderCommit } = message;
      return entries.length === 0
        ? format.t("a heartbeat; the commit index is {0}", leaderCommit)
        : format.t(
            "{0} to append after entry {1}",
            entriesText(entries.length, format),
            prevLogIndex,
          );
    }
    case "AppendEntriesReply": {
      const { outcome } = message;
      return outcome.success
        ? format.t("the logs match up to index {0}", outcome.matchIndex)
        : format.t("rejects the request at index {0}", outcome.prevLogIndex);
    }
    case "ReadIndex":
      return format.t("asks which entries it must apply before it reads");
    case "ReadIndexReply":
      return message.index === null
        ? format.t("is not the leader, so it cannot confirm the read")
        : format.t("allows the read once entry {0} is applied", message.index);
    default:
      return unreachable(message);
  }
}

/** The content of a message, in the few words that fit beside it. */
export function messageLabel(message: Message, format: FormatContext): string {
  switch (message.kind) {
    case "RequestVote":
      return format.t("last {0}/t{1}", message.lastLogIndex, message.lastLogTerm);
    case "RequestVoteReply":
      return message.voteGranted ? format.t("vote granted") : format.t("vote refused");
    case "PreVote":
      return format.t("last {0}/t{1}", message.lastLogIndex, message.lastLogTerm);
    case "PreVoteReply":
      return message.voteGranted ? format.t("would vote") : format.t("would not vote");
    case "TimeoutNow":
      return format.t("time out now");
    case "InstallSnapshot":
      return format.t("snapshot up to {0}", message.lastIncludedIndex);
    case "InstallSnapshotReply":
      return message.outcome.kind === "installed"
        ? format.t("match {0}", message.lastIncludedIndex)
        : format.t("needs offset {0}", message.outcome.offset);
    case "AppendEntries": {
      const { prevLogIndex, entries } = message;
      const first = prevLogIndex + 1;
      if (entries.length === 0) return format.t("heartbeat");
      return entries.length === 1
        ? format.t("entry {0}", first)
        : format.t("entries {0} to {1}", first, prevLogIndex + entries.length);
    }
    case "AppendEntriesReply": {
      const { outcome } = message;
      return outcome.success
        ? format.t("match {0}", outcome.matchIndex)
        : format.t("rejected at {0}", outcome.prevLogIndex);
    }
    case "ReadIndex":
      return format.t("read?");
    case "ReadIndexReply":
      return message.index === null
        ? format.t("read refused")
        : format.t("read at {0}", message.index);
    default:
      return unreachable(message);
  }
}

/** The fields of a message as Figure 2 names them. */
export function messageFields(
  message: Message,
  format: FormatContext,
): readonly (readonly [string, string])[] {
  const { term } = message;
  switch (message.kind) {
    case "RequestVote": {
      const { from, lastLogIndex, lastLogTerm } = message;
      return fields({ term, candidateId: format.nameOf(from), lastLogIndex, lastLogTerm });
    }
    case "PreVote": {
      const { from, lastLogIndex, lastLogTerm } = message;
      return fields({ term, candidateId: format.nameOf(from), lastLogIndex, lastLogTerm });
    }
    case "TimeoutNow":
      return fields({ term, leaderId: format.nameOf(message.from) });
    case "InstallSnapshot": {
      const { from, lastIncludedIndex, lastIncludedTerm, offset, data, done: isLast } = message;
      const leaderId = format.nameOf(from);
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
      const leaderId = format.nameOf(from);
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

/** Why a message did not arrive. The text is the end of a sentence about the message. */
export function dropText(reason: LossCause, format: FormatContext): string {
  switch (reason) {
    case "lost":
      return format.t("the network dropped it");
    case "cut":
      return format.t("the link is cut");
    case "down":
      return format.t("the receiver is down");
    case "disconnected":
      return format.t("the connection broke");
    case "byHand":
      return format.t("dropped by hand");
    default:
      return unreachable(reason);
  }
}
