import {
  majorityOf,
  isJoint,
  isQuorum,
  isVoter,
  lastIndex,
  lastTerm,
  newestConfiguration,
  openConfigurations,
  progressOf,
  termAt,
  unreachable,
  type Configuration,
  type LogIndex,
  type NodeId,
  type RaftState,
} from "../../raft/index.ts";
import { isObserved, leaderIn, type Moment } from "../../trace/index.ts";
import { ballotsOf } from "./ballots.ts";
import { predictArrivals, type Arrival } from "./predict-arrivals.ts";
import type { Coming } from "./coming.ts";
import { missingOf } from "./missing.ts";
import { forecastObservedCluster, forecastObservedNode } from "./forecast-observed.ts";
import { canRoundTrip, hasVoters, isUp, reachesQuorum } from "./reach.ts";
import { configurationIn, type EntryStatus } from "./entry-status.ts";

/** What must happen next before the state of one node changes. */
export function forecastNode(node: NodeId, moment: Moment): readonly Coming[] {
  const state = moment.states.get(node);
  if (state === undefined) {
    return isUp(moment, node) ? forecastObservedNode(node, moment) : [{ kind: "down", node }];
  }
  const { role } = state;
  switch (role.kind) {
    case "follower":
      return forecastFollower(state, moment);
    case "candidate":
      return forecastCandidate(state, moment);
    case "leader":
      return forecastLeader(state, moment);
    default:
      return unreachable(role);
  }
}

/** What must happen next before the cluster has a leader, or before the leader commits an entry. */
export function forecastCluster(moment: Moment): readonly Coming[] {
  const { view, states } = moment;
  if (view.nodes.size === 0) return [];
  if (isObserved(moment) && ![...view.nodes.values()].some(hasVoters)) {
    return forecastObservedCluster(moment);
  }
  const configuration = configurationIn(moment);
  if (!isQuorum(configuration, (node) => isUp(moment, node))) {
    return [{ kind: "needsNodes", count: countOf(configuration, moment) }];
  }
  if (![...view.nodes.keys()].some((node) => reachesQuorum(moment, node))) {
    return [{ kind: "apart" }];
  }
  if (isObserved(moment)) return forecastObservedCluster(moment);
  const able = [...states.values()].filter(({ id }) => reachesQuorum(moment, id));
  const leader = leaderIn(view);
  const leading = able.find(({ id }) => id === leader?.id);
  if (leading !== undefined) return forecastLeader(leading, moment);
  const strandedLeader = leader && states.get(leader.id);
  const stranded: readonly Coming[] =
    strandedLeader === undefined ? [] : [cutOff(strandedLeader, moment)];
  const next = nextToLead(able);
  return next === undefined ? stranded : [...stranded, ...forecastNode(next.id, moment)];
}

/** What comes next for one entry: what it still needs to be committed, or what will replace it. */
export function forecastEntry({ index, verdict }: EntryStatus, moment: Moment): readonly Coming[] {
  if (isObserved(moment)) return [];
  switch (verdict.kind) {
    case "committed": {
      const running = [...moment.states.values()];
      const unaware = running.filter(({ commitIndex }) => commitIndex < index);
      return [{ kind: "final", index, unaware: unaware.map(({ id }) => id) }];
    }
    case "nowhere":
      return [];
    case "leaderLacks":
      return [{ kind: "replaced", leader: verdict.leader, index }];
    case "noLeader":
      return forecastCluster(moment);
    case "spreading":
    case "uncounted":
    case "olderTerm": {
      const leader = moment.states.get(verdict.leader);
      return leader === undefined ? [] : forecastLeader(leader, moment, index);
    }
    default:
      return unreachable(verdict);
  }
}

function forecastFollower(state: RaftState, moment: Moment): readonly Coming[] {
  const { id: node, currentTerm, electionDeadline, extensions } = state;
  const { change, renewal } = predictArrivals(state, moment);
  const arriving = change === null ? [] : [arrives(state, change)];
  if (renewal !== null) {
    const isSame = change?.at === renewal.at;
    return [...(isSame ? [] : [{ kind: "renewed", node, arrival: renewal } as const]), ...arriving];
  }
  const mayStand = openConfigurations(state).some((each) => isVoter(each, node));
  if (!mayStand) return [...arriving, { kind: "learns", node }];
  const term = (change?.term ?? currentTerm) + 1;
  const asks = extensions.preVote;
  return [...arriving, { kind: "stands", node, term, at: electionDeadline, asks }];
}

