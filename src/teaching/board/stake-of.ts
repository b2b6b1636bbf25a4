import { lastIndex, type NodeId } from "../../raft/index.ts";
import {
  logHolds,
  type EntryWithIndex,
  type Game,
  type WinEvidence,
} from "../../sources/scenario/index.ts";
import type { Spot } from "../../views/practice/index.ts";

/** The entry that a win is about, and the node that lacks it, has deleted it or has committed it. */
export interface EntryAtStake extends EntryWithIndex {
  readonly node: NodeId;
}

/** Empty if the game is not won, or its goal is about no single entry. */
export function stakesOf(game: Game): readonly EntryAtStake[] {
  return (game.winEvidence ?? []).flatMap((feat) => stakeOf(feat, game) ?? []);
}

export function stakeOf(feat: WinEvidence, game: Game): EntryAtStake | undefined {
  switch (feat.kind) {
    case "confirmedLost":
      return { index: feat.index, entry: feat.entry, node: feat.leader.id };
    case "confirmedOverwritten":
    case "majorityOverwritten":
      return { index: feat.index, entry: feat.entry, node: feat.node };
    case "breaks":
      return feat.finding.rule === "leader-completeness" ? lackedByLeader(game) : undefined;
    case "holds":
      return onlyApplied(feat, game);
    default:
      return undefined;
  }
}

function lackedByLeader({ nodes, committed }: Game): EntryAtStake | undefined {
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
): EntryAtStake | undefined {
  if (expectation.kind !== "applied" || expectation.commands.length !== 1) return undefined;
  const log = nodes.find(({ id }) => id === node)?.state?.log;
  if (node === undefined || log === undefined || others.length > 0) return undefined;
  const found = committed.find(({ index, entry }) => {
    const isNamed = entry.kind === "command" && entry.command === expectation.commands[0];
    return isNamed && logHolds(log, { index, entry });
  });
  return found && { index: found.index, entry: found.entry, node };
}

/** The stake's node, and the copies of its entry. If none is left, the entry that has taken its place. */
export function stakeSpots(stake: EntryAtStake, { nodes }: Game): readonly Spot[] {
  const { index } = stake;
  const logs = nodes.map(({ id, state, disk }) => ({ id, log: (state ?? disk).log }));
  const holders = logs.filter(({ log }) => logHolds(log, stake));
  const positions =
    holders.length > 0
      ? holders
      : logs.filter(({ id, log }) => id === stake.node && index <= lastIndex(log));
  return [
    { kind: "node", node: stake.node },
    ...positions.map(({ id }): Spot => ({ kind: "entry", node: id, index })),
  ];
}
