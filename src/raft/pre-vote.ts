import { isQuorum, isVoter, newestConfiguration, openConfigurations } from "./configuration.ts";
import { startElection } from "./election.ts";
import { isUpToDate, lastIndex, lastTerm } from "./log.ts";
import type { Message, PreVoteReply, PreVoteRequest } from "./messages.ts";
import { resetElectionDeadline } from "./roles.ts";
import { ignores } from "./rules.ts";
import { otherVoters, send, setRole, type Step } from "./step.ts";
import type { NodeId } from "./units.ts";

// Pre-votes (dissertation §9.6): before a node stands for election, it asks whether it could win. Asking
// changes no term and no vote.

/** The election timeout has passed. Asks the other voters whether they would vote for this node. */
export function askForPreVotes(step: Step): void {
  const { id, currentTerm, log } = step.state;
  resetElectionDeadline(step);
  setRole(step, { kind: "follower", leaderId: null, preVotes: new Set() });
  for (const to of otherVoters(step)) {
    send(step, {
      kind: "PreVote",
      from: id,
      to,
      term: currentTerm,
      lastLogIndex: lastIndex(log),
      lastLogTerm: lastTerm(log),
    });
  }
  countPreVote(step, id);
}

/**
 * PreVote at a receiver that hears no leader. If the request has a newer term, the caller has adopted it
 * already.
 */
export function handlePreVote(step: Step, request: PreVoteRequest): void {
  const { currentTerm, log } = step.state;
  const candidateLog = { term: request.lastLogTerm, index: request.lastLogIndex };
  // The sender would stand for election in the next term. Nobody has voted in that term yet, so only the logs
  // count.
  sendReply(step, request, request.term === currentTerm && isUpToDate(candidateLog, log));
}

export function handlePreVoteReply(step: Step, reply: PreVoteReply): void {
  if (reply.term === step.state.currentTerm && reply.voteGranted) countPreVote(step, reply.from);
}

function countPreVote(step: Step, from: NodeId): void {
  const { role } = step.state;
  if (role.kind !== "follower" || role.preVotes === undefined) return;
  const preVotes = new Set(role.preVotes).add(from);
  setRole(step, { ...role, preVotes });
  if (isQuorum(newestConfiguration(step.state), (id) => preVotes.has(id))) startElection(step);
}

/**
 * Turns away requests for votes while this node leads or hears a leader. PreVote is refused. RequestVote is
 * ignored if check-quorum is on, or if the sender has left the cluster. A newer term in such a request is not
 * adopted. Returns true if the message was turned away.
 *
 * During a transfer, the leader itself has asked for the election, so its request is let through.
 */
export function rejectVoteWhileLeaderActive(step: Step, message: Message): boolean {
  const { extensions } = step.state;
  switch (message.kind) {
    case "PreVote":
      if (!hasLeader(step)) return false;
      sendReply(step, message, false);
      return true;
    case "RequestVote":
      if (message.isTransfer === true || !hasLeader(step)) return false;
      return extensions.checkQuorum || isNonVoter(step, message.from);
    default:
      return false;
  }
}

/**
 * Whether the sender has left the cluster (end of §6). Such a node may not know that it was removed. It hears
 * no leader, stands for election again and again, and would depose each new leader. So its requests are
 * ignored while there is a leader. Without a leader, the cluster may still need this node.
 */
function isNonVoter({ state }: Step, node: NodeId): boolean {
  if (ignores(state, "who-has-left-is-ignored")) return false;
  return !openConfigurations(state).some((configuration) => isVoter(configuration, node));
}

/** Whether this node leads, or has heard a leader within the shortest election timeout (end of §6). */
export function hasLeader(step: Step): boolean {
  const { role, leaderHeard, timing } = step.state;
  if (role.kind === "leader") return true;
  return leaderHeard !== null && step.now - leaderHeard < timing.electionTimeoutMillis.min;
}

function sendReply(step: Step, { from: to }: PreVoteRequest, voteGranted: boolean): void {
  const { id: from, currentTerm: term } = step.state;
  send(step, { kind: "PreVoteReply", from, to, term, voteGranted });
}
