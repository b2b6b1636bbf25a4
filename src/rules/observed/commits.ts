import { majorityOf, type LogIndex, type Term } from "../../raft/index.ts";
import type { NodeNumber } from "./facts.ts";
import { callIn, counted, lastIndexOf, placedAppendIn, termIn, type ObservedRule } from "./rule.ts";

export const observedQuorumHoldsCommitted: ObservedRule = {
  id: "quorum-holds-committed",
  watch(cluster) {
    /**
     * For each node: the last index up to which it holds the leader's log, as its replies and
     * saved logs show.
     */
    const held = new Map<NodeNumber, LogIndex>();
    let committed = 0;
    const hold = (node: NodeNumber, index: LogIndex): void => {
      held.set(node, Math.max(index, held.get(node) ?? 0));
    };
    return (fact, found) => {
      const taken = placedAppendIn(fact, "answered");
      if (taken?.reply?.isGranted === true) {
        hold(taken.to, taken.request.prevLogIndex + taken.request.entries.length);
      }
      const installed = callIn(fact, "answered", "InstallSnapshot");
      if (installed !== undefined) hold(installed.to, installed.request.lastIncludedIndex ?? 0);
      if (fact.kind === "saved" && fact.state.placed !== undefined) {
        hold(fact.node, lastIndexOf(fact.state.placed));
      }
      const call = placedAppendIn(fact, "called");
      if (call === undefined) return;
      const { from, request } = call;
      hold(from, request.prevLogIndex + request.entries.length);
      const index = request.leaderCommit ?? 0;
      if (index <= committed) return;
      committed = index;
      const holders = [...held].filter(([node, last]) => node === from || last >= index);
      if (holders.length >= majorityOf(cluster.members)) return;
      const text = `node ${from} says that entry ${index} is committed, but only ${counted(holders.length, "node")} of ${cluster.members} had it by then`;
      found({ about: `${index}`, text, call });
    };
  },
};

/**
 * A leader may commit an entry and lose its leadership before it has told any node. If it leads again, it
 * may rightly report that commit. The entries that it has applied reveal most such commits, but not all.
 * So the finding is only a hint.
 */
export const observedLeaderCommitsOwnTerm: ObservedRule = {
  id: "leader-commits-own-term",
  watch(cluster) {
    /** The terms of the entries that leaders have sent, by leader, the leader's term, and index. */
    const terms = new Map<string, Term>();
    const known = new Map<NodeNumber, LogIndex>();
    const applied = new Map<NodeNumber, LogIndex>();
    const learn = (node: NodeNumber, index: LogIndex): void => {
      known.set(node, Math.max(index, known.get(node) ?? 0));
    };
    return (fact, found) => {
      if (fact.kind === "crashed") for (const each of [known, applied]) each.delete(fact.node);
      if (fact.kind === "applied" || fact.kind === "restored") applied.set(fact.node, fact.index);
      const candidate = callIn(fact, "called", "RequestVote")?.from;
      if (candidate !== undefined) learn(candidate, applied.get(candidate) ?? 0);
      const heard = callIn(fact, "arrived", "AppendEntries");
      if (heard !== undefined) learn(heard.to, heard.request.leaderCommit ?? 0);
      const call = placedAppendIn(fact, "called");
      if (call === undefined) return;
      const { from, request } = call;
      const log = cluster.savedBy(from)?.placed;
      // If the student does not save the log yet, the entries that the leader sends show their terms.
      for (const [at, entry] of log === undefined ? request.entries.entries() : []) {
        terms.set(`${from} ${request.term} ${request.prevLogIndex + 1 + at}`, entry.term);
      }
      const index = request.leaderCommit ?? 0;
      if (index <= (known.get(from) ?? 0)) return;
      learn(from, index);
      const saved = log === undefined ? undefined : termIn(log, index);
      const term = saved ?? terms.get(`${from} ${request.term} ${index}`);
      if (term === undefined || term >= request.term) return;
      const text = `node ${from} leads term ${request.term} and commits up to entry ${index}, which is of term ${term}: it must first commit an entry of its own term`;
      found({ about: `${from} ${request.term}`, text, call, certainty: "likely" });
    };
  },
};
