import { unreachable } from "../../raft/index.ts";
import type { Difference } from "../../sources/live/index.ts";
import { ownerText, type FormatContext } from "../../views/wording/sentences/index.ts";

/** Tells what is wrong with a node's file. The text stands after the file's name. */
export function differenceText(difference: Difference, { nameOf }: FormatContext): string {
  switch (difference.kind) {
    case "unreadable":
      return `cannot be read: ${difference.error}`;
    case "gone":
      return "is missing.";
    case "foreign":
      return `belongs to ${ownerText(difference.owner)}.`;
    case "damaged":
      return `is damaged at line ${difference.line}.`;
    case "otherLine":
      return `is not what the node wrote: see line ${difference.line}.`;
    case "otherVote": {
      const { term, votedFor } = difference;
      return votedFor === null
        ? `should contain term ${term} and no vote.`
        : `should contain term ${term} and a vote for ${votedFor}.`;
    }
    case "noState":
      return "contains values that do not come from the log.";
    case "oldState":
      return "does not match the entries that the node has applied.";
    case "lacksEntry":
      return `is missing committed entry ${difference.index}.`;
    case "otherEntry": {
      const { index, than } = difference;
      return `disagrees with ${nameOf(than)} about committed entry ${index}.`;
    }
    case "otherBeginning":
      return `is not what the node wrote: one of the first ${difference.upTo} entries was changed.`;
    case "noSnapshot":
      return `is missing, or does not cover the log up to entry ${difference.upTo}.`;
    default:
      return unreachable(difference);
  }
}
