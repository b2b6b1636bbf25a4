import {
  ignores,
  isVoter,
  lastIndex,
  lastTerm,
  leaderOf,
  openConfigurations,
  type Millis,
  type NodeId,
  type RaftState,
} from "../../../../raft/index.ts";
import {
  byRule,
  bySection,
  endText,
  hasDrawnTimeout,
  metBy,
  millisText,
  type Explanation,
  type MessageOfKind,
} from "./explanation.ts";
import type { NodeStep } from "../../../../trace/index.ts";

// Explains how a node answers a request for its vote (§5.2, §5.4.1, end of §6).

type VoteRequest = MessageOfKind<"RequestVote">;
type PreVoteRequest = MessageOfKind<"PreVote">;

export function explainRequestVote(step: NodeStep, request: VoteRequest): readonly Explanation[] {
  const ignored = disregarded(step, request);
  if (ignored !== undefined) return [ignored];
  const met = metBy(step, request);
  if (request.term > met.currentTerm) return [];
  return isGranted(step, met, request) ? grounds(met, request) : refusals(met, request);
}

/**
 * Explains whether the node would vote for a candidate. A PreVote changes nothing in the node's state, so
 * we must apply the rules here again.
 */
export function explainPreVote(step: NodeStep, request: PreVoteRequest): readonly Explanation[] {
  const { id } = step.before;
  const { from, term } = request;
  const refusal = `${id} would not vote for ${from}`;
  const faith = faithInLeader(step);
  if (faith !== undefined) return [bySection("dissertation §9.6", `${refusal}: ${faith}.`)];
  const met = metBy(step, request);
  if (term > met.currentTerm) return [];
  if (term < met.currentTerm) {
    const text = `${refusal}: ${from} is still in term ${term}, and ${id} is in term ${met.currentTerm}.`;
    return [byRule("old-terms-are-refused", text)];
  }
  if (isBehind(request, met)) {
    return [byRule("up-to-date-log", `${refusal}: ${behindText(request, met)}.`)];
  }
  const text = `${id} would vote for ${from} in term ${term + 1}: it has not heard from a leader, and ${from}'s log, which ${endOfTheirs(request)}, is at least as up to date as its own.`;
  return [bySection("dissertation §9.6", text)];
}

/** Why the node is sure that there is a leader, as text. Undefined if it is not sure. */
function faithInLeader({ before, now }: NodeStep): string | undefined {
  const { role, currentTerm, leaderHeard, timing } = before;
  if (role.kind === "leader") return `it is the leader of term ${currentTerm}`;
  if (leaderHeard === null) return undefined;
  const since = now - leaderHeard;
  if (since >= timing.electionTimeoutMillis.min) return undefined;
  const leader = leaderOf(before);
  // With leases, a node also refuses its vote directly after its start: it may have forgotten a leader.
  return leader === null
    ? `it may have heard from a leader ${agoText(since)}`
    : `it heard from its leader, ${leader}, ${agoText(since)}`;
}

function agoText(millis: Millis): string {
  return millis < 1 ? "just now" : `${millisText(millis)} ago`;
}

/** Explains why the node does not answer a request for its vote (end of §6). Undefined if it does answer. */
function disregarded(step: NodeStep, request: VoteRequest): Explanation | undefined {
  const { before } = step;
  const { from, term } = request;
  const faith = request.isTransfer === true ? undefined : faithInLeader(step);
  if (faith === undefined) return undefined;
  const text = `${before.id} ignores ${from}'s request for a vote in term ${term}: ${faith}`;
  const isMember = openConfigurations(before).some((each) => isVoter(each, from));
  if (!isMember && !ignores(before, "who-has-left-is-ignored")) {
    return byRule("who-has-left-is-ignored", `${text}, and ${from} has no vote in this cluster.`);
  }
  return before.extensions.checkQuorum ? bySection("§6", `${text}.`) : undefined;
}

function isGranted(step: NodeStep, met: RaftState, { from, term }: VoteRequest): boolean {
  const { votedFor, currentTerm } = step.after;
  if (votedFor !== from || currentTerm !== term) return false;
  return met.votedFor !== from || hasDrawnTimeout(step);
}

function grounds(met: RaftState, request: VoteRequest): readonly Explanation[] {
  const { id, votedFor } = met;
  const { from, term } = request;
  const given = `${id} votes for ${from} in term ${term}`;
  const first =
    votedFor === null
      ? `${given}: it has not voted in this term yet.`
      : votedFor === from
        ? `${given} again: it only repeats its earlier vote.`
        : `${given}, although it has already voted for ${selfOr(votedFor, id)} in this term.`;
  const vote = byRule("one-vote-per-term", first);
  if (isBehind(request, met)) return [vote];
  const [own, theirs] = [endOfOwn(met), endOfTheirs(request)];
  const text =
    own === theirs
      ? `${from}'s log ${theirs}, just like ${id}'s.`
      : `${from}'s log ${theirs}, so it is more up to date than ${id}'s, which ${own}.`;
  return [vote, byRule("up-to-date-log", text)];
}

function refusals(met: RaftState, request: VoteRequest): readonly Explanation[] {
  const { id, currentTerm, votedFor } = met;
  const { from, term } = request;
  const refusal = `${id} refuses to vote for ${from}`;
  if (term < currentTerm) {
    const text = `${refusal}: ${from} is a candidate in term ${term}, and ${id} is in term ${currentTerm}.`;
    return [byRule("old-terms-are-refused", text)];
  }
  const found: Explanation[] = [];
  if (votedFor !== null && votedFor !== from) {
    const text = `${refusal}: it has already voted for ${selfOr(votedFor, id)} in term ${currentTerm}.`;
    found.push(byRule("one-vote-per-term", text));
  }
  if (isBehind(request, met)) {
    // The node voted for this candidate before, and has received entries from it since.
    const since = votedFor === from ? " When it first voted, its log was shorter." : "";
    found.push(byRule("up-to-date-log", `${refusal}: ${behindText(request, met)}.${since}`));
  }
  return found;
}

function selfOr(node: NodeId, self: NodeId): string {
  return node === self ? "itself" : node;
}

/**
 * True if the candidate's log is older than the node's own (§5.4.1). The log with the higher last term is
 * newer. If the last terms are equal, the longer log is newer.
 */
function isBehind(
  { lastLogTerm, lastLogIndex }: VoteRequest | PreVoteRequest,
  { log }: RaftState,
): boolean {
  const term = lastTerm(log);
  return lastLogTerm === term ? lastLogIndex < lastIndex(log) : lastLogTerm < term;
}

/** Call this only if `isBehind` is true. Then the node's own log cannot be empty. */
function behindText(request: VoteRequest | PreVoteRequest, own: RaftState): string {
  return `its own log ${endOfOwn(own)}, but ${request.from}'s ${endOfTheirs(request)}`;
}

function endOfOwn({ log }: RaftState): string {
  return endText(lastIndex(log), lastTerm(log));
}

function endOfTheirs({ lastLogIndex, lastLogTerm }: VoteRequest | PreVoteRequest): string {
  return endText(lastLogIndex, lastLogTerm);
}
