import {
  isVoter,
  majorityOf,
  membersIn,
  simpleConfiguration,
  type Configuration,
  type NodeId,
} from "../../../raft/index.ts";
import type { NodePicture, PanelPicture } from "../protocol/protocol.ts";

/** The leader: the node in the newest term among those that say they lead. */
export function shownLeaderIn({ nodes }: Pick<PanelPicture, "nodes">): NodePicture | undefined {
  let leader: NodePicture | undefined;
  for (const node of nodes) {
    if (node.life !== "running" || node.role !== "leader") continue;
    if (leader === undefined || node.currentTerm > leader.currentTerm) leader = node;
  }
  return leader;
}

type Cluster = Pick<PanelPicture, "members" | "nodes">;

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

/**
 * The configuration whose voters count: that of the running node with the most
 * up-to-date log (§6, §5.4.1), because a leader may be stale. All members count if no node knows a configuration, as before the
 * first one starts.
 */
export function configurationOf({ members, nodes }: Cluster): Configuration {
  let newest: NodePicture | undefined;
  for (const node of nodes) {
    if (node.life !== "running" || !hasVoters(node)) continue;
    if (newest === undefined || hasNewerLog(node, newest)) newest = node;
  }
  return newest?.configuration ?? simpleConfiguration(members.map(({ id }) => id));
}

/** The configuration in a candidate's own log. The candidate counts its votes by it. */
export function ownConfiguration(node: NodePicture, cluster: Cluster): Configuration {
  return hasVoters(node) ? node.configuration : configurationOf(cluster);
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

export function hasNewerLog(one: NodePicture, other: NodePicture): boolean {
  if (one.lastLogTerm !== other.lastLogTerm) return one.lastLogTerm > other.lastLogTerm;
  return one.lastLogIndex > other.lastLogIndex;
}
