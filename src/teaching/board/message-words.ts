import type { Message } from "../../raft/index.ts";
import type { Letter } from "../../sources/scenario/index.ts";
import type { BoardMessage } from "../../views/practice/index.ts";
import { messageFields, messageLabel } from "../../views/presenter/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { nodeName, rangeWords } from "./phrases.ts";

export function boardMessageOf(letter: Letter, say: Say): BoardMessage {
  const { message, fate } = letter;
  const { kind, from, to, term } = message;
  return {
    key: letterKey(letter),
    kind,
    from,
    to,
    term,
    success: successOf(message),
    entries: message.kind === "AppendEntries" ? message.entries.length : 0,
    says: saysOf(message, say),
    fields: messageFields(message, { say, nameOf: nodeName }),
    isDelivered: fate === "delivered",
  };
}

export function letterKey({ message: { from, to }, number }: Letter): string {
  return `${from} ${to} ${number}`;
}

function successOf(message: Message): boolean | null {
  if (message.kind === "RequestVoteReply") return message.voteGranted;
  return message.kind === "AppendEntriesReply" ? message.outcome.success : null;
}

/** The message as its sender would say it. */
function saysOf(message: Message, say: Say): string {
  const { term } = message;
  switch (message.kind) {
    case "RequestVote":
      return say("Vote for me in term {0}", term);
    case "RequestVoteReply":
      return message.voteGranted
        ? say("You have my vote in term {0}", term)
        : say("No vote; I am in term {0}", term);
    case "AppendEntries": {
      const { prevLogIndex, entries } = message;
      if (entries.length === 0) return say("I still lead term {0}", term);
      return say("Append {0}", rangeWords(prevLogIndex + 1, prevLogIndex + entries.length, say));
    }
    case "AppendEntriesReply": {
      const { outcome } = message;
      if (!outcome.success) return say("Rejected; I am in term {0}", term);
      if (outcome.matchIndex === 0) return say("I follow you in term {0}", term);
      return say("I have your log up to entry {0}", outcome.matchIndex);
    }
    default:
      return messageLabel(message, { say, nameOf: nodeName });
  }
}

/** The message as the object of a sentence: `node1's vote request of term 2`. */
export function messageWords(message: Message, say: Say): string {
  const [from, term] = [nodeName(message.from), message.term];
  switch (message.kind) {
    case "RequestVote":
      return say("{0}'s vote request of term {1}", from, term);
    case "RequestVoteReply":
      return message.voteGranted
        ? say("{0}'s vote of term {1}", from, term)
        : say("{0}'s refusal of term {1}", from, term);
    case "AppendEntries": {
      const { prevLogIndex, entries } = message;
      if (entries.length === 0) return say("{0}'s heartbeat of term {1}", from, term);
      const range = rangeWords(prevLogIndex + 1, prevLogIndex + entries.length, say);
      return say("{0}'s message of term {1} with {2}", from, term, range);
    }
    case "AppendEntriesReply": {
      const { outcome } = message;
      if (!outcome.success) return say("{0}'s rejection of term {1}", from, term);
      if (outcome.matchIndex === 0) return say("{0}'s acknowledgement of term {1}", from, term);
      return say("{0}'s acknowledgement of entry {1}", from, outcome.matchIndex);
    }
    default:
      return say("{0}'s {1} of term {2}", from, message.kind, term);
  }
}
