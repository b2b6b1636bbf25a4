import { lastIndex, lastTerm, termAt, type NodeId, type Term } from "../../../raft/index.ts";
import {
  leaderIn,
  unstartedNodeView,
  type ClusterEvent,
  type ClusterView,
  type EventOf,
  type MessageId,
  type NodeEvent,
  type NodeView,
  type TraceEvent,
} from "../../../trace/index.ts";
import type { FateEvidence } from "../entry-fate.ts";
import { canRoundTrip, hasVoters } from "../reachability.ts";
import {
  episodesAfterCandidacy,
  episodesAfterCandidacyEnd,
  episodesAfterDisconnection,
  episodesAfterElectionEvent,
  episodesAfterRefusal,
  episodesAfterVote,
  episodesAfterVoteRequest,
  episodesAfterWin,
} from "./elections.ts";
import {
  episodesAfterCommit,
  episodesAfterLogEvent,
  episodesAfterRequest,
  episodesAfterSubmit,
  findPendingEntries,
  unsureHolders,
} from "./entries.ts";
import { createEventGroup, maxEpisodeEvents, withEventAdded, type Episode } from "./episode.ts";
import { createRestartEpisode, episodesAfterCatchUp, holdsAllCommitted } from "./restarts.ts";
import { createDeletionEpisode } from "./deletions.ts";

/**
 * The newest episodes at one moment. The value never changes, so it knows nothing of later events. Episodes
 * need every event, and are true only of nodes that keep Raft's rules.
 */
export interface Episodes extends FateEvidence {
  /** Oldest first. */
  readonly list: readonly Episode[];
  /** The nodes that have missed committed entries because of a fault, and have not caught up. */
  readonly behind: readonly NodeId[];
  /** The newest request that has reached a leader. Its answer may wait for the disk until the node has another role. */
  readonly requestToLeader: EventOf<"requested"> | null;
  /** The granted votes that are under way, with their terms. */
  readonly votesInFlight: readonly { readonly id: MessageId; readonly term: Term }[];
}

/** Older episodes stay only while a log has uncommitted entries of theirs, or may get them back. */
const maxEpisodes = 60;
/** The events of one command come within this time. */
const mergeWindowMillis = 100;

export function initialEpisodes(view: ClusterView): Episodes {
  const nodes = [...view.nodes.values()];
  const entryTerms = nodes.map(({ log }) => lastTerm(log));
  const newest = Math.max(0, ...entryTerms);
  return {
    list: [],
    behind: [],
    requestToLeader: null,
    votesInFlight: [],
    view,
    furthest: nodes.reduce(maxByCommitIndex, unstartedNodeView("")),
    entryTerms,
    // The newest leader knows which of its own entries are committed.
    inheritedTerm: leaderIn(view)?.currentTerm === newest ? newest - 1 : newest,
  };
}

/** `view` is the one after the event. After a heartbeat, the result is the same object. */
export function episodesAfter(earlier: Episodes, event: TraceEvent, view: ClusterView): Episodes {
  const isToLeader = event.kind === "requested" && view.nodes.get(event.node)?.role === "leader";
  const before = isToLeader
    ? { ...earlier, requestToLeader: event }
    : withVotesInFlight(earlier, event);
  const node = event.node === null ? undefined : view.nodes.get(event.node);
  const all =
    event.node === null
      ? afterClusterEvent(before.list, event, view)
      : afterNodeEvent(before, event, node ?? unstartedNodeView(event.node), view);
  if (all === before.list && view === before.view) return before;
  const list = all.length > before.list.length ? withoutOldest(all, view) : all;
  const after = { ...before, list, view, furthest: maxByCommitIndex(before.furthest, node) };
  return node === undefined
    ? after
    : withCatchUps(withTerms(after, event, node, before.view), event, node);
}

/** Follows the granted votes. One that arrives after its term gets an episode, because nothing else shows it. */
function withVotesInFlight(episodes: Episodes, event: TraceEvent): Episodes {
  const { list, votesInFlight, view } = episodes;
  if (event.kind === "sent") {
    const { id, message } = event;
    const isVote = message.kind === "RequestVoteReply" && message.voteGranted;
    return isVote
      ? { ...episodes, votesInFlight: [...votesInFlight, { id, term: message.term }] }
      : episodes;
  }
  if (event.kind !== "received" && event.kind !== "dropped") return episodes;
  const vote = votesInFlight.find(({ id }) => id === event.id);
  if (vote === undefined) return episodes;
  const isLate =
    event.kind === "received" && vote.term < (view.nodes.get(event.node)?.currentTerm ?? 0);
  return {
    ...episodes,
    list:
      isLate && !isTouched(list, event.id) ? withoutOldest(appendEpisode(list, event), view) : list,
    votesInFlight: votesInFlight.filter((each) => each !== vote),
  };
}

