import type { Term } from "../../../raft/index.ts";
import { callIn, type CallOf } from "../model/calls.ts";
import { handlerClue } from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { NodeNumber } from "../model/facts.ts";
import { complaint, ofMessages } from "../model/needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { savedEndOf } from "../model/placed-log.ts";
import { isNewer, type LogEnd } from "../model/rebuilt-log.ts";
import { complains } from "../model/test-end.ts";

/**
 * If the tester complains that no node leads, or that nothing was agreed on, looks for a vote that was
 * refused without a reason since a node last led.
 */
export const refusalHasReason: ObservedDetector = {
  id: "refusal-has-reason",
  needs: ofMessages({
    readings: ["voteGranted", "lastLog", "entries"],
    occasions: ["votes"],
    ending: complaint("noLeader", "noAgreement"),
  }),
  watch(cluster) {
    /** The terms in which a node stood for election or voted. */
    const used = new Set<string>();
    const voters = new Set<NodeNumber>();
    const use = (node: NodeNumber, term: Term): void => {
      used.add(`${node} ${term}`);
      voters.add(node);
    };
    /** The last answer of each node, if it was a refusal that neither its term nor its log explains. */
    const refusals = new Map<
      NodeNumber,
      { call: CallOf<"RequestVote"> } & ReturnType<typeof reasonFor>
    >();
    return (fact, found) => {
      const asked = callIn(fact, "called", "RequestVote");
      if (asked !== undefined) use(asked.from, asked.request.term);
      const answered = callIn(fact, "answered", "RequestVote");
      if (answered !== undefined) {
        const { to, request, reply } = answered;
        refusals.delete(to);
        if (reply?.isGranted === true) use(to, request.term);
        else if (isFreeToVote(answered, cluster)) {
          refusals.set(to, { call: answered, ...reasonFor(answered, voters.has(to), cluster) });
        }
      }
      const led = callIn(fact, "called", "AppendEntries");
      if (led !== undefined) {
        for (const [node, { call }] of refusals) {
          if (call.request.term <= led.request.term) refusals.delete(node);
        }
      }
      if (!complains(fact, "noLeader", "noAgreement")) return;
      const last = [...refusals.values()]
        .filter(({ call }) => !used.has(`${call.to} ${call.request.term}`))
        .toSorted((one, other) => one.call.request.term - other.call.request.term)
        .at(-1);
      if (last === undefined) return;
      const { call, advice, mentions } = last;
      const { from, to, request } = call;
      const text = `node ${to} refuses its vote to node ${from} in term ${request.term}, but it has not voted in this term, and its own log is not newer${advice}`;
      const [at, because] = [call.replyEvent, [call.requestEvent]];
      const clues = [handlerClue(call, mentions)];
      found({ about: "", text, call, at, because, certainty: "likely", node: to, clues });
    };
  },
};

/** What has probably made the node refuse, and words of that line. */
function reasonFor(
  { to, request }: CallOf<"RequestVote">,
  hasVoted: boolean,
  cluster: ObservedCluster,
) {
  const [logWords, voteWords] = [["LastLogIndex", "LastLogTerm"], ["votedFor"]];
  const { lastLogIndex = 0, lastLogTerm = 0 } = request;
  const { index, term } = knownEndOf(to, cluster);
  const isLongerButOlder = index > lastLogIndex && term < lastLogTerm;
  if (isLongerButOlder) {
    const ends = `it ends with entry ${index} of term ${term}, and the candidate's with entry ${lastLogIndex} of term ${lastLogTerm}`;
    const advice = `: ${ends}. The last term decides first, and the length only if the terms are equal`;
    return { advice, mentions: logWords };
  }
  if (!hasVoted) return { advice: "", mentions: [...logWords, ...voteWords] };
  const equal = index === lastLogIndex && index > 0 ? ", and an equal log is up-to-date" : "";
  const advice = `: votedFor must be reset in each new term${equal}`;
  return { advice, mentions: [...voteWords, ...logWords] };
}

/** Whether neither the term nor the log of the receiver speaks against its vote. */
function isFreeToVote(call: CallOf<"RequestVote">, cluster: ObservedCluster): boolean {
  const { to, request, reply } = call;
  const { term, lastLogIndex, lastLogTerm } = request;
  // A node that was killed replies with an empty message, so its term is 0.
  if (reply?.isGranted !== false || reply.term === undefined || reply.term === 0) return false;
  const isInNewerTerm = reply.term > term || cluster.termBefore(call) > term;
  if (isInNewerTerm || lastLogIndex === undefined || lastLogTerm === undefined) return false;
  const theirs = { index: lastLogIndex, term: lastLogTerm };
  const saved = cluster.statesDuring(call).map(({ placed }) => placed && savedEndOf(placed));
  const ends = saved.length > 0 ? saved : [knownEndOf(to, cluster)];
  return ends.every((own) => own !== undefined && !isNewer(own, theirs));
}

function knownEndOf(node: NodeNumber, cluster: ObservedCluster): LogEnd {
  const log = cluster.logOf(node);
  const index = log?.lastIndex ?? 0;
  return { index, term: log?.entryAt(index)?.term ?? 0 };
}
