import { majorityOf, type Term } from "../../raft/index.ts";
import { TermLeaders } from "../checks/index.ts";
import type { Call, NodeNumber } from "./facts.ts";
import { callIn, counted, type ObservedRule } from "./rule.ts";

/** A node that sends AppendEntries in a term counts as its leader. */
export const observedElectionSafety: ObservedRule = {
  id: "election-safety",
  watch() {
    const leaders = new TermLeaders<Call>();
    return (fact, found) => {
      const call = callIn(fact, "called", "AppendEntries");
      if (call === undefined) return;
      const { from, request } = call;
      const before = leaders.rivalOf(from, request.term, call);
      if (before === undefined) return;
      const text = `nodes ${before.from} and ${from} both lead term ${request.term}: both send ${call.method}`;
      found({ about: `${request.term}`, text, call, because: [before.requestEvent] });
    };
  },
};

/**
 * A vote counts if it is for this term and its reply reaches the candidate before the candidate sends its
 * first AppendEntries.
 */
export const observedLeaderElectedByQuorum: ObservedRule = {
  id: "leader-elected-by-quorum",
  watch(cluster) {
    const votes = new Map<string, Map<NodeNumber, Call>>();
    const leaders = new Set<string>();
    let isReadable = true;
    return (fact, found) => {
      const heard = callIn(fact, "returned", "RequestVote");
      if (heard?.returned?.isOk === true && heard.reply !== undefined) {
        if (heard.reply.isGranted === undefined) isReadable = false;
        const about = `${heard.from} ${heard.request.term}`;
        const voters = votes.get(about) ?? new Map<NodeNumber, Call>();
        if (heard.reply.isGranted === true) votes.set(about, voters.set(heard.to, heard));
      }
      const call = callIn(fact, "called", "AppendEntries");
      if (call === undefined || !isReadable) return;
      const about = `${call.from} ${call.request.term}`;
      if (leaders.has(about)) return;
      leaders.add(about);
      const voters = [...(votes.get(about)?.values() ?? [])];
      const count = voters.length + 1;
      const needed = majorityOf(cluster.members);
      if (count >= needed) return;
      const text = `node ${call.from} leads term ${call.request.term} with ${counted(count, "vote")}, its own included, but a majority of ${cluster.members} nodes is ${needed}`;
      found({ about, text, call, because: voters.map(({ replyEvent }) => replyEvent) });
    };
  },
};

export const oldTermsAreRefused: ObservedRule = {
  id: "old-terms-are-refused",
  watch(cluster) {
    return (fact, found) => {
      if (fact.kind !== "answered" || fact.call.reply?.isGranted !== true) return;
      const { call } = fact;
      const { from, to, method, request } = call;
      const term = cluster.termBefore(call);
      if (request.kind === "PreVote" || request.term >= term) return;
      const text = `node ${to} accepts ${method} of term ${request.term} from node ${from}, but it was in term ${term} before: it must refuse older terms`;
      found({ about: `${to} ${request.term}`, text, call, because: [call.requestEvent] });
    };
  },
};

export const observedTermsNeverGoBack: ObservedRule = {
  id: "terms-never-go-back",
  watch(cluster) {
    /** The last term of each crashed node, until the node asks for votes again. */
    const before = new Map<NodeNumber, Term>();
    return (fact, found) => {
      if (fact.kind === "crashed" && cluster.hasSaved) {
        before.set(fact.node, cluster.termOf(fact.node));
      }
      const call = callIn(fact, "called", "RequestVote");
      const term = call === undefined ? undefined : before.get(call.from);
      if (call === undefined || term === undefined) return;
      before.delete(call.from);
      if (call.request.term > term) return;
      const text = `node ${call.from} asks for votes in term ${call.request.term} after a restart, but it was in term ${term} before it crashed: it has forgotten its term`;
      found({ about: `${call.from} ${term}`, text, call });
    };
  },
};
