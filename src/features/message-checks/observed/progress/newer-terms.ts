import type { Millis, Term } from "../../../../raft/index.ts";
import type { Call, NodeNumber } from "../model/facts.ts";
import { exchangesOf, progressTimeoutMillis, type CalmPeriod } from "../model/recent-calls.ts";
import { callsByTerm, stallDetector, type CallsInTerm } from "./stall.ts";

/** A call in which a node has seen a term: in the request if it is the receiver, or else in the reply. */
interface SeenTerm {
  readonly call: Call;
  readonly term: Term;
  readonly time: Millis;
}

type TermOfNode = CallsInTerm<"RequestVote" | "AppendEntries">;

/** The request of an election that had already begun may leave this much later. */
const maxDelayMillis: Millis = 60;

/** A node sees a newer term, and then starts elections in older terms, or goes on leading. */
export const newerTermIsAdopted = stallDetector(
  "newer-term-is-adopted",
  [],
  ["noLeader", "noAgreement"],
  (calm, cluster) => {
    const terms = callsByTerm(cluster.past.exchanges, "RequestVote", "AppendEntries");
    const seenTerms = new Map(calm.nodes.map((node) => [node, termsSeenBy(node, calm)]));
    const missed = terms.flatMap((current) => {
      // Some programs repeat a call until it gets through, even after their term has moved on.
      const isRetry = terms.some(({ node, term, first }) => {
        return node === current.node && term > current.term && first.sent < lastSentIn(current);
      });
      const seen = isRetry ? [] : (seenTerms.get(current.node) ?? []);
      const stood = seen.find((each) => isBeforeElection(each, current));
      const seenTerm = stood ?? seen.find((each) => isIgnoredByLeader(each, current));
      return seenTerm === undefined ? [] : [{ current, seenTerm, isLeader: stood === undefined }];
    });
    const [first] = missed;
    if (first === undefined) return undefined;
    const isSingleElection = missed.length === 1 && !first.isLeader;
    if (isSingleElection) return undefined;
    const { current, seenTerm, isLeader } = first;
    const { node, term } = current;
    const { call } = seenTerm;
    const { from, method } = call;
    const [source, message] =
      from === node
        ? ([`a reply to its ${method}`, "every reply"] as const)
        : ([`${method} of node ${from}`, "a request, even if it refuses the request"] as const);
    const goesOn = isLeader ? "goes on leading" : "later starts an election for";
    const text = `node ${node} sees term ${seenTerm.term} in ${source}, but ${goesOn} term ${term}`;
    const advice = `A node must first adopt the newer term of ${message}`;
    return { text, advice, call, node, at: call.replyEvent };
  },
);

function termsSeenBy(node: NodeNumber, { exchanges }: CalmPeriod): readonly SeenTerm[] {
  return exchangesOf(exchanges, "RequestVote", "AppendEntries").flatMap(
    ({ call, answered, heard }) => {
      if (call.to === node && answered !== undefined) {
        return [{ call, term: call.request.term, time: answered }];
      }
      const term = call.from === node ? call.reply?.term : undefined;
      return term === undefined || heard === undefined ? [] : [{ call, term, time: heard }];
    },
  );
}

/** Only requests count, because a node may ignore a late reply. */
function isBeforeElection({ call, term, time }: SeenTerm, current: TermOfNode): boolean {
  const { first, node } = current;
  const isElection = first.call.request.kind === "RequestVote";
  const isInRequest = call.to === node;
  const isWellBefore = time < first.sent - maxDelayMillis;
  return isElection && isInRequest && term >= current.term && isWellBefore;
}

/** A leader may ignore a candidate while a majority still follows it. So requests for votes do not count. */
function isIgnoredByLeader({ call, term, time }: SeenTerm, current: TermOfNode): boolean {
  const { kind, term: own } = call.request;
  const isLeading = current.exchanges.at(-1)?.call.request.kind === "AppendEntries";
  const isCurrent = kind === "AppendEntries" && (call.to === current.node || own === current.term);
  const goesOnForLong = time < lastSentIn(current) - progressTimeoutMillis;
  return isLeading && isCurrent && term > current.term && goesOnForLong;
}

function lastSentIn({ first, exchanges }: TermOfNode): Millis {
  return (exchanges.at(-1) ?? first).sent;
}
