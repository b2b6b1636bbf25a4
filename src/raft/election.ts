import { isQuorum, mayCampaign, newestConfiguration } from "./configuration.ts";
import { isUpToDate, lastIndex, lastTerm } from "./log.ts";
import type { RequestVoteReply, RequestVoteRequest, TimeoutNowRequest } from "./messages.ts";
import { broadcast } from "./replication.ts";
import { abandonPreVote, becomeCandidate, becomeLeader, resetElectionDeadline } from "./roles.ts";
import { ignores } from "./rules.ts";
import { otherVoters, send, setRole, updateState, type Step } from "./step.ts";
import type { NodeId, Term } from "./units.ts";

/**
 * Starts an election (§5.2). Either the election timeout has passed without a message from a leader, or the
 * leader hands over to this node.
 */
export function startElection(step: Step, isTransfer = false): void {
  becomeCandidate(step);
  const { id, currentTerm, log } = step.state;
  for (const to of otherVoters(step)) {
    send(step, {
      kind: "RequestVote",
      from: id,
      to,
      term: currentTerm,
      lastLogIndex: lastIndex(log),
      lastLogTerm: lastTerm(log),
      ...(isTransfer ? { isTransfer } : {}),
    });
  }
}

/**
 * TimeoutNow at the receiver (dissertation §3.10). The node stands for election at once, without pre-votes.
 */
export function handleTimeoutNow(step: Step, request: TimeoutNowRequest): void {
  const { currentTerm, role } = step.state;
  if (request.term !== currentTerm || role.kind !== "follower") return;
  if (mayCampaign(step.state)) startElection(step, true);
}

/**
 * RequestVote at the receiver (§5.2, §5.4.1). If the request has a newer term, the caller has adopted it
 * already.
 */
export function handleRequestVote(step: Step, request: RequestVoteRequest): void {
  const { state } = step;
  const { id, currentTerm, votedFor, log } = state;
  const isFirst = votedFor === null || votedFor === request.from;
  const canVote = isFirst || ignores(state, "one-vote-per-term");
  const candidateLog = { term: request.lastLogTerm, index: request.lastLogIndex };
  const isLogAcceptable = isUpToDate(candidateLog, log) || ignores(state, "up-to-date-log");
  const voteGranted = request.term === currentTerm && canVote && isLogAcceptable;
  if (voteGranted) {
    abandonPreVote(step);
    updateState(step, { votedFor: request.from });
    resetElectionDeadline(step);
  }
  send(step, {
    kind: "RequestVoteReply",
    from: id,
    to: request.from,
    term: currentTerm,
    voteGranted,
  });
}

export function handleRequestVoteReply(step: Step, reply: RequestVoteReply): void {
  if (reply.term !== step.state.currentTerm || !reply.voteGranted) return;
  countVote(step, reply.from);
}

/**
 * Counts the node's vote for itself, but only when it is on disk. Before that, a crash could make the node
 * forget it.
 */
export function countOwnVote(step: Step, savedTerm: Term): void {
  const { id, currentTerm, votedFor } = step.state;
  if (savedTerm === currentTerm && votedFor === id) countVote(step, id);
}

function countVote(step: Step, from: NodeId): void {
  const { role } = step.state;
  if (role.kind !== "candidate" || role.votes.has(from)) return;
  const votes = new Set(role.votes).add(from);
  setRole(step, { kind: "candidate", votes });
  const isElected = isQuorum(newestConfiguration(step.state), (id) => votes.has(id));
  if (!isElected && !ignores(step.state, "majority-elects")) return;
  becomeLeader(step);
  broadcast(step);
}
