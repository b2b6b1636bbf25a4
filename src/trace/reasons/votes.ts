import { ignores, lastIndex, lastTerm, type NodeId, type RaftState } from "../../raft/index.ts";
import type { MessageOfKind, NodeStep } from "./node-step.ts";

/** A rule that speaks against a vote. Its `kind` is the rule's id. */
export type VoteObjection =
  | { readonly kind: "old-terms-are-refused" }
  | { readonly kind: "one-vote-per-term"; readonly rival: NodeId }
  | { readonly kind: "up-to-date-log" };

/** Objections are in the order of Figure 2. */
export type VoteReason =
  | { readonly kind: "refused"; readonly objections: readonly [VoteObjection, ...VoteObjection[]] }
  | {
      readonly kind: "granted";
      /** The node has voted for the same candidate in this term before. */
      readonly isRepeated: boolean;
      /** The objections that the node passes over, because it leaves their rules out. */
      readonly despite: readonly VoteObjection[];
    };

/** Why a node answers a request for its vote as it does. `voter` is its state when the request arrives. */
export function voteReasonOf(voter: RaftState, request: MessageOfKind<"RequestVote">): VoteReason {
  if (request.term < voter.currentTerm) {
    return { kind: "refused", objections: [{ kind: "old-terms-are-refused" }] };
  }
  const votedFor = request.term === voter.currentTerm ? voter.votedFor : null;
  const objections: VoteObjection[] = [];
  if (votedFor !== null && votedFor !== request.from) {
    objections.push({ kind: "one-vote-per-term", rival: votedFor });
  }
  if (isAhead(compareVoterLog(voter, request))) objections.push({ kind: "up-to-date-log" });
  const [first, ...others] = objections.filter(({ kind }) => !ignores(voter, kind));
  return first === undefined
    ? { kind: "granted", isRepeated: votedFor === request.from, despite: objections }
    : { kind: "refused", objections: [first, ...others] };
}

/** How one log compares with another (§5.4.1), from the least to the most up-to-date. */
export const logComparisons = ["older", "shorter", "same", "longer", "newer"] as const;

export type LogComparison = (typeof logComparisons)[number];

type EndOfLog = Pick<MessageOfKind<"RequestVote">, "lastLogIndex" | "lastLogTerm">;

/** The last terms decide. Only if they are equal, the lengths do. */
export function compareLogEnds(one: EndOfLog, other: EndOfLog): LogComparison {
  if (one.lastLogTerm !== other.lastLogTerm) {
    return one.lastLogTerm < other.lastLogTerm ? "older" : "newer";
  }
  if (one.lastLogIndex === other.lastLogIndex) return "same";
  return one.lastLogIndex < other.lastLogIndex ? "shorter" : "longer";
}

/** How the voter's log compares with the candidate's. */
export function compareVoterLog({ log }: RaftState, candidate: EndOfLog): LogComparison {
  return compareLogEnds({ lastLogIndex: lastIndex(log), lastLogTerm: lastTerm(log) }, candidate);
}

/** Whether the log is more up-to-date than the other one. Its node then refuses to vote. */
export function isAhead(comparison: LogComparison): boolean {
  return comparison === "longer" || comparison === "newer";
}

/**
 * The votes that a candidate has after the step, also if it has won with them. The input is a reply from its
 * own term, or its disk has saved its own vote.
 */
export function votesAfter({ before: { id, role }, input }: NodeStep): ReadonlySet<NodeId> {
  const votes = new Set(role.kind === "candidate" ? role.votes : []);
  if (input.kind !== "receive") return votes.add(id);
  const { message } = input;
  const isGranted = message.kind === "RequestVoteReply" && message.voteGranted;
  return isGranted ? votes.add(message.from) : votes;
}
