import type { NodeId, Term } from "../../raft/index.ts";
import type { EventOf } from "../../trace/index.ts";
import type { Check, ReportCheckFinding } from "./check.ts";
import { BoundedMap, maxRememberedTerms } from "./bounded-map.ts";

/**
 * Figure 3, Election Safety. A node that sends AppendEntries in a term counts as its leader, even if the
 * trace does not say that it was elected.
 */
export const electionSafety: Check = {
  id: "election-safety",
  needs: ["roleChanged"],
  watch() {
    const leaders = new TermLeaders<LeadershipEvent>(maxRememberedTerms);

    function checkLeader(term: Term, event: LeadershipEvent, report: ReportCheckFinding): void {
      const first = leaders.rivalOf(event.node, term, event);
      if (first === undefined) return;
      const text = `${first.node} and ${event.node} both lead term ${term}.`;
      report({ about: term, text, because: [first] });
    }

    return {
      roleChanged(event, report) {
        if (event.role === "leader") checkLeader(event.term, event, report);
      },
      sent(event, report) {
        const { kind, term } = event.message;
        if (kind === "AppendEntries") checkLeader(term, event, report);
      },
    };
  },
};

type LeadershipEvent = EventOf<"roleChanged" | "sent">;

/**
 * Decides whether a term has two leaders, for every kind of evidence. A detector only says what counts as
 * leading in its evidence, and words the finding.
 */
export class TermLeaders<Proof> {
  readonly #first: BoundedMap<Term, { readonly node: NodeId | number; readonly proof: Proof }>;

  constructor(keptTerms = Number.POSITIVE_INFINITY) {
    this.#first = new BoundedMap(keptTerms);
  }

  /** Notes that the node leads the term. If another node led it first, returns the proof of that. */
  rivalOf(node: NodeId | number, term: Term, proof: Proof): Proof | undefined {
    const first = this.#first.get(term);
    if (first === undefined) this.#first.set(term, { node, proof });
    return first?.node === node ? undefined : first?.proof;
  }
}