function forecastCandidate(state: RaftState, moment: Moment): readonly Coming[] {
  const { id: node, currentTerm: term, electionDeadline: at, extensions } = state;
  const { change } = predictArrivals(state, moment);
  if (change !== null) return [arrives(state, change)];
  const ballots = ballotsOf(moment, node);
  const configuration = newestConfiguration(state);
  const hasVote = (each: NodeId) => ballots?.get(each) === "granted";
  const isOpen = (each: NodeId) =>
    ballots?.get(each) === "none" && canRoundTrip(moment, node, each);
  const missing = missingOf(configuration, hasVote, isOpen);
  const stands = { kind: "stands", node, term: term + 1, at, asks: extensions.preVote } as const;
  return [
    missing === null
      ? { kind: "cannotWin", node, term }
      : { kind: "needsVotes", node, term, missing },
    stands,
  ];
}

/** What must happen next before the leader commits the entry at `wanted`. */
function forecastLeader(
  state: RaftState,
  moment: Moment,
  wanted: LogIndex = state.commitIndex + 1,
): readonly Coming[] {
  const { id: leader, currentTerm } = state;
  const { change } = predictArrivals(state, moment);
  const arriving = change === null ? [] : [arrives(state, change)];
  if (change !== null && (change.role !== "leader" || change.commitIndex >= wanted)) {
    return arriving;
  }
  const terms = [...moment.states.values()].map((other) => other.currentTerm);
  const newest = Math.max(...terms);
  if (newest > currentTerm) return [...arriving, { kind: "outdated", leader, term: newest }];
  return [...arriving, commitOf(state, moment, wanted)];
}

/**
 * What the leader still needs before it can commit the entry at `wanted` and all earlier ones (§5.3,
 * §5.4.2).
 */
function commitOf(state: RaftState, moment: Moment, wanted: LogIndex): Coming {
  const { id: leader, log, commitIndex, savedIndex, role, currentTerm: term } = state;
  const first = commitIndex + 1;
  if (first > lastIndex(log)) {
    return reachesQuorum(moment, leader) ? { kind: "idle", leader } : cutOff(state, moment);
  }
  if (lastTerm(log) !== term) return { kind: "needsOwnEntry", leader, first, term };
  let index = Math.max(first, wanted);
  while (termAt(log, index) !== term) index++;
  const matchIndex = (node: NodeId) => {
    if (node === leader) return savedIndex;
    return role.kind === "leader" ? (progressOf(role, node)?.matchIndex ?? 0) : 0;
  };
  const hasIt = (node: NodeId) => matchIndex(node) >= index;
  const isOpen = (node: NodeId) => !hasIt(node) && canRoundTrip(moment, leader, node);
  const missing = missingOf(newestConfiguration(state), hasIt, isOpen);
  return missing === null
    ? cutOff(state, moment)
    : { kind: "needsCopies", leader, first, index, missing };
}

function cutOff(state: RaftState, moment: Moment): Coming {
  const areUp = isQuorum(newestConfiguration(state), (node) => isUp(moment, node));
  const by = areUp ? "links" : "nodes";
  return { kind: "cutOff", leader: state.id, by, stepsDown: state.extensions.checkQuorum };
}

function countOf(
  configuration: Configuration,
  moment: Moment,
): { readonly up: number; readonly of: number; readonly needed: number } | null {
  if (isJoint(configuration)) return null;
  const { voters } = configuration;
  const up = voters.filter((node) => isUp(moment, node)).length;
  return { up, of: voters.length, needed: majorityOf(voters.length) };
}

/**
 * The node that will probably lead next: the candidate with the newest term, or else the voter whose
 * election timeout ends first.
 */
function nextToLead(able: readonly RaftState[]): RaftState | undefined {
  const candidates = able.filter(({ role }) => role.kind === "candidate");
  const others = able.filter((state) => {
    const { role, id } = state;
    return role.kind === "follower" && openConfigurations(state).some((each) => isVoter(each, id));
  });
  return (
    candidates.toSorted((one, other) => other.currentTerm - one.currentTerm)[0] ??
    others.toSorted((one, other) => one.electionDeadline - other.electionDeadline)[0]
  );
}

function arrives({ id, currentTerm, role, commitIndex }: RaftState, arrival: Arrival): Coming {
  const was = { term: currentTerm, role: role.kind, commitIndex };
  return { kind: "arrives", node: id, was, arrival };
}
