import { getOrInsert } from "../../platform/index.ts";
import { isQuorum, membersIn, type NodeId, type Term } from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import type { Check } from "./check.ts";
import { BoundedMap, maxRememberedTerms } from "./bounded-map.ts";

/**
 * §5.2: a candidate wins with the votes of a majority of the members, in the term that it will lead. While
 * two configurations are joint, it needs a majority of each (§6).
 *
 * A vote counts when it has left the node that gave it. The candidate's own vote counts when it is on disk. A
 * faulty candidate may count votes of another term, or one vote twice. That seldom leads to two leaders in
 * one term, so this check looks for the cause itself.
 */
export const leaderElectedByQuorum: Check = {
  id: "leader-elected-by-quorum",
  needs: [
    "started",
    "termChanged",
    "roleChanged",
    "configurationChanged",
    "sent",
    "saving",
    "saved",
  ],
  needsBeginning: true,
  watch(tracker) {
    const votes = new BoundedMap<Term, Map<NodeId, Map<NodeId, TraceEvent>>>(maxRememberedTerms);

    function votesFor(candidate: NodeId, term: Term): Map<NodeId, TraceEvent> {
      const ofTerm = getOrInsert(votes, term, () => new Map());
      return getOrInsert(ofTerm, candidate, () => new Map());
    }

    return {
      sent(event) {
        const { node, message } = event;
        if (message.kind !== "RequestVoteReply" || !message.voteGranted) return;
        votesFor(message.to, message.term).set(node, event);
      },
      roleChanged(event, report) {
        const { now } = tracker;
        if (event.role !== "leader" || now === undefined) return;
        const { id, configuration, durable } = now;
        const grantedVotes = votesFor(id, event.term);
        const hasOwnVote = durable.currentTerm === event.term && durable.votedFor === id;
        // If the trace does not contain the start of a member, this member may have voted.
        const missingVoters = membersIn(configuration).filter((member) =>
          member === id ? !hasOwnVote : tracker.nodes.has(member) && !grantedVotes.has(member),
        );
        if (isQuorum(configuration, (member) => !missingVoters.includes(member))) return;
        report({
          about: `${id} ${event.term}`,
          text: `${id} became the leader of term ${event.term} without the votes of ${missingVoters.join(", ")}.`,
          because: [now.termSince, ...grantedVotes.values()],
        });
      },
    };
  },
};
