import {
  isJoint,
  isQuorum,
  isVoter,
  lastIndex,
  majorityOf,
  type NodeId,
  type Term,
} from "../../../raft/index.ts";
import {
  leaderIn,
  linkName,
  type ClusterView,
  type EventOf,
  type NodeView,
  type TraceEvent,
} from "../../../trace/index.ts";
import { lacksMajority } from "../event-annotations.ts";
import { canRoundTrip, canRoundTripToQuorum } from "../reachability.ts";
import { wouldVote } from "../votes.ts";
import {
  createEventGroup,
  eventTimeOf,
  withEventAdded,
  type ElectionObstacle,
  type ElectionSeries,
  type Episode,
  type TermElection,
} from "./episode.ts";

/** A node without a majority may stand all night. Its series only counts the elections before these. */
const maxElections = 12;

/** A candidacy continues the newest series, unless something other than a submit has happened since. */
export function episodesAfterCandidacy(
  episodes: readonly Episode[],
  event: EventOf<"roleChanged">,
): readonly Episode[] {
  const { node, term } = event;
  const at = episodes.findLastIndex(({ kind }) => kind !== "entries");
  const latest = episodes[at];
  if (latest !== undefined && electionsIn(latest).some((each) => each.term === term)) {
    return withElection(episodes, term, null, (election) => ({
      ...withEventAdded(election, event),
      candidates: [...election.candidates, node],
    }));
  }
  const election = electionFrom(event);
  if (latest?.kind === "elections") return episodes.with(at, appendElection(latest, election));
  return [...episodes, seriesOf(election)];
}

export function episodesAfterVote(
  episodes: readonly Episode[],
  event: EventOf<"voted">,
  view: ClusterView,
): readonly Episode[] {
  const changed = withElection(episodes, event.term, event.candidate, (election) => {
    const votes = new Map(election.votes).set(event.node, event.candidate);
    // A late vote says nothing about why the election has failed.
    const isOver = candidatesLeft(election, view).length === 0;
    const obstacle = isOver ? election.obstacle : electionObstacle({ ...election, votes }, view);
    const decidedAt = isOver ? election.decidedAt : eventTimeOf(event);
    return { ...withEventAdded(election, event), votes, obstacle, decidedAt };
  });
  // A vote may follow a restart or a heal. The failures before that must not move behind it.
  const newest = episodes.findLastIndex(({ kind }) => kind !== "entries");
  return changed.flatMap((episode, at) =>
    at < newest ? withNewObstacleApart(episodes[at], episode) : episode,
  );
}

export function episodesAfterRefusal(
  episodes: readonly Episode[],
  event: EventOf<"sent">,
  view: ClusterView,
): readonly Episode[] {
  const { term, to } = event.message;
  const changed = withElection(episodes, term, to, (election) => {
    // The refusal shows what keeps the candidates from winning now, whatever has kept them before.
    const isOver = candidatesLeft(election, view).length === 0;
    const obstacle = isOver ? null : electionObstacle(election, view);
    // An earlier obstacle must stay before the heal or the restart that has removed it.
    const isOutdated = obstacle === null && election.obstacle !== null;
    const outcome = isOutdated ? {} : { obstacle, decidedAt: eventTimeOf(event) };
    return { ...withEventAdded(election, event), ...outcome };
  });
  return changed.flatMap((episode, at) => withNewObstacleApart(episodes[at], episode));
}

/** If the last election of a series has got another obstacle, the earlier ones keep their row and their reason. */
function withNewObstacleApart(before: Episode | undefined, after: Episode): readonly Episode[] {
  if (before?.kind !== "elections" || after.kind !== "elections") return [after];
  const [old, last] = [before.newest.at(-1)?.obstacle ?? null, after.newest.at(-1)];
  if (last === undefined || old === null || old === last.obstacle || after.newest.length === 1)
    return [after];
  return [{ ...after, newest: after.newest.slice(0, -1) }, seriesOf(last)];
}

function seriesOf(election: TermElection): ElectionSeries {
  const { seq, time } = election;
  return { kind: "elections", seq, time, newest: [election], earlier: 0, earlierObstacles: [] };
}

export function episodesAfterVoteRequest(
  episodes: readonly Episode[],
  request: EventOf<"sent">,
): readonly Episode[] {
  const { term, from } = request.message;
  return withElection(episodes, term, from, (election) => ({
    ...withEventAdded(election, request),
    request,
  }));
}

