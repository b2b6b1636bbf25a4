import {
  isVoter,
  majorityOf,
  membersIn,
  type Configuration,
  type NodeId,
} from "../../../raft/index.ts";
import type { NodePicture, PanelPicture } from "../protocol/protocol.ts";

/** The picture of the node that the facts name as the leader. It may be stale. */
export function shownLeaderIn({
  nodes,
  facts,
}: Pick<PanelPicture, "nodes" | "facts">): NodePicture | undefined {
  return nodes.find(({ id }) => id === facts.leader?.id);
}

/**
 * True if we know how many nodes make a majority. The log of another program may leave out nodes
 * that never wrote a line.
 */
export function isMajorityKnown({
  source,
  nodes,
}: Pick<PanelPicture, "source" | "nodes">): boolean {
  return !source.isObserved || nodes.some(hasVoters);
}

/** The configuration in a candidate's own log. The candidate counts its votes by it. */
export function ownConfiguration(
  node: NodePicture,
  { facts }: Pick<PanelPicture, "facts">,
): Configuration {
  return hasVoters(node) ? node.configuration : facts.configuration;
}

/** How many voters of one configuration are counted, and how many are needed for a majority. */
export interface VoterCount {
  readonly counted: number;
  readonly of: number;
  readonly needed: number;
  readonly nodes: readonly NodeId[];
}

/**
 * One tally, or two for a joint configuration, where each needs its own majority. The new
 * configuration comes first.
 */
export function talliesOf(
  { voters, outgoing }: Configuration,
  isCounted: (node: NodeId) => boolean,
): readonly [VoterCount, ...VoterCount[]] {
  const tally = (nodes: readonly NodeId[]): VoterCount => ({
    counted: nodes.filter(isCounted).length,
    of: nodes.length,
    needed: majorityOf(nodes.length),
    nodes,
  });
  return outgoing.length === 0 ? [tally(voters)] : [tally(voters), tally(outgoing)];
}

/** All nodes whose copies may count. */
export function votersIn(configuration: Configuration): readonly NodeId[] {
  return membersIn(configuration).filter((id) => isVoter(configuration, id));
}

export type MembershipStatus = "voter" | "learner" | "outside";

/** Whether a node votes, only learns, or is outside the cluster. */
export function membershipStatusIn(configuration: Configuration, node: NodeId): MembershipStatus {
  if (isVoter(configuration, node)) return "voter";
  return configuration.learners.includes(node) ? "learner" : "outside";
}

function hasVoters({ configuration }: NodePicture): boolean {
  return configuration.voters.length > 0;
}
