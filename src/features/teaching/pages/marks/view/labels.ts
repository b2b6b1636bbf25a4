import { unreachable } from "../../../../../raft/index.ts";
import type { MarkedCell, Marks, MarksColumnId } from "../protocol.ts";

/** The head of a requirement's column. */
export function requirementHeading(id: MarksColumnId): string {
  switch (id) {
    case "leader":
      return "Leader";
    case "crash":
      return "Crash";
    case "majority":
      return "Majority";
    case "partition":
      return "Partition";
    case "entries":
      return "Entries";
    case "agree":
      return "Agree";
    case "rules":
      return "Rules";
    case "practice":
      return "Practice";
    default:
      return unreachable(id);
  }
}

/** What a requirement asks for. */
export function describeRequirement(id: MarksColumnId, { entries }: Marks): string {
  switch (id) {
    case "leader":
      return "A leader was elected";
    case "crash":
      return "The leader crashed, and another node took over";
    case "majority":
      return "Without a majority no leader was elected, and after a restart one was";
    case "partition":
      return "The network was partitioned and then healed";
    case "entries":
      return `Entries that must be committed on every node: ${entries}`;
    case "agree":
      return "The files of the nodes agree";
    case "rules":
      return "No rule of Raft was broken";
    case "practice":
      return "The puzzles are solved and the questions are answered";
    default:
      return unreachable(id);
  }
}

export function isPartlyMet({ verdict, points }: MarkedCell): boolean {
  return verdict === "missed" && points > 0;
}

export function formatCellVerdict(cell: MarkedCell): string {
  const { verdict } = cell;
  if (isPartlyMet(cell)) return "partly met";
  switch (verdict) {
    case "met":
      return "met";
    case "missed":
      return "not met";
    case "notJudged":
      return "cannot be checked from these files";
    default:
      return unreachable(verdict);
  }
}
