import { unreachable } from "../../raft/index.ts";
import type { Difference } from "../../sources/live/index.ts";
import { ownerText, type Words } from "../../views/wording/sentences/index.ts";

/** Tells what is wrong with a node's file. The text stands after the file's name. */
export function differenceText(difference: Difference, { say, nameOf }: Words): string {
  switch (difference.kind) {
    case "unreadable":
      return say("cannot be read: {0}", difference.error);
    case "gone":
      return say("is missing.");
    case "foreign":
      return say("belongs to {0}.", ownerText(difference.owner));
    case "damaged":
      return say("is damaged at line {0}.", difference.line);
    case "otherLine":
      return say("is not what the node wrote: see line {0}.", difference.line);
    case "otherVote": {
      const { term, votedFor } = difference;
      return votedFor === null
        ? say("should contain term {0} and no vote.", term)
        : say("should contain term {0} and a vote for {1}.", term, votedFor);
    }
    case "noState":
      return say("contains values that do not come from the log.");
    case "oldState":
      return say("does not match the entries that the node has applied.");
    case "lacksEntry":
      return say("is missing committed entry {0}.", difference.index);
    case "otherEntry": {
      const { index, than } = difference;
      return say("disagrees with {1} about committed entry {0}.", index, nameOf(than));
    }
    case "otherBeginning":
      return say(
        "is not what the node wrote: one of the first {0} entries was changed.",
        difference.upTo,
      );
    case "noSnapshot":
      return say("is missing, or does not cover the log up to entry {0}.", difference.upTo);
    default:
      return unreachable(difference);
  }
}
