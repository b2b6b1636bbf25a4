import {
  isQuorum,
  isVoter,
  lastIndex,
  majorityOf,
  termAt,
  type Configuration,
  type LogIndex,
  type NodeId,
} from "../../raft/index.ts";
import {
  fateByCommits,
  isObserved,
  leaderIn,
  partitionSides,
  unstartedNodeView,
  type ClusterView,
  type DirectedLink,
  type Moment,
  type NodeView,
} from "../../trace/index.ts";
import { certainLog } from "./copies.ts";
import { authoritativeLeaderIn, effectiveConfiguration, newerLogFirst } from "./entry-status.ts";
import { deadLinksAmong, hasVoters } from "./reachability.ts";
import { isStaleLeaderIn } from "./stale-leader.ts";

/** What Raft's rules say about the cluster at one moment. It is plain data, so a page draws it without deciding anything. */
export interface ClusterFacts {
  /** Of the nodes that act as leaders, the one in the newest term. It may be stale. */
  readonly leader: LeaderFacts | null;
  readonly staleLeaders: readonly NodeId[];
  /** The configuration whose voters count. */
  readonly configuration: Configuration;
  /** The links over which nothing arrives: they are cut, or lose every message. */
  readonly deadLinks: readonly DirectedLink[];
  /** Empty while every node reaches every other one, directly or through others. */
  readonly sides: readonly PartitionSide[];
  /** The running nodes that a quorum of their own configuration can answer. */
  readonly connected: readonly NodeId[];
  /** How many more crashes the cluster survives. Null if no voter reaches a quorum even now. */
  readonly tolerance: { readonly crashes: number; readonly mayBeMore: boolean } | null;
  /** The node with whose log all others are compared. */
  readonly reference: NodeId | null;
  /** From this index on, a node's entries can never be committed. Missing if it has none, or if that is not certain. */
  readonly firstDoomed: Readonly<Record<NodeId, LogIndex>>;
}

export interface LeaderFacts {
  readonly id: NodeId;
  /** Null if a majority can store the leader's entries. */
  readonly obstacle: CommitObstacle | null;
}

export type CommitObstacle =
  /** Too few nodes are up, even without dead links. */
  | { readonly kind: "tooFewUp" }
  /** The leader is on a side without a majority, together with the running `others`, or alone. */
  | { readonly kind: "apart"; readonly others: readonly NodeId[] }
  /** The leader's side has a majority, but the leader itself can talk with too few voters. */
  | { readonly kind: "reachesTooFew" }
  /** These nodes in reach reject the leader's entries (§5.1). */
  | { readonly kind: "newerTerms"; readonly nodes: readonly NodeId[] };

export interface PartitionSide {
  /** In the order of the members. */
  readonly nodes: readonly NodeId[];
  /** Its running nodes are a quorum. */
  readonly isMajority: boolean;
}

/** `furthest` is the node that has committed most. It is null if the nodes may break Raft's rules. */
export function clusterFacts(
  moment: Pick<Moment, "view" | "timing">,
  members: readonly NodeId[],
  furthest: NodeView | null,
): ClusterFacts {
  const { view } = moment;
  const nodes = members.map((id) => {
    const node = view.nodes.get(id) ?? unstartedNodeView(id);
    // We do not know what another program has saved.
    return isObserved(moment) ? node : { ...node, log: certainLog(node) };
  });
  const configuration = effectiveConfiguration({ view }, members);
  const deadLinks = deadLinksAmong(members, view);
  const running = nodes.filter(({ life }) => life.kind === "running");
  const network = networkOf(running, deadLinks);
  const sides = partitionSides(members, deadLinks);
  const cluster = { running, network, configuration, sides };
  const leader = leaderIn(view);
  const isStale = (node: NodeView) =>
    isStaleLeaderIn(view, node, hasVoters(node) ? node.configuration : configuration);
  return {
    leader: leader === undefined ? null : { id: leader.id, obstacle: obstacleOf(leader, cluster) },
    staleLeaders: idsOf(running.filter(isStale)),
    configuration,
    deadLinks,
    sides: sides.map((side) => ({
      nodes: side,
      isMajority: isQuorum(configuration, (id) => side.includes(id) && network.isUp(id)),
    })),
    connected: idsOf(
      running.filter((node) => isQuorum(node.configuration, network.answers(node.id))),
    ),
    tolerance: toleranceOf(cluster, deadLinks.length > linksBetween(sides, members.length)),
    reference: referenceIn(view, nodes)?.id ?? null,
    firstDoomed: furthest === null ? {} : firstDoomedIndexes(nodes, furthest),
  };
}

interface Cluster {
  readonly running: readonly NodeView[];
  readonly network: Network;
  readonly configuration: Configuration;
  readonly sides: readonly (readonly NodeId[])[];
}

