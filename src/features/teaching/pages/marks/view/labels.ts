import { unreachable } from "../../../../../raft/index.ts";
import type { Translate } from "../../../../../views/wording/index.ts";
import type { MarkedCell, Marks, MarksColumnId } from "../protocol.ts";

/** The head of a requirement's column. */
export function requirementHeading(id: MarksColumnId, t: Translate): string {
  switch (id) {
    case "leader":
      return t("Leader");
    case "crash":
      return t("Crash");
    case "majority":
      return t("Majority");
    case "partition":
      return t("Partition");
    case "entries":
      return t("Entries");
    case "agree":
      return t("Agree");
    case "rules":
      return t("Rules");
    case "practice":
      return t("Practice");
    default:
      return unreachable(id);
  }
}

/** What a requirement asks for. */
export function describeRequirement(id: MarksColumnId, { entries }: Marks, t: Translate): string {
  switch (id) {
    case "leader":
      return t("A leader was elected");
    case "crash":
      return t("The leader crashed, and another node took over");
    case "majority":
      return t("Without a majority no leader was elected, and after a restart one was");
    case "partition":
      return t("The network was partitioned and then healed");
    case "entries":
      return t("Entries that must be committed on every node: {0}", entries);
    case "agree":
      return t("The files of the nodes agree");
    case "rules":
      return t("No rule of Raft was broken");
    case "practice":
      return t("The puzzles are solved and the questions are answered");
    default:
      return unreachable(id);
  }
}

export function isPartlyMet({ verdict, points }: MarkedCell): boolean {
  return verdict === "missed" && points > 0;
}

export function formatCellVerdict(cell: MarkedCell, t: Translate): string {
  const { verdict } = cell;
  if (isPartlyMet(cell)) return t("partly met");
  switch (verdict) {
    case "met":
      return t("met");
    case "missed":
      return t("not met");
    case "notJudged":
      return t("cannot be checked from these files");
    default:
      return unreachable(verdict);
  }
}
