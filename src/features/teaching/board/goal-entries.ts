import { lastIndex, type NodeId } from "../../../raft/index.ts";
import {
  logHolds,
  type EntryWithIndex,
  type Game,
  type WinEvidence,
} from "../../../sources/scenario/index.ts";
import type { BoardSpot } from "../pages/practice/index.ts";

/** The entry that a win is about, and the node that lacks it, has deleted it or has committed it. */
export interface GoalEntry extends EntryWithIndex {
  readonly node: NodeId;
}

/** Empty if the game is not won, or its goal is about no single entry. */
export function findGoalEntries(game: Game): readonly GoalEntry[] {
  return (game.winEvidence ?? []).flatMap((winEvidence) => findGoalEntry(winEvidence, game) ?? []);
}

export function findGoalEntry(winEvidence: WinEvidence, game: Game): GoalEntry | undefined {
  switch (winEvidence.kind) {
    case "confirmedLost":
      return { index: winEvidence.index, entry: winEvidence.entry, node: winEvidence.leader.id };
    case "confirmedOverwritten":
    case "majorityOverwritten":
      return { index: winEvidence.index, entry: winEvidence.entry, node: winEvidence.node };
    case "breaks":
      return winEvidence.finding.rule === "leader-completeness" ? lackedByLeader(game) : undefined;
    case "holds":
      return onlyApplied(winEvidence, game);
    default:
      return undefined;
  }
}

function lackedByLeader({ nodes, committed }: Game): GoalEntry | undefined {
  for (const { id: node, state } of nodes) {
    if (state?.role.kind !== "leader") continue;
    const lacked = committed.find(
      (each) => each.committedIn < state.currentTerm && !logHolds(state.log, each),
    );
    if (lacked !== undefined) return { index: lacked.index, entry: lacked.entry, node };
  }
  return undefined;
}

/** The goal is that one node applies one command. */
function onlyApplied(
  { expectation, nodes: [node, ...others] }: Extract<WinEvidence, { kind: "holds" }>,
  { nodes, committed }: Game,
): GoalEntry | undefined {
  if (expectation.kind !== "applied" || expectation.commands.length !== 1) return undefined;
  const log = nodes.find(({ id }) => id === node)?.state?.log;
  if (node === undefined || log === undefined || others.length > 0) return undefined;
  const found = committed.find(({ index, entry }) => {
    const isNamed = entry.kind === "command" && entry.command === expectation.commands[0];
    return isNamed && logHolds(log, { index, entry });
  });
  return found && { index: found.index, entry: found.entry, node };
}

/** The goal entry's node, and the copies of the entry. If none is left, the entry that has taken its place. */
export function goalEntrySpots(goalEntry: GoalEntry, { nodes }: Game): readonly BoardSpot[] {
  const { index } = goalEntry;
  const logs = nodes.map(({ id, state, disk }) => ({ id, log: (state ?? disk).log }));
  const holders = logs.filter(({ log }) => logHolds(log, goalEntry));
  const markedLogs =
    holders.length > 0
      ? holders
      : logs.filter(({ id, log }) => id === goalEntry.node && index <= lastIndex(log));
  return [
    { kind: "node", node: goalEntry.node },
    ...markedLogs.map(({ id }): BoardSpot => ({ kind: "entry", node: id, index })),
  ];
}
