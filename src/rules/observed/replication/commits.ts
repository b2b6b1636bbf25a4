import { majorityOf, type LogIndex, type Term } from "../../../raft/index.ts";
import { acceptedIn, callIn, placedAppendIn } from "../model/calls.ts";
import { countedText, type ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import { lastIndexOf, savedTermAt } from "../model/placed-log.ts";
import { remembered } from "../model/remembered.ts";

export const observedQuorumHoldsCommitted: ObservedDetector = {
  id: "quorum-holds-committed",
  watch(cluster) {
    /**
     * For each node: the last index up to which it holds the leader's log, as its replies and
     * saved logs show.
     */
    const held = new Map<NodeNumber, LogIndex>();
    let committed = 0;
    let isBlind = false;
    const hold = (node: NodeNumber, index: LogIndex): void => {
      held.set(node, Math.max(index, held.get(node) ?? 0));
    };
    return (fact, found) => {
      isBlind ||= hidesEntries(fact);
      for (const { to, request } of acceptedIn(fact)) {
        hold(to, request.prevLogIndex + request.entries.length);
      }
      if (fact.kind === "answered") hold(fact.call.to, fact.call.reply?.mayHold ?? 0);
      const installed = callIn(fact, "answered", "InstallSnapshot");
      if (installed !== undefined) hold(installed.to, installed.request.lastIncludedIndex ?? 0);
      if (fact.kind === "saved" && fact.state.placed !== undefined) {
        hold(fact.node, lastIndexOf(fact.state.placed));
      }
      const call = callIn(fact, "called", "AppendEntries");
      if (call === undefined || isBlind) return;
      const { from, method, request } = call;
      const index = request.leaderCommit ?? 0;
      if (index <= committed) return;
      committed = index;
      const holders = 1 + [...held].filter(([node, last]) => node !== from && last >= index).length;
      if (holders >= majorityOf(cluster.members)) return;
      const text = `node ${from} says that entry ${index} is committed, but only ${countedText(holders, "node")} of ${cluster.members} had it by then: it advances matchIndex too far, or counts the majority wrongly`;
      const clues = [
        { kind: "commit", mentions: ["commitIndex", "matchIndex"] },
        { kind: "caller", method, mentions: ["matchIndex", "len("] },
      ] as const;
      found({ about: `${index}`, text, call, node: from, clues });
    };
  },
};

/**
 * A leader may name any index that it or an earlier leader could rightly commit, even if no message has
 * named that index before. So we count the replies ourselves. The finding is only a hint unless the replies
 * show the counting: a leader may also learn from messages that we cannot read what its followers hold.
 */
export const observedLeaderCommitsOwnTerm: ObservedDetector = {
  id: "leader-commits-own-term",
  watch(cluster) {
    /** The terms of the entries that leaders have sent, by the leader's term and the index. */
    const terms = remembered<string, Term>();
    /** For each term: the last entry of that term that each follower has accepted from its leader. */
    const accepted = new Map<Term, Map<NodeNumber, LogIndex>>();
    /** The highest index that a leader could rightly commit, or that one has already named. */
    let committed = 0;
    let isBlind = false;
    const successes = new Successes();
    return (fact, found) => {
      isBlind ||= hidesEntries(fact);
      successes.take(fact);
      for (const taken of acceptedIn(fact)) {
        const { term, prevLogIndex, prevLogTerm = term, entries } = taken.request;
        if ((entries.at(-1)?.term ?? prevLogTerm) !== term) continue;
        const followers = accepted.get(term) ?? new Map<NodeNumber, LogIndex>();
        const last = Math.max(prevLogIndex + entries.length, followers.get(taken.to) ?? 0);
        accepted.set(term, followers.set(taken.to, last));
        const highestFirst = [...followers.values()].toSorted((one, other) => other - one);
        // The leader itself is one of the majority.
        committed = Math.max(committed, highestFirst[majorityOf(cluster.members) - 2] ?? 0);
      }
      const call = placedAppendIn(fact, "called");
      if (call === undefined || isBlind) return;
      const { from, request } = call;
      const log = cluster.savedBy(from)?.placed;
      // If the student does not save the log yet, the entries that the leader sends show their terms.
      for (const [at, entry] of log === undefined ? request.entries.entries() : []) {
        terms.set(`${request.term} ${request.prevLogIndex + 1 + at}`, entry.term);
      }
      const index = request.leaderCommit ?? 0;
      if (index <= committed) return;
      committed = index;
      const saved = log === undefined ? undefined : savedTermAt(log, index);
      const term = saved ?? terms.get(`${request.term} ${index}`);
      if (term === undefined || term >= request.term || request.mayCommitMore === true) return;
      const text = `node ${from} leads term ${request.term} and commits up to entry ${index}, which is of term ${term}: it must first commit an entry of its own term`;
      const clues = [{ kind: "commit", mentions: ["commitIndex", "term"] }] as const;
      found({
        about: `${from} ${request.term}`,
        text,
        call,
        certainty: successes.showCounting(call, index, cluster.members) ? "proved" : "likely",
        node: from,
        clues,
      });
    };
  },
};

/** The last index that each follower has accepted from each leader in that leader's newest term. */
class Successes {
  readonly #leaders = new Map<NodeNumber, { term: Term; accepted: Map<NodeNumber, LogIndex> }>();

  take(fact: ClusterFact): void {
    const call = placedAppendIn(fact, "answered");
    if (call?.reply?.isGranted !== true) return;
    const { term, prevLogIndex, entries } = call.request;
    const known = this.#leaders.get(call.from);
    if (known !== undefined && known.term > term) return;
    const accepted = known?.term === term ? known.accepted : new Map<NodeNumber, LogIndex>();
    accepted.set(call.to, Math.max(prevLogIndex + entries.length, accepted.get(call.to) ?? 0));
    this.#leaders.set(call.from, { term, accepted });
  }

  /** Whether a majority has accepted the entry, but not all nodes. An entry that all hold is safe (§5.4.2). */
  showCounting({ from, request }: Call, index: LogIndex, members: number): boolean {
    const leader = this.#leaders.get(from);
    if (leader?.term !== request.term) return false;
    const holders = 1 + [...leader.accepted.values()].filter((last) => last >= index).length;
    return holders >= majorityOf(members) && holders < members;
  }
}

/** Whether a node may have accepted entries, and we cannot tell which ones. */
function hidesEntries(fact: ClusterFact): boolean {
  const call = callIn(fact, "answered", "AppendEntries");
  if (call === undefined || call.request.entries.length === 0) return false;
  const { isGranted, mayGrant } = call.reply ?? {};
  if (isGranted === undefined && mayGrant === undefined) return true;
  return isGranted !== false && call.request.prevLogIndex === undefined;
}