/** A message for which no socket opens is dropped directly after it is sent. */
export function episodesAfterDisconnection(
  episodes: readonly Episode[],
  event: EventOf<"dropped">,
  view: ClusterView,
): readonly Episode[] {
  const { message } =
    episodes
      .flatMap(electionsIn)
      .map(({ request }) => request)
      .find((request) => request?.id === event.id && request.seq === event.seq - 1) ?? {};
  if (message === undefined) return episodes;
  return withElection(episodes, message.term, message.from, (election) => {
    const unconnected = [...election.unconnected, linkName(message.from, message.to)];
    const obstacle = electionObstacle({ ...election, unconnected }, view);
    return {
      ...withEventAdded(election, event),
      unconnected,
      obstacle,
      decidedAt: eventTimeOf(event),
    };
  });
}

/** Adds an event that decides nothing, such as a new term. */
export function episodesAfterElectionEvent(
  episodes: readonly Episode[],
  event: TraceEvent,
  term: Term,
  candidate: NodeId | null,
): readonly Episode[] {
  return withElection(episodes, term, candidate, (election) => withEventAdded(election, event));
}

/** The election leaves its series, and becomes an episode of its own. */
export function episodesAfterWin(
  episodes: readonly Episode[],
  event: EventOf<"roleChanged">,
  { id, log, configuration }: NodeView,
): readonly Episode[] {
  const election = episodes
    .flatMap(electionsIn)
    .findLast((each) => matchesElection(each, event.term, id));
  const { voters } = configuration;
  const seen = [...(election?.votes.values() ?? [])].filter((candidate) => candidate === id).length;
  // Without the winner's own vote, the run began in the middle of the election.
  const canCount =
    election?.votes.has(id) === true && !isJoint(configuration) && voters.includes(id);
  const won: Episode = {
    ...(election === undefined ? electionFrom(event) : withEventAdded(election, event)),
    kind: "won",
    winner: id,
    wonAt: eventTimeOf(event),
    // A candidate becomes leader with the vote that completes its majority (§5.2). A faulty one may have fewer.
    winningVotes: canCount ? Math.min(seen, majorityOf(voters.length)) : null,
    index: lastIndex(log) + 1,
  };
  // Restarted nodes may elect a third candidate in a term whose vote had looked split.
  const corrected = (other: TermElection) =>
    other.term === event.term && other.obstacle === "splitVote"
      ? { ...other, obstacle: null }
      : other;
  const others = episodes.flatMap((episode): readonly Episode[] => {
    if (episode.kind !== "elections") return episode === election ? [] : [episode];
    const newest = episode.newest.filter((each) => each !== election).map(corrected);
    const first = episode.earlier > 0 ? episode : newest[0];
    return first === undefined ? [] : [{ ...episode, seq: first.seq, time: first.time, newest }];
  });
  return [...others, won].toSorted((one, other) => one.seq - other.seq);
}

export function candidatesLeft(
  { candidates, term }: TermElection,
  { nodes }: ClusterView,
): readonly NodeId[] {
  return candidates.filter((id) => {
    const node = nodes.get(id);
    return node?.life.kind === "running" && node.role === "candidate" && node.currentTerm === term;
  });
}

