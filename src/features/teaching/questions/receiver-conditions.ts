import type { Message, NodeId } from "../../../raft/index.ts";
import type { CitedSentence, Translate } from "../../../views/wording/index.ts";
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
export function receiverConditions(
  waiting: PendingRpc,
  t: Translate,
): readonly ReceiverCondition[] {
  const { request, sender, receiver } = waiting;
  const term = {
    id: "old-term",
    label: t("The request comes from an older term"),
    holds: request.term >= receiver.currentTerm,
    why: [{ text: termText(waiting, t), section: "§5.1" }],
  };
  if (request.kind === "AppendEntries") return [term, ...entryConditions(request, receiver, t)];
  const vote = request.term === receiver.currentTerm ? receiver.votedFor : null;
  return [
    term,
    {
      id: "voted",
      label: t("It has already voted in the request's term"),
      holds: vote === null || vote === request.from,
      why: [{ text: voteText(request, vote, t), section: "§5.2" }],
    },
    {
      id: "log",
      label: t("The candidate's log is less up-to-date"),
      holds: isAsUpToDate(sender.log, receiver.log),
      why: explainVotes(sender, [receiver], t),
    },
  ];
}

function termText(
  { request: { term }, receiver: { id, currentTerm } }: PendingRpc,
  t: Translate,
): string {
  const name = nodeName(id);
  if (term === currentTerm)
    return t("The request has term {0}, and {1} is in the same term.", term, name);
  if (term > currentTerm) {
    return t("The request has the newer term {0}, so {1} first moves to that term.", term, name);
  }
  return t(
    "The request has term {0}, but {1} is already in term {2}. It refuses, and replies with its own term.",
    term,
    name,
    currentTerm,
  );
}

function voteText({ from, to, term }: VoteRequest, vote: NodeId | null, t: Translate): string {
  const name = nodeName(to);
  if (vote === null) return t("{0} has not voted in term {1}.", name, term);
  return vote === from
    ? t("{0} has voted for the same candidate in this term, and may repeat that vote.", name)
    : t(
        "{0} has voted for {1} in this term, so it refuses every other candidate.",
        name,
        nodeName(vote),
      );
}

function entryConditions(
  { prevLogIndex, prevLogTerm }: EntriesRequest,
  { id, log }: GeneratedNode,
  t: Translate,
): readonly ReceiverCondition[] {
  const name = nodeName(id);
  const term = log[prevLogIndex - 1];
  const missing = t(
    "prevLogIndex is {0}, but the log of {1} ends at index {2}. So it refuses.",
    prevLogIndex,
    name,
    log.length,
  );
  const compared = (own: number) =>
    own === prevLogTerm
      ? t(
          "At prevLogIndex {0}, {1} has an entry of term {2}. That is prevLogTerm, so it accepts the request.",
          prevLogIndex,
          name,
          own,
        )
      : t(
          "At prevLogIndex {0}, {1} has an entry of term {2}. But prevLogTerm is {3}, so it refuses.",
          prevLogIndex,
          name,
          own,
          prevLogTerm,
        );
  return [
    {
      id: "no-entry",
      label: t("Its log has no entry at prevLogIndex"),
      holds: term !== undefined,
      why: term === undefined ? [{ text: missing, section: "§5.3" }] : [],
    },
    {
      id: "other-term",
      label: t("Its entry at prevLogIndex has another term"),
      holds: term === undefined || term === prevLogTerm,
      why: term === undefined ? [] : [{ text: compared(term), section: "§5.3" }],
    },
  ];
}
