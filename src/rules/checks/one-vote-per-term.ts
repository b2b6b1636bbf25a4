import { getOrInsert } from "../../platform/index.ts";
import type { NodeId, Term } from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import type { Check, ReportCheckFinding } from "./check.ts";
import { BoundedMap, maxRememberedTerms } from "./bounded-map.ts";

interface Vote {
  readonly candidate: NodeId;
  readonly event: TraceEvent;
}

/**
 * §5.2: a node votes for at most one candidate in a term, even if it restarts in between.
 *
 * Only votes that have left the node count. If a vote is lost in a crash before it is sent, the node may vote
 * again. A candidate's own vote leaves with its first RequestVote. The usual reason for two votes is that the
 * first one was not saved. So a restart between them is part of the proof.
 */
export const oneVotePerTerm: Check = {
  id: "one-vote-per-term",
  needs: ["sent"],
  watch(tracker) {
    const votes = new TermVotes<Vote>(maxRememberedTerms);

    function checkVote(node: NodeId, term: Term, vote: Vote, report: ReportCheckFinding): void {
      const first = votes.otherVoteOf(node, term, vote.candidate, vote);
      if (first === undefined) return;
      const both = `${node} voted for ${first.candidate} and for ${vote.candidate} in term ${term}`;
      const restart = tracker.now?.started;
      const about = `${node} ${term}`;
      if (restart !== undefined && restart.seq > first.event.seq) {
        const text = `${both}, with a restart in between: is votedFor saved before the vote is sent?`;
        report({ about, text, because: [first.event, restart] });
      } else {
        report({ about, text: `${both}.`, because: [first.event] });
      }
    }

    return {
      sent(event, report) {
        const { node, message } = event;
        const { term } = message;
        if (message.kind === "RequestVote") {
          checkVote(node, term, { candidate: node, event }, report);
        } else if (message.kind === "RequestVoteReply" && message.voteGranted) {
          checkVote(node, term, { candidate: message.to, event }, report);
        }
      },
    };
  },
};

/**
 * Decides whether a node has voted twice in a term, for every kind of evidence. A detector only says what
 * counts as a vote in its evidence, and words the finding.
 */
export class TermVotes<Proof> {
  readonly #first = new Map<
    Node,
    BoundedMap<Term, { readonly candidate: Node; readonly proof: Proof }>
  >();
  readonly #keptTerms: number;

  constructor(keptTerms = Number.POSITIVE_INFINITY) {
    this.#keptTerms = keptTerms;
  }

  /** Notes a vote. If the voter's first vote in the term was for another candidate, returns its proof. */
  otherVoteOf(voter: Node, term: Term, candidate: Node, proof: Proof): Proof | undefined {
    const votes = getOrInsert(this.#first, voter, () => new BoundedMap(this.#keptTerms));
    const first = votes.get(term);
    if (first === undefined) votes.set(term, { candidate, proof });
    return first?.candidate === candidate ? undefined : first?.proof;
  }
}

type Node = NodeId | number;
