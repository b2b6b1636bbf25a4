import type { LogIndex, Term } from "../../../../raft/index.ts";
import { indexedAppendIn, isHeartbeat } from "../model/calls.ts";
import { handlerClue } from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, NodeNumber } from "../model/facts.ts";
import { needsMessages } from "../model/detector-needs.ts";

/**
 * A follower accepts entries, although it has never got or sent the entry before them. It is a hint, because a
 * program may give the fields of its messages a meaning of its own.
 */
export const previousEntryHasArrived: ObservedDetector = {
  id: "previous-entry-is-checked",
  needs: needsMessages({
    assumptions: ["success", "entries"],
    all: ["entries"],
    occasions: ["entries"],
  }),
  watch() {
    /** For each entry, by its term and index: the nodes that have got or sent it, with a bit for each. */
    const holders = new Map<Term, Map<LogIndex, number>>();
    /** These nodes have got a snapshot, or entries whose position is not known. */
    const unknown = new Set<NodeNumber>();
    const ledTerms = new Set<Term>();
    const hold = (node: NodeNumber, { request }: Call): void => {
      if (request.kind === "InstallSnapshot") unknown.add(node);
      if (request.kind !== "AppendEntries") return;
      ledTerms.add(request.term);
      if (request.entries?.length === 0) return;
      if (request.entries === undefined || request.prevLogIndex === undefined)
        return void unknown.add(node);
      for (const [at, { term }] of request.entries.entries()) {
        const index = request.prevLogIndex + 1 + at;
        const ofTerm = holders.get(term) ?? new Map<LogIndex, number>();
        holders.set(term, ofTerm.set(index, (ofTerm.get(index) ?? 0) | (1 << node)));
      }
    };
    return (fact, found) => {
      if (fact.kind === "called") hold(fact.call.from, fact.call);
      if (fact.kind === "arrived") hold(fact.call.to, fact.call);
      const call = indexedAppendIn(fact, "answered");
      // Many followers say success to a heartbeat without looking at their log.
      if (call?.reply?.isGranted !== true || isHeartbeat(call)) return;
      const { from, to, method, request } = call;
      const { prevLogIndex: index, prevLogTerm: term } = request;
      // Any node may have an entry of an earlier run on its disk, even if another node had to be sent it.
      const isOfThisRun = term !== undefined && ledTerms.has(term);
      const nodes = isOfThisRun ? holders.get(term)?.get(index) : undefined;
      if (nodes === undefined) return;
      const hasGotEntry = (nodes & (1 << to)) !== 0;
      if (hasGotEntry || unknown.has(to)) return;
      const text = `node ${to} replies with success to ${method} from node ${from}, whose entries follow entry ${index} of term ${term}, but it never received that entry`;
      const advice = "It must check prevLogIndex and prevLogTerm, and refuse";
      const clues = [handlerClue(call)];
      const because = [call.requestEvent];
      found({
        about: `${to} ${term}`,
        text,
        advice,
        call,
        because,
        node: to,
        certainty: "likely",
        clues,
      });
    };
  },
};
