import { unreachable, type Message } from "../../../raft/index.ts";
import type { LossCause } from "../../../trace/index.ts";
import { entriesText } from "./entry-text.ts";
import type { FormatContext } from "./format-context.ts";

export function messageText(message: Message, id: number, format: FormatContext): string {
  const [from, to] = [format.nameOf(message.from), format.nameOf(message.to)];
  return `${from} → ${to}, message ${id} in term ${message.term}: ${gist(message)}`;
}

/** The content of a message, without its term. */
function gist(message: Message): string {
  switch (message.kind) {
    case "RequestVote":
      return `asks for a vote; its log ends at index ${message.lastLogIndex}, term ${message.lastLogTerm}`;
    case "RequestVoteReply":
      return message.voteGranted ? "grants its vote" : "denies its vote";
    case "PreVote":
      return `asks whether it would get a vote; its log ends at index ${message.lastLogIndex}, term ${message.lastLogTerm}`;
    case "PreVoteReply":
      return message.voteGranted ? "would vote for it" : "would not vote for it";
    case "TimeoutNow":
      return "transfers leadership";
    case "InstallSnapshot":
      return message.done
        ? `the last chunk of a snapshot up to entry ${message.lastIncludedIndex}`
        : `a chunk of a snapshot up to entry ${message.lastIncludedIndex}`;
    case "InstallSnapshotReply":
      return message.outcome.kind === "installed"
        ? `has the snapshot up to entry ${message.lastIncludedIndex}`
        : `needs the snapshot up to entry ${message.lastIncludedIndex} from character ${message.outcome.offset} on`;
    case "AppendEntries": {
      const { entries, prevLogIndex, leaderCommit } = message;
      return entries.length === 0
        ? `a heartbeat; the commit index is ${leaderCommit}`
        : `${entriesText(entries.length)} to append after entry ${prevLogIndex}`;
    }
    case "AppendEntriesReply": {
      const { outcome } = message;
      return outcome.success
        ? `the logs match up to index ${outcome.matchIndex}`
        : `rejects the request at index ${outcome.prevLogIndex}`;
    }
    case "ReadIndex":
      return "asks which entries it must apply before it reads";
    case "ReadIndexReply":
      return message.index === null
        ? "is not the leader, so it cannot confirm the read"
        : `allows the read once entry ${message.index} is applied`;
    default:
      return unreachable(message);
  }
}

/** The content of a message, in the few words that fit beside it. */
export function messageLabel(message: Message): string {
  switch (message.kind) {
    case "RequestVote":
      return `last ${message.lastLogIndex}/t${message.lastLogTerm}`;
    case "RequestVoteReply":
      return message.voteGranted ? "vote granted" : "vote refused";
    case "PreVote":
      return `last ${message.lastLogIndex}/t${message.lastLogTerm}`;
    case "PreVoteReply":
      return message.voteGranted ? "would vote" : "would not vote";
    case "TimeoutNow":
      return "time out now";
    case "InstallSnapshot":
      return `snapshot up to ${message.lastIncludedIndex}`;
    case "InstallSnapshotReply":
      return message.outcome.kind === "installed"
        ? `match ${message.lastIncludedIndex}`
        : `needs offset ${message.outcome.offset}`;
    case "AppendEntries": {
      const { prevLogIndex, entries } = message;
      const first = prevLogIndex + 1;
      if (entries.length === 0) return "heartbeat";
      return entries.length === 1
        ? `entry ${first}`
        : `entries ${first} to ${prevLogIndex + entries.length}`;
    }
    case "AppendEntriesReply": {
      const { outcome } = message;
      return outcome.success
        ? `match ${outcome.matchIndex}`
        : `rejected at ${outcome.prevLogIndex}`;
    }
    case "ReadIndex":
      return "read?";
    case "ReadIndexReply":
      return message.index === null ? "read refused" : `read at ${message.index}`;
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
export function dropText(reason: LossCause): string {
  switch (reason) {
    case "lost":
      return "the network dropped it";
    case "cut":
      return "the link is cut";
    case "down":
      return "the receiver is down";
    case "disconnected":
      return "the connection broke";
    case "byHand":
      return "dropped by hand";
    default:
      return unreachable(reason);
  }
}
