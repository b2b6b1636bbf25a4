import {
  lastIndex,
  newestConfiguration,
  type Configuration,
  type Effect,
  type MembershipOutcome,
  type RaftNode,
} from "../../../src/raft/index.ts";
import { acknowledge, leaderRole, receive, saved, step, vote, wake } from "./cases.ts";

// Short forms for tests of membership changes: what is requested, and what comes of it.

export function change(
  node: RaftNode,
  { add = [], remove = [], as = "voters" }: RequestedChange,
): readonly Effect[] {
  return step(node, { kind: "changeMembership", add, remove, as });
}

export interface RequestedChange {
  readonly add?: readonly string[];
  readonly remove?: readonly string[];
  readonly as?: "voters" | "learners";
}

/**
 * Saves everything that the leader has now, on the leader and on these nodes; on B and C if none
 * are named.
 */
export function commit(node: RaftNode, ...on: readonly string[]): readonly Effect[] {
  const index = lastIndex(node.state.log);
  const effects = [...saved(node)];
  for (const peer of on.length > 0 ? on : ["B", "C"]) {
    if (node.state.role.kind === "leader") effects.push(...acknowledge(node, peer, index));
  }
  return effects.filter(({ kind }) => kind === "membershipEnded" || kind === "send");
}

export function outcomesIn(effects: readonly Effect[]): readonly MembershipOutcome[] {
  return effects.flatMap((effect) => (effect.kind === "membershipEnded" ? [effect.outcome] : []));
}

export function formatConfiguration(node: RaftNode): string {
  const { voters, outgoing, learners } = newestConfiguration(node.state);
  const old = outgoing.length === 0 ? "" : `${outgoing.join("")} → `;
  const learning = learners.length === 0 ? "" : ` +${learners.join("")}`;
  return `${old}${voters.join("")}${learning}`;
}

/** B, the leader of `term`, appends a configuration to A's log. */
export function appendConfiguration(
  node: RaftNode,
  configuration: Configuration,
  term: number,
  leaderCommit = 0,
): void {
  const { log } = node.state;
  receive(node, {
    kind: "AppendEntries",
    from: "B",
    to: "A",
    term,
    prevLogIndex: lastIndex(log),
    prevLogTerm: 1,
    entries: [{ kind: "configuration", term, configuration }],
    leaderCommit,
  });
  saved(node);
}

/** The state of a node that uses this configuration, committed or not. */
export function stateWithConfiguration(
  voters: readonly string[],
  outgoing: readonly string[],
  learners: readonly string[] = [],
) {
  return { configurations: [{ index: 1, configuration: { voters, outgoing, learners } }] };
}

/** Makes A, the leader of B and C, begin to add some nodes and to remove others. */
export function enterJoint(
  node: RaftNode,
  add: readonly string[],
  remove: readonly string[],
): void {
  change(node, { add, remove });
  commit(node);
  for (const newcomer of add) acknowledge(node, newcomer, lastIndex(node.state.log));
}

export function elect(node: RaftNode, ...voters: readonly string[]): void {
  wake(node, node.nextDeadline);
  saved(node);
  for (const voter of voters) vote(node, voter);
  leaderRole(node);
}
