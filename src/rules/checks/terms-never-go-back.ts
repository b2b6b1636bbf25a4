import type { NodeId, Term } from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import type { Check } from "./check.ts";

interface ObservedTerm {
  readonly term: Term;
  readonly event: TraceEvent;
}

/**
 * §5.1: a node's currentTerm only grows, even if the node restarts.
 *
 * One case is allowed: a restart may undo a new term that was neither saved nor sent in a message.
 */
export const termsNeverGoBack: Check = {
  id: "terms-never-go-back",
  needs: ["started", "termChanged", "saved"],
  watch(tracker) {
    /** For each node, the newest term that it has saved or sent in a message. */
    const highestTerms = new Map<NodeId, ObservedTerm>();

    function recordTerm(node: NodeId, term: Term, event: TraceEvent): void {
      const newest = highestTerms.get(node);
      if (newest === undefined || term > newest.term) highestTerms.set(node, { term, event });
    }

    return {
      sent: (event) => recordTerm(event.node, event.message.term, event),
      saved: (event) => recordTerm(event.node, event.currentTerm, event),
      started(event, report) {
        const { node, saved } = event;
        const newest = highestTerms.get(node);
        if (newest === undefined || saved.currentTerm >= newest.term) return;
        report({
          about: node,
          text: `${node} restarted in term ${saved.currentTerm}, but was in term ${newest.term} before: is currentTerm saved?`,
          because: [newest.event],
        });
      },
      termChanged(event, report) {
        const { before } = tracker;
        if (before === undefined || event.term >= before.currentTerm) return;
        report({
          about: event.node,
          text: `${event.node} went from term ${before.currentTerm} to term ${event.term}.`,
          because: [before.termSince],
        });
      },
    };
  },
};
