import type { Term } from "../../../../raft/index.ts";
import { callInFact } from "../model/calls.ts";
import { callerClue, handlerClue, possibleCause } from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, NodeNumber } from "../model/facts.ts";
import { endsWithComplaint, needsMessages } from "../model/detector-needs.ts";
import { hasTesterComplaint } from "../model/test-end.ts";

/** So many elections in a row are not split by chance. */
const minSplit = 4;

/**
 * If the tester complains that no node leads, or that nothing was agreed on, says whether most elections
 * since then had several candidates. The election timeouts of the nodes are then too similar,
 * unless voters refuse before they have even entered the term.
 */
export const electionsAreApart: ObservedDetector = {
  id: "elections-are-apart",
  needs: needsMessages({
    all: ["otherMessage"],
    occasions: ["elections"],
    ending: endsWithComplaint("noLeader", "noAgreement"),
  }),
  watch(cluster) {
    /** The candidates of each term since a node last led. A node that is cut off is none. */
    const candidates = new Map<Term, Set<NodeNumber>>();
    /** The terms in which a voter has refused while it was still in an older one. */
    const refusedEarly = new Set<Term>();
    let last: Call | undefined;
    return (fact, found) => {
      const asked = callInFact(fact, "arrived", "RequestVote");
      if (asked !== undefined) {
        const { from, request } = asked;
        candidates.set(request.term, (candidates.get(request.term) ?? new Set()).add(from));
        last = asked;
      }
      const answered = callInFact(fact, "answered", "RequestVote");
      if (answered?.reply?.isGranted === false) {
        const { term } = answered.request;
        if ((answered.reply.term ?? term) < term) refusedEarly.add(term);
      }
      const led = callInFact(fact, "called", "AppendEntries");
      if (led !== undefined) {
        const won = cluster.lacksTerm(led) ? cluster.termOf(led.from) : led.request.term;
        for (const term of candidates.keys()) {
          if (term > won) continue;
          candidates.delete(term);
          refusedEarly.delete(term);
        }
      }
      if (!hasTesterComplaint(fact, "noLeader", "noAgreement") || last === undefined) return;
      const split = [...candidates.values()].filter(({ size }) => size > 1).length;
      const areMostSplit = split > candidates.size / 2;
      if (split < minSplit || !areMostSplit) return;
      // A voter that refuses because of a split vote is in that term already.
      const areVotersBehind = refusedEarly.size > split / 2;
      const behind = `in ${refusedEarly.size} terms, a voter refused while it was still in an older term`;
      const text = `in ${split} of the last ${candidates.size} terms, several nodes asked for votes, and none of them sent a heartbeat`;
      const keepsVote = possibleCause(
        "a voter does not adopt the newer term of a request, and so keeps its old vote",
        handlerClue(last),
      );
      const timeouts = callerClue(last);
      const possibleCauses = [
        areVotersBehind
          ? keepsVote
          : possibleCause("their election timeouts are too similar", timeouts),
      ];
      const at = last.requestEvent;
      found({
        about: "",
        text,
        details: areVotersBehind ? [behind] : [],
        possibleCauses,
        call: last,
        at,
        certainty: "likely",
        node: last.from,
      });
    };
  },
};
