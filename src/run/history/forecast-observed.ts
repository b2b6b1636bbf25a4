import { isQuorum, type NodeId } from "../../raft/index.ts";
import { leaderIn, type Moment } from "../../trace/index.ts";
import { ballotsOf } from "./ballots.ts";
import type { Prediction } from "./prediction.ts";
import { newestTerm } from "./condition.ts";
import { quorumShortfall } from "./quorum-shortfall.ts";
import { canRoundTrip, hasVoters, isUp, reachesQuorum } from "./reachability.ts";

// A recording of a student's program has no timers, and often no nextIndex or matchIndex. So this
// forecast uses only the nodes that are up, the links that are whole, and the votes that have arrived.

/** What comes next for a node that is up. */
export function forecastObservedNode(node: NodeId, moment: Moment): readonly Prediction[] {
  const nodeView = moment.view.nodes.get(node);
  if (nodeView === undefined) return [];
  const { currentTerm: term, configuration, role } = nodeView;
  if (role === "follower") return [];
  if (role === "candidate") {
    if (!hasVoters(nodeView)) return [];
    const ballots = ballotsOf(moment, node);
    const hasVote = (each: NodeId) => ballots?.get(each) === "granted";
    const isOpen = (each: NodeId) =>
      ballots?.get(each) === "none" && canRoundTrip(moment, node, each);
    const missing = quorumShortfall(configuration, hasVote, isOpen);
    return [
      missing === null
        ? { kind: "cannotWin", node, term }
        : { kind: "needsVotes", node, term, missing },
    ];
  }
  const newest = newestTerm(moment);
  if (newest > term) return [{ kind: "outdated", leader: node, term: newest }];
  if (!hasVoters(nodeView) || reachesQuorum(moment, node)) return [];
  const areUp = isQuorum(configuration, (each) => isUp(moment, each));
  return [{ kind: "cutOff", leader: node, by: areUp ? "links" : "nodes", stepsDown: false }];
}

/**
 * What comes next for a recorded cluster: the forecast of its leader, or else of its candidate with the newest
 * term.
 */
export function forecastObservedCluster(moment: Moment): readonly Prediction[] {
  const { view } = moment;
  const candidates = [...view.nodes.values()]
    .filter(({ id, role }) => role === "candidate" && isUp(moment, id))
    .toSorted((one, other) => other.currentTerm - one.currentTerm);
  const shown = leaderIn(view) ?? candidates[0];
  return shown === undefined ? [] : forecastObservedNode(shown.id, moment);
}
