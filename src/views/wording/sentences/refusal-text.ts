import { unreachable } from "../../../raft/index.ts";
import type { Refusal } from "../../../trace/index.ts";
import type { Words } from "./words.ts";

/** Why an action was refused, and what the user can do about it. */
export function refusalText(reason: Refusal, words: Words): string {
  switch (reason.kind) {
    case "unknownNode":
      return words.t("The cluster has no node {0}.", reason.node);
    case "notRunning":
      return words.t("{0} is not running. Restart it first.", words.nameOf(reason.node));
    case "alreadyRunning":
      return words.t("{0} is already running.", words.nameOf(reason.node));
    case "noLeader":
      return words.t(
        "There is no leader to accept the entry. A leader can be elected once a majority of the nodes is running.",
      );
    case "tooLong":
      return words.t("The entry is too long. The limit is {0} characters.", reason.limit);
    case "badCommand":
      return words.t("The entry is not a JSON object, so no state machine can apply it.");
    case "alreadyPaused":
      return words.t("The cluster is already paused.");
    case "notPaused":
      return words.t("The cluster is not paused.");
    case "badSpeed":
      return words.t("The speed must be between {0} and {1}.", reason.slowest, reason.fastest);
    case "linkIsCut": {
      const { from, to } = reason;
      return words.t(
        "The link from {0} to {1} is already cut.",
        words.nameOf(from),
        words.nameOf(to),
      );
    }
    case "linkIsWhole": {
      const { from, to } = reason;
      return words.t("The link from {0} to {1} is not cut.", words.nameOf(from), words.nameOf(to));
    }
    case "stopped":
      return words.t("The cluster was stopped.");
    case "tooMany":
      return words.t("A cluster can have at most {0} nodes.", reason.limit);
    case "inTwoGroups":
      return words.t("{0} is named twice. Put it in only one group.", words.nameOf(reason.node));
    case "notInFlight":
      return words.t("The message is no longer in flight: it has arrived or was lost.");
    case "isLeader":
      return words.t(
        "{0} is the leader, and a leader has no election timeout.",
        words.nameOf(reason.node),
      );
    case "badDelay":
      return words.t(
        "The delay must be between 0 and {0} ms, and its minimum must not exceed its maximum.",
        reason.longest,
      );
    case "badLoss":
      return words.t("The loss rate must be between 0 and 1.");
    case "notOffered":
      return words.t(
        "Raft Lab cannot do this with your own nodes. It can crash and restart them, and cut, delay and lose their messages.",
      );
    case "noClient":
      return words.t(
        'Raft Lab does not know how a client asks your nodes for this. Describe the call under "client" in raft-nodes.jsonc, or use your own client.',
      );
    case "tooFast":
      return words.t(
        "The message is no longer in flight: between your own nodes it takes less than a millisecond. Delay a link by a few seconds first, then choose a message on that link.",
      );
    case "notOneKey":
      return words.t("Your own nodes write and read one key at a time. Name exactly one key.");
    default:
      return unreachable(reason);
  }
}
