import type { Term } from "../../../../raft/index.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { ClusterFact, NodeNumber } from "../model/facts.ts";
import { needsMessages } from "../model/detector-needs.ts";
import { variableWriteClue } from "../model/node-variables.ts";

/** Figure 2: currentTerm increases monotonically. */
export const termNeverFalls: ObservedDetector = {
  id: "term-never-falls",
  needs: needsMessages({ variables: ["currentTerm"] }),
  watch({ variables }) {
    /** The newest term that each node has named since it started. */
    const named = new Map<NodeNumber, Term>();
    /** `Kill` may reset a node. So a fall is reported only with the node's next message. */
    const falls = new Map<NodeNumber, ObservedFinding>();
    return (fact, found, at) => {
      if (fact.kind === "appeared") for (const each of [named, falls]) each.delete(fact.node);
      const said = termNamedIn(fact);
      if (said !== undefined) {
        named.set(said.node, Math.max(named.get(said.node) ?? 0, said.term));
        const fall = falls.get(said.node);
        if (fall !== undefined) found(fall);
      }
      const step = variables.stepIn(fact);
      if (step === undefined || falls.has(step.node)) return;
      const { node, now } = step;
      const [from, to] = [variables.termIn(step.before), variables.termIn(now)];
      if (from === undefined || to === undefined || to >= from) return;
      // A node may try a higher term in a trial election, and then go back. No other node has relied on that.
      const hasNamedHigherTerm = (named.get(node) ?? 0) > to;
      if (!hasNamedHigherTerm) return;
      const name = now.currentTerm?.name ?? "";
      const text = `node ${node} lowers its ${name} from ${from} to ${to}`;
      const advice = "A node adopts a term only if it is higher than its own";
      const clues = [variableWriteClue(name, at)];
      falls.set(node, { about: `${node}`, text, advice, call: null, node, at, clues });
    };
  },
};

function termNamedIn(fact: ClusterFact): { node: NodeNumber; term: Term } | undefined {
  if (fact.kind !== "called" && fact.kind !== "answered") return undefined;
  const { from, to, request, reply } = fact.call;
  if (request.kind === "PreVote") return undefined;
  if (fact.kind === "called") return { node: from, term: request.term };
  return { node: to, term: reply?.term ?? 0 };
}

/** Only a hint: many programs clear the vote when they hear from the leader, and a second vote then decides nothing. */
export const voteIsKept: ObservedDetector = {
  id: "vote-is-kept",
  needs: needsMessages({ variables: ["currentTerm", "votedFor"], occasions: ["votes"] }),
  watch(cluster) {
    const { variables } = cluster;
    const isNode = (text = "") => /^\d{1,3}$/.test(text) && Number(text) < cluster.members;
    return (fact, found, at) => {
      const step = variables.stepIn(fact);
      if (step?.now.votedFor === undefined) return;
      const { node, before, now } = step;
      const { name, value } = step.now.votedFor;
      const term = variables.termIn(now);
      const staysInTerm = term !== undefined && term === variables.termIn(before);
      const isCleared =
        isNode(before.votedFor?.value) && value === variables.noVote && !isNode(value);
      if (!staysInTerm || !isCleared) return;
      found({
        about: "vote",
        text: `node ${node} sets ${name} from ${before.votedFor?.value} back to ${value}, although it stays in term ${term}`,
        advice: "A node that clears its vote within a term may vote twice",
        certainty: "likely",
        call: null,
        node,
        clues: [variableWriteClue(name, at)],
      });
    };
  },
};