/** Why none of the candidates can win in this view; null if one can, or if the reason is another. */
export function electionObstacle(
  { candidates, votes, term, unconnected }: TermElection,
  view: ClusterView,
): ElectionObstacle | null {
  const nodes = candidates.flatMap((id) => view.nodes.get(id) ?? []);
  /** Whether a quorum has voted for the candidate, or is in its reach and passes the test. */
  const hasQuorum = (candidate: NodeView, isWilling: (voter: NodeView) => boolean) =>
    isQuorum(candidate.configuration, (id) => {
      const voter = view.nodes.get(id);
      if (votes.get(id) === candidate.id) return true;
      if (unconnected.includes(linkName(candidate.id, id))) return false;
      return voter !== undefined && canRoundTrip({ view }, candidate.id, id) && isWilling(voter);
    });
  const canWin = (node: NodeView) => hasQuorum(node, (voter) => wouldVote(voter, node, term));
  if (nodes.length === 0) return null;
  // While they have a leader, the nodes ignore a removed one, and never compare its log (§6).
  const isMember = (node: NodeView) =>
    isQuorum(node.configuration, (id) =>
      isVoter((view.nodes.get(id) ?? node).configuration, node.id),
    );
  if (leaderIn(view) !== undefined && !nodes.some(isMember)) return "removed";
  if (nodes.some(canWin)) return null;
  if (nodes.every((node) => lacksMajority(node, view))) return "noMajorityUp";
  const inReach = nodes.filter((node) => canRoundTripToQuorum(view, node));
  if (inReach.length === 0) return "noMajorityReached";
  const connected = inReach.filter((node) => hasQuorum(node, () => true));
  if (connected.length === 0) return "noConnection";
  if (connected.length < nodes.length) return null;
  const electable = nodes.filter((node) => hasQuorum(node, (voter) => wouldVote(voter, node)));
  // A voter in a newer term refuses before it compares the logs (§5.1).
  const isHeard = (node: NodeView) => hasQuorum(node, (voter) => voter.currentTerm <= term);
  if (electable.length === 0 && nodes.some(isHeard))
    return nodes.every(isHeard) ? "logBehind" : null;
  const isInTime = (node: NodeView) =>
    hasQuorum(node, (voter) => voter.currentTerm <= term && wouldVote(voter, node));
  if (!electable.some(isInTime)) return "termBehind";
  // These candidates may not have heard yet that a third one has won.
  const isWon = [...view.nodes.values()].some(
    ({ currentTerm, role }) => currentTerm === term && role === "leader",
  );
  return nodes.length > 1 && !isWon ? "splitVote" : "votesTaken";
}

/** Notes what has ended a candidacy. That is why a lone candidate has failed, if nothing kept it from winning. */
export function episodesAfterCandidacyEnd(
  episodes: readonly Episode[],
  event: EventOf<"crashed" | "failed" | "roleChanged">,
): readonly Episode[] {
  const { node } = event;
  const election = episodes.flatMap(electionsIn).findLast((each) => each.candidates.includes(node));
  if (election === undefined || election.candidates.length > 1 || election.obstacle !== null)
    return episodes;
  // In its own term, a candidate follows the winner, or goes back to asking for pre-votes.
  if (event.kind === "roleChanged" && event.term === election.term) return episodes;
  const obstacle = event.kind === "roleChanged" ? "overtaken" : "crashed";
  const decidedAt = eventTimeOf(event);
  return withElection(episodes, election.term, node, (each) => ({ ...each, obstacle, decidedAt }));
}

function electionFrom(event: EventOf<"roleChanged">): TermElection {
  return {
    ...createEventGroup(event),
    term: event.term,
    candidates: [event.node],
    votes: new Map(),
    request: null,
    unconnected: [],
    obstacle: null,
    decidedAt: eventTimeOf(event),
  };
}

function appendElection(series: ElectionSeries, election: TermElection): ElectionSeries {
  const all = [...series.newest, election];
  const dropped = all.slice(0, -maxElections).map(({ obstacle }) => obstacle);
  return {
    ...series,
    newest: all.slice(-maxElections),
    earlier: series.earlier + dropped.length,
    earlierObstacles: [...new Set([...series.earlierObstacles, ...dropped])],
  };
}

function electionsIn(episode: Episode): readonly TermElection[] {
  if (episode.kind === "won") return [episode];
  return episode.kind === "elections" ? episode.newest : [];
}

/** The sides of a partition may reach the same term at different times, so the candidate matters too. */
function matchesElection(election: TermElection, term: Term, candidate: NodeId | null): boolean {
  return election.term === term && (candidate === null || election.candidates.includes(candidate));
}

function withElection(
  episodes: readonly Episode[],
  term: Term,
  candidate: NodeId | null,
  change: (election: TermElection) => TermElection,
): readonly Episode[] {
  const isWanted = (election: TermElection) => matchesElection(election, term, candidate);
  const at = episodes.findLastIndex((each) => electionsIn(each).some(isWanted));
  const episode = episodes[at];
  if (episode?.kind === "won") return episodes.with(at, { ...episode, ...change(episode) });
  if (episode?.kind !== "elections") return episodes;
  const newest = episode.newest.map((each) => (isWanted(each) ? change(each) : each));
  return episodes.with(at, { ...episode, newest });
}
