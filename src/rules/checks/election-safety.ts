import type { NodeId, Term } from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import type { Check, Found } from "./check.ts";
import { Recent, termLimit } from "./recent.ts";

/**
 * Figure 3, Election Safety. A node that sends AppendEntries in a term counts as its leader, even if the
 * trace does not say that it was elected.
 */
export const electionSafety: Check = {
  id: "election-safety",
  needs: ["roleChanged"],
  watch() {
    const leaders = new Recent<Term, { readonly node: NodeId; readonly event: TraceEvent }>(
      termLimit,
    );

    function leads(node: NodeId, term: Term, event: TraceEvent, found: Found): void {
      const first = leaders.get(term);
      if (first === undefined) return leaders.set(term, { node, event });
      if (first.node === node) return;
      const text = `${first.node} and ${node} both lead term ${term}.`;
      found({ about: term, text, because: [first.event] });
    }

    return {
      roleChanged(event, found) {
        if (event.role === "leader") leads(event.node, event.term, event, found);
      },
      sent(event, found) {
        const { kind, term } = event.message;
        if (kind === "AppendEntries") leads(event.node, term, event, found);
      },
    };
  },
};
