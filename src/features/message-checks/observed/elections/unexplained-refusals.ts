import type { Term } from "../../../../raft/index.ts";
import type { PossibleCause } from "../../../../rules/index.ts";
import { callInFact, type CallOf, mayCarryEntries } from "../model/calls.ts";
import { handlerClue, possibleCause } from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { ClusterFact, NodeNumber } from "../model/facts.ts";
import { endsWithComplaint, needsMessages } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { savedLogEnd } from "../model/indexed-log.ts";
import { isMoreUpToDate, type LogEnd } from "../model/rebuilt-log.ts";
import { hasTesterComplaint } from "../model/test-end.ts";

/**
 * If the tester complains that no node leads, or that nothing was agreed on, looks for a vote that was
 * refused without a reason since a node last led.
 */
export const refusalHasReason: ObservedDetector = {
  id: "refusal-has-reason",
  needs: needsMessages({
    assumptions: ["voteGranted", "lastLog", "entries"],
    occasions: ["votes"],
    ending: endsWithComplaint("noLeader", "noAgreement"),
  }),
  watch(cluster) {
    /** The terms in which a node stood for election or voted. */
    const used = new Set<string>();
    const voters = new Set<NodeNumber>();
    const use = (node: NodeNumber, term: Term): void => {
      used.add(`${node} ${term}`);
      voters.add(node);
    };
    /** The last reply of each node, if it was a refusal that neither its term nor its log explains. */
    const refusals = new Map<
      NodeNumber,
      { call: CallOf<"RequestVote">; possibleCauses: readonly PossibleCause[] }
    >();
    let hasEntries = false;
    return (fact, found) => {
      hasEntries ||= bringsEntries(fact);
      const asked = callInFact(fact, "called", "RequestVote");
      if (asked !== undefined) use(asked.from, asked.request.term);
      const answered = callInFact(fact, "answered", "RequestVote");
      if (answered !== undefined) {
        const { to, request, reply } = answered;
        refusals.delete(to);
        if (reply?.isGranted === true) use(to, request.term);
        else {
          const own = newestEndOf(answered, hasEntries, cluster);
          if (own !== undefined && isFreeToVote(answered, own, cluster)) {
            refusals.set(to, {
              call: answered,
              possibleCauses: causesOf(answered, own, voters.has(to)),
            });
          }
        }
      }
      const led = callInFact(fact, "called", "AppendEntries");
      if (led !== undefined) {
        for (const [node, { call }] of refusals) {
          if (call.request.term <= led.request.term) refusals.delete(node);
        }
      }
      if (!hasTesterComplaint(fact, "noLeader", "noAgreement")) return;
      const last = [...refusals.values()]
        .filter(({ call }) => !used.has(`${call.to} ${call.request.term}`))
        .toSorted((one, other) => one.call.request.term - other.call.request.term)
        .at(-1);
      if (last === undefined) return;
      const { call, possibleCauses } = last;
      const { from, to, request } = call;
      const text = `node ${to} refuses its vote to node ${from} in term ${request.term}, although it has not voted in this term, and its own log is not newer`;
      const [at, because] = [call.replyEvent, [call.requestEvent]];
      found({ about: "", text, possibleCauses, call, at, because, certainty: "likely", node: to });
    };
  },
};

/** `hasVoted` is true if the node has voted in an earlier term. */
function causesOf(
  call: CallOf<"RequestVote">,
  own: LogEnd,
  hasVoted: boolean,
): readonly PossibleCause[] {
  const { lastLogIndex = 0, lastLogTerm = 0 } = call.request;
  const compares = handlerClue(call);
  const remembers = handlerClue(call);
  const vote = hasVoted
    ? possibleCause("it does not reset votedFor in a new term", remembers)
    : possibleCause("it treats the initial value of votedFor as a vote", remembers);
  const isLongerButOlder = own.index > lastLogIndex && own.term < lastLogTerm;
  if (isLongerButOlder)
    return [possibleCause("it compares the lengths before the last terms", compares), vote];
  const isEqual = own.index === lastLogIndex && own.term === lastLogTerm;
  const log = possibleCause(
    isEqual ? "it refuses a log that is equal to its own" : "it compares the logs wrongly",
    compares,
  );
  return hasVoted ? [vote, log] : [log, vote];
}

/** Whether neither the term nor the log of the receiver speaks against its vote. */
function isFreeToVote(call: CallOf<"RequestVote">, own: LogEnd, cluster: ObservedCluster): boolean {
  const { request, reply } = call;
  const { term, lastLogIndex, lastLogTerm } = request;
  // A node that was killed replies with an empty message, so its term is 0.
  if (reply?.isGranted !== false || reply.term === undefined || reply.term === 0) return false;
  const isInNewerTerm = reply.term > term || cluster.termBefore(call) > term;
  if (isInNewerTerm || lastLogIndex === undefined || lastLogTerm === undefined) return false;
  return !isMoreUpToDate(own, { index: lastLogIndex, term: lastLogTerm });
}

/**
 * The voter's log is at most as up-to-date as this; undefined if that is not known. The log in memory may be
 * ahead of the saved one, so the messages count, too. `hasEntries` is false while no node can have an entry.
 */
function newestEndOf(
  call: CallOf<"RequestVote">,
  hasEntries: boolean,
  cluster: ObservedCluster,
): LogEnd | undefined {
  const saved = cluster
    .statesDuring(call)
    .flatMap(({ placed }) => (placed ? [savedLogEnd(placed)] : []));
  const rebuilt = cluster.audit.isSound
    ? cluster.logs.settled(call.to, call)?.newestEnd
    : undefined;
  const shown = hasEntries ? rebuilt : { index: 0, term: 0 };
  if (shown === undefined && saved.length === 0) return undefined;
  const ends = [shown ?? cluster.logs.of(call.to).oldestEnd, ...saved].filter(
    (end) => end !== undefined,
  );
  return ends.reduce((newest, end) => (isMoreUpToDate(end, newest) ? end : newest));
}

function bringsEntries(fact: ClusterFact): boolean {
  if (fact.kind === "started") return fact.isLeader;
  if (fact.kind !== "called") return fact.kind === "clientCalled" || fact.kind === "applied";
  const { request } = fact.call;
  return mayCarryEntries(request) || request.kind === "InstallSnapshot";
}