/** Notes the terms of which entries exist: those of a new leader, and those on a disk at its first start. */
function withTerms(
  episodes: Episodes,
  event: TraceEvent,
  node: NodeView,
  before: ClusterView,
): Episodes {
  const hasWon = event.kind === "roleChanged" && event.role === "leader";
  const isFirstStart =
    event.kind === "started" && !hasVoters(before.nodes.get(node.id) ?? unstartedNodeView(node.id));
  if (!hasWon && !isFirstStart) return episodes;
  const { furthest, entryTerms, inheritedTerm } = episodes;
  const term = hasWon ? node.currentTerm : lastTerm(node.log);
  const committedTerm = termAt(furthest.log, furthest.commitIndex) ?? 0;
  return {
    ...episodes,
    entryTerms: [...entryTerms.filter((each) => each > committedTerm), term],
    inheritedTerm: hasWon ? inheritedTerm : Math.max(inheritedTerm, term),
  };
}

/** Notes the nodes that fall behind, and adds an episode when one of them has caught up. */
function withCatchUps(episodes: Episodes, event: TraceEvent, node: NodeView): Episodes {
  const { list, view, furthest, behind } = episodes;
  const withBehind = (nodes: readonly NodeView[]) => {
    const added = nodes.filter(
      (each) => !behind.includes(each.id) && !holdsAllCommitted(each, furthest),
    );
    return { ...episodes, behind: [...behind, ...added.map(({ id }) => id)] };
  };
  if (event.kind === "started") return withBehind([node]);
  if (event.kind === "committed" && node === furthest)
    return withBehind(
      [...view.nodes.values()].filter(({ id }) => !canRoundTrip({ view }, node.id, id)),
    );
  const bySnapshot = event.kind === "restored";
  const hasGrown = bySnapshot || event.kind === "appended";
  const hasCaughtUp = hasGrown && behind.includes(node.id) && holdsAllCommitted(node, furthest);
  if (!hasCaughtUp && !bySnapshot) return episodes;
  const index = bySnapshot ? event.index : lastIndex(node.log);
  const catchUp: Episode = {
    ...createEventGroup(event),
    kind: "catchUp",
    node: node.id,
    index,
    bySnapshot,
  };
  return {
    ...episodes,
    list: [...list, catchUp],
    behind: hasCaughtUp ? behind.filter((id) => id !== node.id) : behind,
  };
}

function maxByCommitIndex(one: NodeView, other: NodeView | undefined): NodeView {
  return other !== undefined && other.commitIndex > one.commitIndex ? other : one;
}

function withoutOldest(list: readonly Episode[], view: ClusterView): readonly Episode[] {
  const isPending = (episode: Episode) =>
    episode.kind === "entries" &&
    (findPendingEntries(episode, view) !== undefined || unsureHolders(episode, view).length > 0);
  return list.filter((episode, at) => at >= list.length - maxEpisodes || isPending(episode));
}

function afterNodeEvent(
  before: Episodes,
  event: NodeEvent,
  node: NodeView,
  view: ClusterView,
): readonly Episode[] {
  const { list, furthest } = before;
  const old = before.view.nodes.get(node.id);
  switch (event.kind) {
    case "started":
      // A node that knows no members is started to be added. The request for that gets the row.
      if (old === undefined && !hasVoters(node)) return list;
      return old === undefined
        ? mergeOrAppendEpisode(list, event, Infinity)
        : [...list, createRestartEpisode(event, node, furthest)];
    case "crashed":
    case "failed": {
      const wasCandidate = old?.role === "candidate" && old.life.kind === "running";
      const ended = wasCandidate ? episodesAfterCandidacyEnd(list, event) : list;
      return appendEpisode(episodesAfterCatchUp(ended, event, node), event);
    }
    case "roleChanged":
      if (event.role === "candidate") return episodesAfterCandidacy(list, event);
      if (event.role === "leader") return episodesAfterWin(list, event, node);
      return old?.role === "leader"
        ? appendEpisode(list, event)
        : episodesAfterElectionEvent(
            episodesAfterCandidacyEnd(list, event),
            event,
            event.term,
            null,
          );
    case "requested":
      return episodesAfterRequest(list, event);
    case "received":
      return afterMessageEnd(list, event);
    case "voted":
      return episodesAfterVote(list, event, view);
    case "termChanged":
      return episodesAfterElectionEvent(list, event, event.term, null);
    case "sent":
      return afterSent(list, event, node, view);
    case "appended":
    case "applied": {
      const { kind, first, entries } = event;
      if (kind === "appended" && node.role === "leader" && entries[0]?.kind !== "noOp")
        return episodesAfterSubmit(list, event);
      return episodesAfterLogEvent(
        episodesAfterCatchUp(list, event, node),
        event,
        node.log,
        first,
        first + entries.length - 1,
      );
    }
    case "committed": {
      const decided =
        event.index > furthest.commitIndex ? episodesAfterCommit(list, event, node, view) : list;
      const from = (old?.commitIndex ?? 0) + 1;
      return episodesAfterLogEvent(
        episodesAfterCatchUp(decided, event, node),
        event,
        node.log,
        from,
        event.index,
      );
    }
    case "truncated": {
      const whole = old ?? node;
      const caughtUp = episodesAfterCatchUp(list, event, node);
      return [
        ...episodesAfterLogEvent(caughtUp, event, whole.log, event.from, Infinity),
        ...createDeletionEpisode(event, whole, furthest),
      ];
    }
    case "compacted":
    case "restored":
      return episodesAfterCatchUp(list, event, node);
    case "answered": {
      const { answer, isFollowed } = event;
      if (answer.kind === "committed")
        return episodesAfterLogEvent(list, event, node.log, answer.index, answer.index);
      if (answer.kind === "notLeader" && isFollowed !== true)
        return afterRefusal(before, event, node);
      return answer.kind === "superseded" || isFollowed === true
        ? list
        : mergeOrAppendEpisode(list, event);
    }
    case "snapshotTaken":
      return event.action === null ? list : appendEpisode(list, event);
    case "transferEnded":
      return event.outcome.kind === "steppedDown" ? list : appendEpisode(list, event);
    case "noticed": {
      // Files lag after every crash, and begin anew with a snapshot.
      const { kind } = event.notice;
      const isRoutine = kind === "fileCompleted" || kind === "logFileBegins";
      return isRoutine ? list : appendEpisode(list, event);
    }
    case "membershipEnded": {
      if (event.outcome.kind !== "done") return appendEpisode(list, event);
      const voters = node.configuration.voters.length;
      return [...list, { ...createEventGroup(event), kind: "newMembers", voters }];
    }
    case "crashPlanned":
    case "transferRequested":
    case "membershipRequested":
      return appendEpisode(list, event);
    default:
      return list;
  }
}

