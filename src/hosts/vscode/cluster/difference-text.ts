import { l10n } from "vscode";
import { unreachable } from "../../../raft/index.ts";
import type { Difference } from "../../../sources/live/index.ts";
import { ownerText, type Words } from "../../../views/wording/sentences/index.ts";

/** Tells what is wrong with a node's file. The text stands after the file's name. */
export function differenceText(difference: Difference, { nameOf }: Words): string {
  switch (difference.kind) {
    case "unreadable":
      return l10n.t("cannot be read: {0}", difference.error);
    case "gone":
      return l10n.t("is missing.");
    case "foreign":
      return l10n.t("belongs to {0}.", ownerText(difference.owner));
    case "damaged":
      return l10n.t("is damaged at line {0}.", difference.line);
    case "otherLine":
      return l10n.t("is not what the node wrote: see line {0}.", difference.line);
    case "otherVote": {
      const { term, votedFor } = difference;
      return votedFor === null
        ? l10n.t("should hold term {0} and no vote.", term)
        : l10n.t("should hold term {0} and a vote for {1}.", term, votedFor);
    }
    case "noState":
      return l10n.t("holds values that do not come from the log.");
    case "oldState":
      return l10n.t("does not match the entries that the node has applied.");
    case "lacksEntry":
      return l10n.t("is missing committed entry {0}.", difference.index);
    case "otherEntry": {
      const { index, than } = difference;
      return l10n.t("disagrees with {1} about committed entry {0}.", index, nameOf(than));
    }
    case "otherBeginning":
      return l10n.t(
        "is not what the node wrote: one of the first {0} entries was changed.",
        difference.upTo,
      );
    case "noSnapshot":
      return l10n.t("is missing, or does not cover the log up to entry {0}.", difference.upTo);
    default:
      return unreachable(difference);
  }
}
