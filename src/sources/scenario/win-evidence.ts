import { membersOfCommand } from "../../cluster/index.ts";
import { unreachable, type NodeId, type RaftState } from "../../raft/index.ts";
import type { Finding } from "../../rules/index.ts";
import {
  logHolds,
  type ConfirmedCommand,
  type DuplicateApply,
  type EntryDeletion,
  type GameHistory,
} from "./game-history.ts";
import { createExpectationCheck } from "./expectation-check.ts";
import type { WinCondition, WinExpectation } from "./scenario.ts";
import type { ScenarioCluster } from "./scenario-cluster.ts";

/** The facts that make a winning condition true. */
export type WinEvidence =
  | { readonly kind: "breaks"; readonly finding: Finding }
  /** The term of `one` is not newer than that of `other`. */
  | { readonly kind: "twoLeaders"; readonly one: RaftState; readonly other: RaftState }
  | ({ readonly kind: "confirmedLost"; readonly leader: RaftState } & ConfirmedCommand)
  | ({ readonly kind: "confirmedOverwritten" | "majorityOverwritten" } & EntryDeletion)
  | {
      readonly kind: "staleRead";
      readonly node: NodeId;
      readonly name: string;
      /** As JSON; null if the node answered that the name is not set. */
      readonly value: string | null;
      readonly missed: ConfirmedCommand;
    }
  | ({ readonly kind: "appliedTwice" } & DuplicateApply)
  | { readonly kind: "voted"; readonly voter: RaftState; readonly candidate: NodeId }
  /** `nodes` are those that the expectation names; empty if it names none. */
  | {
      readonly kind: "holds";
      readonly expectation: WinExpectation;
      readonly nodes: readonly NodeId[];
    };

/** Undefined if the condition is not true now. */
export function findWinEvidence(
  condition: WinCondition,
  cluster: ScenarioCluster,
  history: GameHistory,
): WinEvidence | undefined {
  switch (condition.kind) {
    case "breaks": {
      const finding = cluster.findings.find(({ rule }) => rule === condition.check);
      return finding && { kind: "breaks", finding };
    }
    case "twoLeaders":
      return twoLeaders(leadersOf(cluster), condition.terms === "one");
    case "confirmedLost":
      return confirmedLost(leadersOf(cluster), history.confirmed);
    case "confirmedOverwritten":
      return history.confirmedDeleted && { kind: condition.kind, ...history.confirmedDeleted };
    case "majorityOverwritten":
      return history.majorityDeleted && { kind: condition.kind, ...history.majorityDeleted };
    case "staleRead":
      return staleRead(history);
    case "appliedTwice":
      return history.appliedTwice && { kind: condition.kind, ...history.appliedTwice };
    case "voted": {
      const { node, candidate } = condition;
      const voter = cluster.stateOf(node);
      return voter?.votedFor === candidate ? { kind: "voted", voter, candidate } : undefined;
    }
    case "holds": {
      const { expectation } = condition;
      if (!createExpectationCheck(expectation, cluster).holds()) return undefined;
      const isOfNodes = expectation.kind !== "committed" && expectation.kind !== "uncommitted";
      return { kind: "holds", expectation, nodes: isOfNodes ? cluster.choose(expectation.on) : [] };
    }
    default:
      return unreachable(condition);
  }
}

/** In the order of their terms. */
function leadersOf(cluster: ScenarioCluster): readonly RaftState[] {
  return cluster.members
    .flatMap((id) => cluster.stateOf(id) ?? [])
    .filter(({ role }) => role.kind === "leader")
    .toSorted((one, other) => one.currentTerm - other.currentTerm);
}

function twoLeaders(leaders: readonly RaftState[], isSameTerm: boolean): WinEvidence | undefined {
  for (const [at, one] of leaders.entries()) {
    const other = leaders
      .slice(at + 1)
      .find(({ currentTerm }) => (currentTerm === one.currentTerm) === isSameTerm);
    if (other !== undefined) return { kind: "twoLeaders", one, other };
  }
  return undefined;
}

/** A leader of an older term may lack a committed entry in correct Raft, too. So it does not count. */
function confirmedLost(
  leaders: readonly RaftState[],
  all: readonly ConfirmedCommand[],
): WinEvidence | undefined {
  for (const confirmed of all) {
    const leader = leaders.findLast(
      ({ currentTerm, log }) => currentTerm >= confirmed.confirmedIn && !logHolds(log, confirmed),
    );
    if (leader !== undefined) return { kind: "confirmedLost", leader, ...confirmed };
  }
  return undefined;
}

function staleRead({ requests }: GameHistory): WinEvidence | undefined {
  for (const { node, operation, answer, mustSee: missed } of requests) {
    if (operation.kind !== "read" || answer?.kind !== "read" || missed === undefined) continue;
    const { name } = operation;
    const { value, index } = answer;
    if (index < missed.index && value !== membersOfCommand(missed.entry.command).get(name)) {
      return { kind: "staleRead", node, name, value, missed };
    }
  }
  return undefined;
}
