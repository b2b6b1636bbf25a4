import { isQuorum, majorityOf, type Configuration, type NodeId } from "../../../raft/index.ts";
import { leaderIn, type ClusterView } from "../../../trace/index.ts";
import type { LiveClusterStatus } from "./progress.ts";

/** The state of a running cluster, as far as it decides what the student can do next. */
export function currentClusterStatus(
  view: ClusterView,
  nameOf: (node: NodeId) => string,
): LiveClusterStatus {
  const nodes = [...view.nodes.values()];
  const isUp = (node: NodeId): boolean => view.nodes.get(node)?.life.kind === "running";
  const leader = leaderIn(view);
  const follower = nodes.findLast(({ id }) => isUp(id) && id !== leader?.id);
  return {
    isPaused: view.paused,
    hasCutLinks: view.cutLinks.size > 0 || view.disturbances.some(({ loss }) => loss >= 1),
    hasMajority: nodes.some(({ id, configuration }) => isUp(id) && isQuorum(configuration, isUp)),
    canLoseNode:
      leader !== undefined &&
      isQuorum(leader.configuration, (node) => node !== leader.id && isUp(node)),
    running: nodes.filter(({ id }) => isUp(id)).length,
    crashesToLoseMajority: Math.max(
      0,
      ...(leader === undefined ? nodes : [leader]).map(({ configuration }) =>
        crashesToLoseMajority(configuration, isUp),
      ),
    ),
    leader: leader === undefined ? null : nameOf(leader.id),
    follower: follower && nameOf(follower.id),
    down: nodes.filter(({ id }) => !isUp(id)).map(({ id }) => nameOf(id)),
  };
}

/** A joint configuration needs both of its majorities, so the weaker one decides. */
function crashesToLoseMajority(
  { voters, outgoing }: Configuration,
  isUp: (node: NodeId) => boolean,
): number {
  const groups = outgoing.length === 0 ? [voters] : [voters, outgoing];
  return Math.min(...groups.map((ids) => ids.filter(isUp).length - majorityOf(ids.length) + 1));
}