function afterRefusal(
  { list, requestToLeader }: Episodes,
  event: EventOf<"answered">,
  { id, role }: NodeView,
): readonly Episode[] {
  const wasLeader =
    requestToLeader?.requests.some((request) => request.id === event.action) === true;
  const why = wasLeader ? "wasTransferring" : role === "leader" ? null : "isNotLeader";
  const latest = list.at(-1);
  return latest?.kind === "refusal" && latest.node === id && latest.why === why
    ? list.with(list.length - 1, { ...withEventAdded(latest, event), count: latest.count + 1 })
    : [...list, { ...createEventGroup(event), kind: "refusal", node: id, why, count: 1 }];
}

function afterSent(
  list: readonly Episode[],
  event: EventOf<"sent">,
  node: NodeView,
  view: ClusterView,
): readonly Episode[] {
  const { message } = event;
  if (message.kind === "RequestVote") return episodesAfterVoteRequest(list, event);
  if (message.kind === "RequestVoteReply" && !message.voteGranted)
    return episodesAfterRefusal(list, event, view);
  const isMismatch = message.kind === "AppendEntriesReply" && !message.outcome.success;
  return isMismatch ? episodesAfterCatchUp(list, event, node) : list;
}

function afterClusterEvent(
  list: readonly Episode[],
  event: ClusterEvent,
  view: ClusterView,
): readonly Episode[] {
  switch (event.kind) {
    case "linkCut":
    case "linkHealed":
    case "disturbed":
      return mergeOrAppendEpisode(list, event);
    case "refused":
      // A message may land just before Heal drops it.
      return event.reason.kind === "notInFlight" ? list : mergeOrAppendEpisode(list, event);
    case "dropped":
      if (event.action !== undefined) return mergeOrAppendEpisode(list, event);
      return afterMessageEnd(
        event.reason === "disconnected" ? episodesAfterDisconnection(list, event, view) : list,
        event,
      );
    case "duplicated":
      return event.action === undefined ? list : appendEpisode(list, event, event.copy);
    case "delayed":
      return appendEpisode(list, event, event.id);
    case "partitioned":
    case "allHealed":
    case "nodeRemoved":
      return appendEpisode(list, event);
    default:
      return list;
  }
}

/** The end of a message that the user has delayed or copied gets a row of its own. */
function afterMessageEnd(
  list: readonly Episode[],
  event: EventOf<"received" | "dropped">,
): readonly Episode[] {
  return isTouched(list, event.id) ? appendEpisode(list, event) : list;
}

function isTouched(list: readonly Episode[], id: MessageId): boolean {
  return list.some((episode) => episode.kind === "simple" && episode.message === id);
}

function appendEpisode(
  list: readonly Episode[],
  event: TraceEvent,
  message: MessageId | null = null,
): readonly Episode[] {
  return [...list, { ...createEventGroup(event), kind: "simple", eventKind: event.kind, message }];
}

/** Adds the event to the newest episode, if that has just begun with an event of the same kind. */
function mergeOrAppendEpisode(
  list: readonly Episode[],
  event: TraceEvent,
  withinMillis = mergeWindowMillis,
): readonly Episode[] {
  const latest = list.at(-1);
  if (latest?.kind !== "simple" || latest.eventKind !== event.kind)
    return appendEpisode(list, event);
  const fits = event.time - latest.time < withinMillis && latest.moments.length < maxEpisodeEvents;
  return fits
    ? list.with(list.length - 1, withEventAdded(latest, event))
    : appendEpisode(list, event);
}
