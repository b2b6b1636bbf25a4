import { unreachable, type Message } from "../../../raft/index.ts";
import type { LoggedFact, LossCause } from "../../../trace/index.ts";
import type { EventIcon } from "../index.ts";

/** How an event appears in the list of events. */
export interface EventLook {
  readonly icon: EventIcon;
  readonly section: string;
  /** False if its line would only repeat others or bury them. It is then shown only at its own moment. */
  readonly isListed: boolean;
}

export function listed(icon: EventIcon, section = ""): EventLook {
  return { icon, section, isListed: true };
}

export function routine(icon: EventIcon = "note"): EventLook {
  return { icon, section: "", isListed: false };
}

export function iconOfFact(fact: LoggedFact): EventIcon {
  return fact.kind === "role" ? roleIcons[fact.role] : factIcons[fact.kind];
}

export const roleIcons = { leader: "leader", candidate: "timeout", follower: "note" } as const;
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
export function lookOfSent(message: Message): EventLook {
  switch (message.kind) {
    case "RequestVote":
      return listed("send", "§5.2");
    case "RequestVoteReply":
      // The node has voted, or its log is newer.
      return message.voteGranted ? routine("send") : listed("refuse", "§5.2, §5.4");
    case "PreVote":
      return listed("send", "dissertation §9.6");
    case "PreVoteReply":
      return message.voteGranted ? routine("send") : listed("refuse", "dissertation §9.6");
    case "TimeoutNow":
      return listed("send", "dissertation §3.10");
    case "InstallSnapshot":
      return listed("send", "§7");
    case "InstallSnapshotReply":
      return routine("send");
    case "AppendEntries":
      return routine("send");
    case "AppendEntriesReply":
      return message.outcome.success ? routine("send") : listed("refuse", "§5.3");
    case "ReadIndex":
      return listed("send", "dissertation §6.4");
    case "ReadIndexReply":
      return message.index === null ? listed("refuse", "dissertation §6.4") : routine("send");
    default:
      return unreachable(message);
  }
}

/**
 * A leader keeps sending to nodes that are down or cut off. Most of these lost messages have no
 * line.
 */
export function lookOfLost(message: Message | undefined, reason: LossCause): EventLook {
  if (reason === "byHand") return listed("lost");
  if (message === undefined || isFrequent(message)) return routine("lost");
  const isVote = message.kind === "RequestVote" || message.kind === "RequestVoteReply";
  return isVote || reason === "lost" ? listed("lost") : routine("lost");
}

/** True for heartbeats, and for replies that may answer one. They come all the time. */
function isFrequent(message: Message): boolean {
  if (message.kind === "AppendEntries") return message.entries.length === 0;
  return message.kind === "AppendEntriesReply" && message.outcome.success;
}
