import type { Message, NodeId } from "../../../raft/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import { isAsUpToDate, type GeneratedNode } from "./reachable-states.ts";
import { explainVotes } from "./explain-votes.ts";

type VoteRequest = Extract<Message, { kind: "RequestVote" }>;
export type EntriesRequest = Extract<Message, { kind: "AppendEntries" }>;

/** A request, and the two nodes just before it arrives. */
export interface PendingRpc {
  readonly request: VoteRequest | EntriesRequest;
  readonly sender: GeneratedNode;
  readonly receiver: GeneratedNode;
}

/** Something that the receiver of a request tests. */
export interface ReceiverCondition {
  readonly id: string;
  /** The reason for a refusal, as an option. */
  readonly label: string;
  readonly holds: boolean;
  /** The condition, applied to this request. Empty if another condition says it all. */
  readonly why: readonly CitedSentence[];
}

/** The conditions in the order of Figure 2. They only explain the reply, which a real node gives. */
export function receiverConditions(waiting: PendingRpc): readonly ReceiverCondition[] {
  const { request, sender, receiver } = waiting;
  const term = {
    id: "old-term",
    label: "The request comes from an older term",
    holds: request.term >= receiver.currentTerm,
    why: [{ text: termText(waiting), section: "§5.1" }],
  };
  if (request.kind === "AppendEntries") return [term, ...entryConditions(request, receiver)];
  const vote = request.term === receiver.currentTerm ? receiver.votedFor : null;
  return [
    term,
    {
      id: "voted",
      label: "It has already voted in the request's term",
      holds: vote === null || vote === request.from,
      why: [{ text: voteText(request, vote), section: "§5.2" }],
    },
    {
      id: "log",
      label: "The candidate's log is less up-to-date",
      holds: isAsUpToDate(sender.log, receiver.log),
      why: explainVotes(sender, [receiver]),
    },
  ];
}

function termText({ request: { term }, receiver: { id, currentTerm } }: PendingRpc): string {
  const name = nodeName(id);
  if (term === currentTerm) return `The request has term ${term}, and ${name} is in the same term.`;
  if (term > currentTerm) {
    return `The request has the newer term ${term}, so ${name} first moves to that term.`;
  }
  return `The request has term ${term}, but ${name} is already in term ${currentTerm}. It refuses, and replies with its own term.`;
}

function voteText({ from, to, term }: VoteRequest, vote: NodeId | null): string {
  const name = nodeName(to);
  if (vote === null) return `${name} has not voted in term ${term}.`;
  return vote === from
    ? `${name} has voted for the same candidate in this term, and may repeat that vote.`
    : `${name} has voted for ${nodeName(vote)} in this term, so it refuses every other candidate.`;
}

function entryConditions(
  { prevLogIndex, prevLogTerm }: EntriesRequest,
  { id, log }: GeneratedNode,
): readonly ReceiverCondition[] {
  const name = nodeName(id);
  const term = log[prevLogIndex - 1];
  const missing = `prevLogIndex is ${prevLogIndex}, but the log of ${name} ends at index ${log.length}. So it refuses.`;
  const compared = (own: number) =>
    own === prevLogTerm
      ? `At prevLogIndex ${prevLogIndex}, ${name} has an entry of term ${own}. That is prevLogTerm, so it accepts the request.`
      : `At prevLogIndex ${prevLogIndex}, ${name} has an entry of term ${own}. But prevLogTerm is ${prevLogTerm}, so it refuses.`;
  return [
    {
      id: "no-entry",
      label: "Its log has no entry at prevLogIndex",
      holds: term !== undefined,
      why: term === undefined ? [{ text: missing, section: "§5.3" }] : [],
    },
    {
      id: "other-term",
      label: "Its entry at prevLogIndex has another term",
      holds: term === undefined || term === prevLogTerm,
      why: term === undefined ? [] : [{ text: compared(term), section: "§5.3" }],
    },
  ];
}
