import { unreachable } from "../../../raft/index.ts";
import type { Refusal } from "../../../trace/index.ts";
import type { FormatContext } from "./format-context.ts";

/** Why an action was refused, and what the user can do about it. */
export function refusalText(reason: Refusal, format: FormatContext): string {
  switch (reason.kind) {
    case "unknownNode":
      return `The cluster has no node ${reason.node}.`;
    case "notRunning":
      return `${format.nameOf(reason.node)} is not running. Restart it first.`;
    case "alreadyRunning":
      return `${format.nameOf(reason.node)} is already running.`;
    case "noLeader":
      return "There is no leader to accept the request.";
    case "tooLong":
      return `The entry is too long. The limit is ${reason.limit} characters.`;
    case "badCommand":
      return "The entry is not a JSON object, so no state machine can apply it.";
    case "alreadyPaused":
      return "The cluster is already paused.";
    case "notPaused":
      return "The cluster is not paused.";
    case "badSpeed":
      return `The speed must be between ${reason.slowest} and ${reason.fastest}.`;
    case "linkIsCut": {
      const { from, to } = reason;
      return `The link from ${format.nameOf(from)} to ${format.nameOf(to)} is already cut.`;
    }
    case "linkIsWhole": {
      const { from, to } = reason;
      return `The link from ${format.nameOf(from)} to ${format.nameOf(to)} is not cut.`;
    }
    case "stopped":
      return "The cluster was stopped.";
    case "tooMany":
      return `A cluster can have at most ${reason.limit} nodes.`;
    case "inTwoGroups":
      return `${format.nameOf(reason.node)} is named twice. Put it in only one group.`;
    case "notInFlight":
      return "The message is no longer in flight: it has arrived or was lost.";
    case "isLeader":
      return `${format.nameOf(reason.node)} is the leader, and a leader has no election timeout.`;
    case "badDelay":
      return `The delay must be between 0 and ${reason.longest} ms, and its minimum must not exceed its maximum.`;
    case "badLoss":
      return "The loss rate must be between 0 and 1.";
    case "notOffered":
      return "Raft Lab cannot do this with your own nodes. It can crash and restart them, and cut, delay and lose their messages.";
    case "noClient":
      return 'Raft Lab does not know how a client asks your nodes for this. Describe the call under "client" in raft-nodes.jsonc, or use your own client.';
    case "tooFast":
      return "The message is no longer in flight: between your own nodes it takes less than a millisecond. Delay a link by a few seconds first, then choose a message on that link.";
    case "notOneKey":
      return "Your own nodes write and read one key at a time. Name exactly one key.";
    default:
      return unreachable(reason);
  }
}
