import {
  unreachable,
  type MembershipOutcome,
  type NodeId,
  type TransferOutcome,
} from "../../../raft/index.ts";
import type { Answer } from "../../../trace/index.ts";
import type { FormatContext } from "./format-context.ts";

/** A node's response to a client. */
export function clientResponseText(response: Answer, format: FormatContext): string {
  switch (response.kind) {
    case "committed":
      return `Entry ${response.index} of term ${response.term} is committed.`;
    case "superseded":
      return `The command was not applied: another leader's entry ${response.index} was committed instead. Submit it again.`;
    case "notLeader":
      // A leader that transfers its leadership gives this answer, too, and names no leader.
      return response.leaderId === null
        ? "It accepts no entries now, and names no leader."
        : notLeaderText(response.leaderId, format);
    case "sessionExpired":
      return "This command is too old: the cluster no longer remembers whether it was applied.";
    case "busy":
      return "The leader is not accepting entries right now. Try again in a moment.";
    case "read":
      return `The value was read as of entry ${response.index}.`;
    case "confirmed":
      return response.value === undefined
        ? "The node confirmed the write."
        : "The node has answered the read.";
    case "readRefused":
      return response.leaderId === null
        ? "The read failed: the node had no leader that could confirm the latest value."
        : `The read failed: ${format.nameOf(response.leaderId)} did not confirm the latest value in time. For that, a majority must answer the leader.`;
    default:
      return unreachable(response);
  }
}

/** How a transfer of the leadership ended. */
export function transferText(outcome: TransferOutcome, format: FormatContext): string {
  switch (outcome.kind) {
    case "steppedDown":
      // It may have lost its majority, or heard of another candidate.
      return "It has stopped leading.";
    case "timedOut":
      return `The leader gave up the transfer, because it heard of no election by ${format.nameOf(outcome.to)} in time.`;
    case "replaced":
      return "A newer leadership transfer replaced this one.";
    case "notLeader":
      return notLeaderText(outcome.leaderId, format);
    case "noPeer":
      return `${format.nameOf(outcome.to)} is already the leader, or is not a voter.`;
    default:
      return unreachable(outcome);
  }
}

/** How a change of the members ended, as a sentence. */
export function membershipText(outcome: MembershipOutcome, format: FormatContext): string {
  switch (outcome.kind) {
    case "done":
      return "The new configuration is committed.";
    case "steppedDown":
      return "The leader stepped down before it could finish the change.";
    case "timedOut":
      return `${format.nameOf(outcome.node)} did not catch up with the leader, so it did not become a voter.`;
    case "busy":
      return "The leader must first finish an earlier change of the members, or a leadership transfer. Try again later.";
    case "noVoters":
      return "No voter would be left.";
    case "notLeader":
      return notLeaderText(outcome.leaderId, format);
    default:
      return unreachable(outcome);
  }
}

/** The node that it names may have crashed, or lost its term. */
function notLeaderText(leaderId: NodeId | null, { nameOf }: FormatContext): string {
  return leaderId === null
    ? "It is not the leader, and does not know who is."
    : `It is not the leader, and believes that ${nameOf(leaderId)} is.`;
}