interface Network {
  readonly isUp: (node: NodeId) => boolean;
  /** Whether another node is up, and messages pass between the two in both directions. */
  readonly answers: (node: NodeId) => (other: NodeId) => boolean;
}

/** Each node is asked about each other one, so the links are looked up only once. */
function networkOf(running: readonly NodeView[], deadLinks: readonly DirectedLink[]): Network {
  const up = new Set(idsOf(running));
  const unlinked = new Map(running.map(({ id }) => [id, new Set<NodeId>()]));
  for (const { from, to } of deadLinks) {
    unlinked.get(from)?.add(to);
    unlinked.get(to)?.add(from);
  }
  return {
    isUp: (node) => up.has(node),
    answers: (node) => (other) => up.has(other) && unlinked.get(node)?.has(other) !== true,
  };
}

function obstacleOf(
  leader: NodeView,
  { running, network, configuration, sides }: Cluster,
): CommitObstacle | null {
  if (!isQuorum(configuration, network.isUp)) return { kind: "tooFewUp" };
  const isInReach = network.answers(leader.id);
  if (!isQuorum(configuration, isInReach)) {
    const side = sides.find((each) => each.includes(leader.id));
    return side === undefined || isQuorum(configuration, (id) => side.includes(id))
      ? { kind: "reachesTooFew" }
      : { kind: "apart", others: side.filter((id) => id !== leader.id && network.isUp(id)) };
  }
  const nodes = idsOf(
    running.filter(({ id, currentTerm }) => isInReach(id) && currentTerm > leader.currentTerm),
  );
  const isWilling = (id: NodeId) => isInReach(id) && !nodes.includes(id);
  return isQuorum(configuration, isWilling) ? null : { kind: "newerTerms", nodes };
}

/**
 * With dead links inside a side (`isUneven`), it matters which node crashes: one may be the only one that reaches the
 * others. Only single crashes are tried then.
 */
function toleranceOf(
  { running, network, configuration }: Cluster,
  isUneven: boolean,
): ClusterFacts["tolerance"] {
  const up = idsOf(running);
  const voters = up.filter((id) => isVoter(configuration, id));
  const spare = Math.max(
    -1,
    ...voters.map((id) => spareVoters(configuration, network.answers(id))),
  );
  if (spare < 0) return null;
  if (!isUneven) return { crashes: spare, mayBeMore: false };
  const canLeadWithout = (crashed: NodeId) => (node: NodeId) =>
    node !== crashed &&
    isQuorum(configuration, (id) => id !== crashed && network.answers(node)(id));
  return up.every((crashed) => voters.some(canLeadWithout(crashed)))
    ? { crashes: 1, mayBeMore: spareVoters(configuration, network.isUp) > 1 }
    : { crashes: 0, mayBeMore: false };
}

/** How many more voters are counted than a majority needs. In a joint configuration, the scarcer majority decides (§6). */
function spareVoters(
  { voters, outgoing }: Configuration,
  isCounted: (node: NodeId) => boolean,
): number {
  const spareOf = (all: readonly NodeId[]) => all.filter(isCounted).length - majorityOf(all.length);
  return Math.min(spareOf(voters), outgoing.length === 0 ? Infinity : spareOf(outgoing));
}

function linksBetween(sides: Cluster["sides"], members: number): number {
  return sides.reduce((sum, { length }) => sum + length * (members - length), 0);
}

/** The leader, or else the node with the most up-to-date log (§5.4.1). A played log may not show the leader's entries. */
function referenceIn(view: ClusterView, nodes: readonly NodeView[]): NodeView | undefined {
  const leader = authoritativeLeaderIn(view);
  if (leader !== undefined && leader.logged === undefined) return leader;
  return nodes.toSorted(newerLogFirst)[0];
}

function firstDoomedIndexes(
  nodes: readonly NodeView[],
  furthest: NodeView,
): ClusterFacts["firstDoomed"] {
  const firstDoomed: Record<NodeId, LogIndex> = {};
  for (const node of nodes) {
    const { log } = node;
    const isDoomed = (index: LogIndex) => {
      const entry = { index, term: termAt(log, index) ?? 0 };
      const fateBy = (witness: NodeView) => fateByCommits(witness.log, witness.commitIndex, entry);
      const fate = fateBy(furthest);
      // Another node may still have the committed entry that a snapshot has replaced here.
      return fate === "forgotten"
        ? nodes.some((witness) => fateBy(witness) === "doomed")
        : fate === "doomed";
    };
    // Every entry after a doomed one is doomed, too, so a binary search finds the first.
    let [low, high] = [Math.max(log.start, node.commitIndex) + 1, lastIndex(log) + 1];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (isDoomed(middle)) high = middle;
      else low = middle + 1;
    }
    if (low <= lastIndex(log)) firstDoomed[node.id] = low;
  }
  return firstDoomed;
}

function idsOf(nodes: readonly NodeView[]): readonly NodeId[] {
  return nodes.map(({ id }) => id);
}
