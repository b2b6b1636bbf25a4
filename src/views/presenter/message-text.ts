import { unreachable, type Message } from "../../raft/index.ts";
import { entriesText } from "./texts.ts";
import type { Words } from "./words.ts";

export function messageText(message: Message, id: number, words: Words): string {
  const [from, to] = [words.nameOf(message.from), words.nameOf(message.to)];
  return words.say(
    "{0} → {1}, message {2} of term {3}: {4}",
    from,
    to,
    id,
    message.term,
    gist(message, words),
  );
}

/** The content of a message, without its term. */
function gist(message: Message, words: Words): string {
  switch (message.kind) {
    case "RequestVote":
      return words.say(
        "asks for a vote; its log ends at {0}, of term {1}",
        message.lastLogIndex,
        message.lastLogTerm,
      );
    case "RequestVoteReply":
      return message.voteGranted ? words.say("grants its vote") : words.say("refuses its vote");
    case "PreVote":
      return words.say(
        "asks whether it would get a vote; its log ends at {0}, of term {1}",
        message.lastLogIndex,
        message.lastLogTerm,
      );
    case "PreVoteReply":
      return message.voteGranted
        ? words.say("would vote for it")
        : words.say("would not vote for it");
    case "TimeoutNow":
      return words.say("hands the leadership over");
    case "InstallSnapshot":
      return message.done
        ? words.say("the last part of a snapshot up to {0}", message.lastIncludedIndex)
        : words.say("a part of a snapshot up to {0}", message.lastIncludedIndex);
    case "InstallSnapshotReply":
      return message.outcome.kind === "installed"
        ? words.say("has the snapshot up to {0}", message.lastIncludedIndex)
        : words.say(
            "wants the snapshot up to {0} from character {1} on",
            message.lastIncludedIndex,
            message.outcome.offset,
          );
    case "AppendEntries": {
      const { entries, prevLogIndex, leaderCommit } = message;
      return entries.length === 0
        ? words.say("a heartbeat; entries up to {0} are committed", leaderCommit)
        : words.say(
            "{0} to append after entry {1}",
            entriesText(entries.length, words),
            prevLogIndex,
          );
    }
    case "AppendEntriesReply": {
      const { outcome } = message;
      return outcome.success
        ? words.say("our logs agree up to {0}", outcome.matchIndex)
        : words.say("our logs do not agree at {0}", outcome.prevLogIndex);
    }
    case "ReadIndex":
      return words.say("asks which entries it must apply before it reads");
    case "ReadIndexReply":
      return message.index === null
        ? words.say("does not lead, so it cannot confirm the read")
        : words.say("may read once it has applied entry {0}", message.index);
    default:
      return unreachable(message);
  }
}
