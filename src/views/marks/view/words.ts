import { unreachable } from "../../../raft/index.ts";
import type { Say } from "../../wording/index.ts";
import type { MarkedCell, Marks, MarksColumnId } from "../protocol.ts";

/** The head of a requirement's column. */
export function headOf(id: MarksColumnId, say: Say): string {
  switch (id) {
    case "leader":
      return say("Leader");
    case "crash":
      return say("Crash");
    case "majority":
      return say("Majority");
    case "partition":
      return say("Partition");
    case "entries":
      return say("Entries");
    case "agree":
      return say("Agree");
    case "rules":
      return say("Rules");
    case "practice":
      return say("Practice");
    default:
      return unreachable(id);
  }
}

/** What a requirement asks for. */
export function requirementOf(id: MarksColumnId, { entries }: Marks, say: Say): string {
  switch (id) {
    case "leader":
      return say("A leader was elected");
    case "crash":
      return say("The leader crashed, and another node took over");
    case "majority":
      return say("Without a majority no leader was elected, and after a restart one was");
    case "partition":
      return say("The network was partitioned and then healed");
    case "entries":
      return say("Entries that must be committed on every node: {0}", entries);
    case "agree":
      return say("The files of the nodes agree");
    case "rules":
      return say("No rule of Raft was broken");
    case "practice":
      return say("The puzzles are solved and the questions are answered");
    default:
      return unreachable(id);
  }
}

export function isPartlyMet({ verdict, points }: MarkedCell): boolean {
  return verdict === "missed" && points > 0;
}

export function verdictOf(cell: MarkedCell, say: Say): string {
  const { verdict } = cell;
  if (isPartlyMet(cell)) return say("partly met");
  switch (verdict) {
    case "met":
      return say("met");
    case "missed":
      return say("not met");
    case "notJudged":
      return say("cannot be checked from these files");
    default:
      return unreachable(verdict);
  }
}
