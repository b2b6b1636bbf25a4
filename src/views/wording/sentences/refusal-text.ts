import { unreachable } from "../../../raft/index.ts";
import type { Refusal } from "../../../trace/index.ts";
import type { FormatContext } from "./format-context.ts";

/** Why an action was refused, and what the user can do about it. */
export function refusalText(reason: Refusal, format: FormatContext): string {
  switch (reason.kind) {
    case "unknownNode":
      return format.t("The cluster has no node {0}.", reason.node);
    case "notRunning":
      return format.t("{0} is not running. Restart it first.", format.nameOf(reason.node));
    case "alreadyRunning":
      return format.t("{0} is already running.", format.nameOf(reason.node));
    case "noLeader":
      return format.t("There is no leader to accept the request.");
    case "tooLong":
      return format.t("The entry is too long. The limit is {0} characters.", reason.limit);
    case "badCommand":
      return format.t("The entry is not a JSON object, so no state machine can apply it.");
    case "alreadyPaused":
      return format.t("The cluster is already paused.");
    case "notPaused":
      return format.t("The cluster is not paused.");
    case "badSpeed":
      return format.t("The speed must be between {0} and {1}.", reason.slowest, reason.fastest);
    case "linkIsCut": {
      const { from, to } = reason;
      return format.t(
        "The link from {0} to {1} is already cut.",
        format.nameOf(from),
        format.nameOf(to),
      );
    }
    case "linkIsWhole": {
      const { from, to } = reason;
      return format.t(
        "The link from {0} to {1} is not cut.",
        format.nameOf(from),
        format.nameOf(to),
      );
    }
    case "stopped":
      return format.t("The cluster was stopped.");
    case "tooMany":
      return format.t("A cluster can have at most {0} nodes.", reason.limit);
    case "inTwoGroups":
      return format.t("{0} is named twice. Put it in only one group.", format.nameOf(reason.node));
    case "notInFlight":
      return format.t("The message is no longer in flight: it has arrived or was lost.");
    case "isLeader":
      return format.t(
        "{0} is the leader, and a leader has no election timeout.",
        format.nameOf(reason.node),
      );
    case "badDelay":
      return format.t(
        "The delay must be between 0 and {0} ms, and its minimum must not exceed its maximum.",
        reason.longest,
      );
    case "badLoss":
      return format.t("The loss rate must be between 0 and 1.");
    case "notOffered":
      return format.t(
        "Raft Lab cannot do this with your own nodes. It can crash and restart them, and cut, delay and lose their messages.",
      );
    case "noClient":
      return format.t(
        'Raft Lab does not know how a client asks your nodes for this. Describe the call under "client" in raft-nodes.jsonc, or use your own client.',
      );
    case "tooFast":
      return format.t(
        "The message is no longer in flight: between your own nodes it takes less than a millisecond. Delay a link by a few seconds first, then choose a message on that link.",
      );
    case "notOneKey":
      return format.t("Your own nodes write and read one key at a time. Name exactly one key.");
    default:
      return unreachable(reason);
  }
}
