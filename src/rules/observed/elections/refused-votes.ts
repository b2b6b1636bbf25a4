import type { Term } from "../../../raft/index.ts";
import { callIn, type CallOf } from "../model/calls.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { NodeNumber } from "../model/facts.ts";
import { loggedEntryText } from "../model/log-mistakes.ts";
import { isNewer, type LogEnd, type RebuiltLog } from "../model/rebuilt-log.ts";

/** The ways in which a candidate's log can be at least as up-to-date as a voter's, and why each must do. */
const reasons = {
  newerButShorter:
    "the newer last term wins, and the length counts only if the last terms are equal",
  newer: "the newer last term wins",
  longer: "with equal last terms, the longer log wins",
  equal: "an equal log is up-to-date enough",
};

type Advantage = keyof typeof reasons;

interface Refusal {
  readonly call: CallOf<"RequestVote">;
  readonly lead: Advantage;
  readonly theirs: LogEnd;
  readonly own: LogEnd;
}

/** We keep this many refusals. One that matters is repeated until the test ends. */
const mostRefusals = 50;

/**
 * If a test fails while no node leads, looks for a kind of log that deserves a vote and has never got one,
 * although other logs have. A node may have other reasons to refuse, so one refusal says nothing.
 */
export const upToDateLogGetsVote: ObservedDetector = {
  id: "up-to-date-log-gets-vote",
  watch(cluster) {
    /** The newest term in which each node was a candidate or has voted. */
    const used = new Map<NodeNumber, Term>();
    const granted = new Set<Advantage>();
    let refusals: readonly Refusal[] = [];
    const use = (node: NodeNumber, term: Term): void => {
      used.set(node, Math.max(term, used.get(node) ?? 0));
      refusals = refusals.filter(({ call }) => call.to !== node || call.request.term !== term);
    };
    return (fact, found) => {
      const asked = callIn(fact, "called", "RequestVote");
      if (asked !== undefined) use(asked.from, asked.request.term);
      const led = callIn(fact, "called", "AppendEntries")?.request.term;
      if (led !== undefined && refusals.length > 0) {
        refusals = refusals.filter(({ call }) => call.request.term > led);
      }
      const call = callIn(fact, "answered", "RequestVote");
      if (call !== undefined) {
        const { to, request, reply } = call;
        const [log, theirs] = [cluster.logs.settled(to, call), cluster.logs.claimIn(call)];
        const [own, lead] = [log?.oldestEnd, log && theirs && advantageOf(theirs, log)];
        // A node that was killed replies with an empty message, so its term is 0.
        const told = reply?.term ?? 0;
        const isFree = told > 0 && told <= request.term && (used.get(to) ?? 0) < request.term;
        if (reply?.isGranted === true) {
          use(to, request.term);
          if (lead !== undefined) granted.add(lead);
        } else if (reply?.isGranted === false && isFree && lead && theirs && own) {
          refusals = [...refusals.slice(1 - mostRefusals), { call, lead, theirs, own }];
        }
      }
      if (fact.kind !== "testEnded" || !fact.hasFailed || !cluster.audit.isSound) return;
      const [first, second] = refusals.filter(({ lead }) => !granted.has(lead));
      if (first === undefined || second?.lead !== first.lead || granted.size === 0) return;
      // A node that also refuses logs of a kind that has got votes has another reason, such as an old vote.
      if (refusals.some((each) => each.call.to === first.call.to && granted.has(each.lead))) return;
      const { from, to: node, method, request, requestEvent, replyEvent } = first.call;
      const text = `node ${node}, whose log ends with ${loggedEntryText(first.own)}, refuses its vote in term ${request.term} to node ${from}, whose log ends with ${loggedEntryText(first.theirs)}: ${reasons[first.lead]}`;
      const clues = [
        { kind: "handler", method, mentions: ["LastLogIndex", "LastLogTerm"] },
      ] as const;
      const [at, because] = [replyEvent, [requestEvent]];
      found({ about: "", text, call: first.call, node, clues, at, because, certainty: "likely" });
    };
  },
};

/** Undefined if the voter's log may be the newer one, or is not known well enough. */
function advantageOf(theirs: LogEnd, log: RebuiltLog): Advantage | undefined {
  const { ownTerm, most, least } = log;
  const term = ownTerm ?? log.termAt(most);
  if (term === undefined || most === Infinity) return undefined;
  if (isNewer({ index: ownTerm === undefined ? most : Infinity, term }, theirs)) return undefined;
  if (theirs.term === term) return theirs.index > most ? "longer" : log.end && "equal";
  if (theirs.index < least) return "newerButShorter";
  return theirs.index >= most ? "newer" : undefined;
}
