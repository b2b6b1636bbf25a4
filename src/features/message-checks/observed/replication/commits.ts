import { getOrInsert } from "../../../../platform/index.ts";
import { majorityOf, type LogIndex, type Term } from "../../../../raft/index.ts";
import {
  acceptedAppendsIn,
  callInFact,
  indexedAppendIn,
  type IndexedAppend,
} from "../model/calls.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import { MaxByKey } from "../model/max-by-key.ts";
import { needsReplicaCounts } from "../model/detector-needs.ts";
import { lastIndexOf, savedTermAt } from "../model/indexed-log.ts";
import { lastIndexOfSlice } from "../model/rebuilt-log.ts";
import { createBoundedMap } from "../model/create-bounded-map.ts";
import { earlyCommitText, highMatchIndexCause, wrongMajorityCountCause } from "./early-commit.ts";

/** Figure 2: a leader sets commitIndex = N only if a majority of matchIndex[i] ≥ N. */
export const observedQuorumHoldsCommitted: ObservedDetector = {
  id: "quorum-holds-committed",
  needs: needsReplicaCounts,
  watch(cluster) {
    /** For each node: the last index that it may hold, as its replies and saved logs show. */
    const held = new MaxByKey<NodeNumber>();
    let committed = 0;
    return (fact, found) => {
      noteHeld(fact, held);
      const call = callInFact(fact, "called", "AppendEntries");
      if (call === undefined) return;
      const { from, request } = call;
      const index = request.leaderCommit ?? 0;
      if (index <= committed) return;
      committed = index;
      const holders = 1 + held.reaching(index).filter((node) => node !== from).length;
      if (holders >= majorityOf(cluster.members)) return;
      const text = earlyCommitText(call, index, holders, cluster.members);
      const possibleCauses = [wrongMajorityCountCause(index), highMatchIndexCause(call, index)];
      found({ about: `${index}`, text, possibleCauses, call, node: from });
    };
  },
};

function noteHeld(fact: ClusterFact, held: MaxByKey<NodeNumber>): void {
  for (const { to, request } of acceptedAppendsIn(fact)) held.raise(to, lastIndexOfSlice(request));
  if (fact.kind === "answered") held.raise(fact.call.to, fact.call.reply?.mayHold ?? 0);
  const installed = callInFact(fact, "answered", "InstallSnapshot");
  if (installed !== undefined) held.raise(installed.to, installed.request.lastIncludedIndex ?? 0);
  if (fact.kind === "saved" && fact.state.placed !== undefined) {
    held.raise(fact.node, lastIndexOf(fact.state.placed));
  }
}

/**
 * A leader may name any index that it or an earlier leader could rightly commit, even if no message has
 * named that index before. So we count the replies ourselves. The finding is only a hint unless the replies
 * show the counting: a leader may also learn from messages that we cannot read what its followers hold.
 */
export const observedLeaderCommitsOwnTerm: ObservedDetector = {
  id: "leader-commits-own-term",
  needs: needsReplicaCounts,
  watch(cluster) {
    /** The terms of the entries that leaders have sent, by the leader's term and the index. */
    const sentTerms = createBoundedMap<string, Term>();
    /** For each term: the last entry of that term that each follower has accepted from its leader. */
    const accepted = new Map<Term, MaxByKey<NodeNumber>>();
    /** The highest index that a leader could rightly commit, or that one has already named. */
    let committed = 0;
    const successes = new Successes();

    function noteAccepted({ to, request }: IndexedAppend): void {
      const { term, prevLogTerm = term, entries } = request;
      const endsInOwnTerm = (entries.at(-1)?.term ?? prevLogTerm) === term;
      if (!endsInOwnTerm) return;
      const followers = getOrInsert(accepted, term, () => new MaxByKey());
      followers.raise(to, lastIndexOfSlice(request));
      // The leader itself is one of the majority.
      const onMajority = followers.highestFirst()[majorityOf(cluster.members) - 2] ?? 0;
      committed = Math.max(committed, onMajority);
    }

    return (fact, found) => {
      successes.take(fact);
      for (const each of acceptedAppendsIn(fact)) noteAccepted(each);
      const call = indexedAppendIn(fact, "called");
      if (call === undefined) return;
      const { from, request } = call;
      const log = cluster.savedBy(from)?.placed;
      // If the student does not save the log yet, the entries that the leader sends show their terms.
      for (const [at, entry] of log === undefined ? request.entries.entries() : []) {
        sentTerms.set(`${request.term} ${request.prevLogIndex + 1 + at}`, entry.term);
      }
      const index = request.leaderCommit ?? 0;
      if (index <= committed) return;
      committed = index;
      const term = (log && savedTermAt(log, index)) ?? sentTerms.get(`${request.term} ${index}`);
      const isOfEarlierTerm = term !== undefined && term < request.term;
      if (!isOfEarlierTerm || request.mayCommitMore === true) return;
      const text = `node ${from} leads term ${request.term} and commits up to entry ${index}, which is of term ${term}`;
      const advice = "A leader must first commit an entry of its own term";
      const clues = [{ kind: "commit", variables: ["commitIndex"] }] as const;
      const certainty = successes.showCounting(call, index, cluster.members) ? "proved" : "likely";
      found({ about: `${from} ${request.term}`, text, advice, call, certainty, node: from, clues });
    };
  },
};

/** The last index that each follower has accepted from each leader in that leader's newest term. */
class Successes {
  readonly #leaders = new Map<NodeNumber, { term: Term; accepted: MaxByKey<NodeNumber> }>();

  take(fact: ClusterFact): void {
    const call = indexedAppendIn(fact, "answered");
    if (call?.reply?.isGranted !== true) return;
    const { term } = call.request;
    const known = this.#leaders.get(call.from);
    if (known !== undefined && known.term > term) return;
    const accepted = known?.term === term ? known.accepted : new MaxByKey<NodeNumber>();
    accepted.raise(call.to, lastIndexOfSlice(call.request));
    this.#leaders.set(call.from, { term, accepted });
  }

  /** Whether a majority has accepted the entry, but not all nodes. An entry that all hold is safe (§5.4.2). */
  showCounting({ from, request }: Call, index: LogIndex, members: number): boolean {
    const leader = this.#leaders.get(from);
    if (leader?.term !== request.term) return false;
    const holders = 1 + leader.accepted.reaching(index).length;
    return holders >= majorityOf(members) && holders < members;
  }
}
