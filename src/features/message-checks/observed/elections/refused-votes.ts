import type { Term } from "../../../../raft/index.ts";
import { callInFact, type CallOf } from "../model/calls.ts";
import { handlerClue } from "../model/clues.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { Call, NodeNumber } from "../model/facts.ts";
import { MaxByKey } from "../model/max-by-key.ts";
import { needsMessages } from "../model/detector-needs.ts";
import { logEndText } from "../model/sent-value-text.ts";
import { isMoreUpToDate, type LogEnd, type RebuiltLog } from "../model/rebuilt-log.ts";
import { isFailedTest } from "../model/test-end.ts";

/** The ways in which a candidate's log can be at least as up-to-date as a voter's, and why each must do. */
const reasons = {
  newerButShorter:
    "The newer last term wins, and the length counts only if the last terms are equal",
  newer: "The newer last term wins",
  longer: "With equal last terms, the longer log wins",
  equal: "An equal log is up-to-date enough",
};

type Advantage = keyof typeof reasons;

interface Refusal {
  readonly call: CallOf<"RequestVote">;
  readonly advantage: Advantage;
  readonly theirs: LogEnd;
  readonly own: LogEnd;
}

/** We keep this many refusals. One that matters is repeated until the test ends. */
const maxRefusals = 50;

/**
 * If a test fails while no node leads, looks for a kind of log that deserves a vote and has never got one,
 * although other logs have. A node may have other reasons to refuse, so one refusal says nothing.
 */
export const upToDateLogGetsVote: ObservedDetector = {
  id: "up-to-date-log-gets-vote",
  needs: needsMessages({
    assumptions: ["voteGranted", "lastLog", "success", "entries"],
    occasions: ["votes"],
    ending: isFailedTest,
  }),
  watch(cluster) {
    /** The newest term in which each node was a candidate or has voted. */
    const used = new MaxByKey<NodeNumber>();
    const granted = new Set<Advantage>();
    let refusals: readonly Refusal[] = [];

    function useVote(node: NodeNumber, term: Term): void {
      used.raise(node, term);
      refusals = refusals.filter(({ call }) => call.to !== node || call.request.term !== term);
    }

    function noteReply(call: CallOf<"RequestVote">): void {
      const { to, request, reply } = call;
      const [log, theirs] = [cluster.logs.settled(to, call), cluster.logs.claimIn(call)];
      const [own, advantage] = [log?.oldestEnd, log && theirs && advantageOf(theirs, log)];
      if (reply?.isGranted === true) useVote(to, request.term);
      if (theirs === undefined || advantage === undefined) return;
      if (reply?.isGranted === true) granted.add(advantage);
      const hasVoteLeft = used.of(to) < request.term;
      if (own === undefined || !refusesCurrentTerm(call) || !hasVoteLeft) return;
      refusals = [...refusals.slice(1 - maxRefusals), { call, advantage, theirs, own }];
    }

    return (fact, found) => {
      const asked = callInFact(fact, "called", "RequestVote");
      if (asked !== undefined) useVote(asked.from, asked.request.term);
      const led = callInFact(fact, "called", "AppendEntries")?.request.term;
      if (led !== undefined && refusals.length > 0) {
        refusals = refusals.filter(({ call }) => call.request.term > led);
      }
      const answered = callInFact(fact, "answered", "RequestVote");
      if (answered !== undefined) noteReply(answered);
      if (!isFailedTest(fact) || !cluster.audit.isSound) return;
      const refusal = neverGranted(refusals, granted);
      if (refusal !== undefined) found(refusalFinding(refusal));
    };
  },
};

/** The first refusal of a kind of log that has never got a vote, if the log seems to be its reason. */
function neverGranted(
  refusals: readonly Refusal[],
  granted: ReadonlySet<Advantage>,
): Refusal | undefined {
  const [first, second] = refusals.filter(({ advantage }) => !granted.has(advantage));
  if (first === undefined) return undefined;
  const isRepeated = second?.advantage === first.advantage;
  const otherLogsGetVotes = granted.size > 0;
  // A node that also refuses logs of a kind that has got votes has another reason, such as an old vote.
  const hasOtherReason = refusals.some(({ call, advantage }) => {
    return call.to === first.call.to && granted.has(advantage);
  });
  return isRepeated && otherLogsGetVotes && !hasOtherReason ? first : undefined;
}

function refusalFinding({ call, advantage, theirs, own }: Refusal): ObservedFinding {
  const { from, to: node, request, requestEvent, replyEvent: at } = call;
  const text = `node ${node} refuses its vote to node ${from} in term ${request.term}, although node ${from}'s log ${logEndText(theirs)} and its own ${logEndText(own)}`;
  const advice = reasons[advantage];
  const clues = [handlerClue(call)];
  return {
    about: "",
    text,
    advice,
    call,
    node,
    clues,
    at,
    because: [requestEvent],
    certainty: "likely",
  };
}

/** Whether the node refuses, and its reply names no newer term as the reason. */
function refusesCurrentTerm({ request, reply }: Call): boolean {
  const term = reply?.term ?? 0;
  // A node that was killed replies with an empty message, so its term is 0.
  return reply?.isGranted === false && term > 0 && term <= request.term;
}

/** Undefined if the voter's log may be the newer one, or is not known well enough. */
function advantageOf(theirs: LogEnd, log: RebuiltLog): Advantage | undefined {
  const { ownTerm, maxLastIndex, minLastIndex } = log;
  const term = ownTerm ?? log.termAt(maxLastIndex);
  if (term === undefined || maxLastIndex === Infinity) return undefined;
  // A node that has led may have any number of entries that it has never sent.
  const newestEnd = { index: ownTerm === undefined ? maxLastIndex : Infinity, term };
  if (isMoreUpToDate(newestEnd, theirs)) return undefined;
  if (theirs.term === term) return theirs.index > maxLastIndex ? "longer" : log.end && "equal";
  if (theirs.index < minLastIndex) return "newerButShorter";
  return theirs.index >= maxLastIndex ? "newer" : undefined;
}
