import { unreachable } from "../../raft/index.ts";
import type { Difference } from "../../sources/live/index.ts";
import { ownerText, type FormatContext } from "../../views/wording/sentences/index.ts";

/** Tells what is wrong with a node's file. The text stands after the file's name. */
export function differenceText(difference: Difference, { t, nameOf }: FormatContext): string {
  switch (difference.kind) {
    case "unreadable":
      return t("cannot be read: {0}", difference.error);
    case "gone":
      return t("is missing.");
    case "foreign":
      return t("belongs to {0}.", ownerText(difference.owner));
    case "damaged":
      return t("is damaged at line {0}.", difference.line);
    case "otherLine":
      return t("is not what the node wrote: see line {0}.", difference.line);
    case "otherVote": {
      const { term, votedFor } = difference;
      return votedFor === null
        ? t("should contain term {0} and no vote.", term)
        : t("should contain term {0} and a vote for {1}.", term, votedFor);
    }
    case "noState":
      return t("contains values that do not come from the log.");
    case "oldState":
      return t("does not match the entries that the node has applied.");
    case "lacksEntry":
      return t("is missing committed entry {0}.", difference.index);
    case "otherEntry": {
      const { index, than } = difference;
      return t("disagrees with {1} about committed entry {0}.", index, nameOf(than));
    }
    case "otherBeginning":
      return t(
        "is not what the node wrote: one of the first {0} entries was changed.",
        difference.upTo,
      );
    case "noSnapshot":
      return t("is missing, or does not cover the log up to entry {0}.", difference.upTo);
    default:
      return unreachable(difference);
  }
}
