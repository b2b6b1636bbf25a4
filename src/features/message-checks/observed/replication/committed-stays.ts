import { getOrInsert } from "../../../../platform/index.ts";
import type { Entry, LogIndex, Term } from "../../../../raft/index.ts";
import type { TraceEvent } from "../../../../trace/index.ts";
import { callInFact, indexedAppendIn, isIndexedAppend, type CallOf } from "../model/calls.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import { MaxByKey } from "../model/max-by-key.ts";
import { isSameCommand } from "../model/log-mistakes.ts";
import { needsMessages } from "../model/detector-needs.ts";
import { isMoreUpToDate, type LogEnd } from "../model/rebuilt-log.ts";

/** A request in which a leader says that entries are committed. */
interface Commit {
  readonly leader: NodeNumber;
  readonly term: Term;
  readonly event: TraceEvent | undefined;
}

/** The entries that a leader has sent in its term, and has not called committed yet. */
interface Uncommitted {
  readonly term: Term;
  readonly entries: Map<LogIndex, Entry>;
  commit: LogIndex;
}

/** A leader says that an entry is committed, and a later one sends another entry in its place. Needs no reply. */
export const observedCommittedStays: ObservedDetector = {
  id: "committed-stays",
  needs: needsMessages({ assumptions: ["entries", "leaderCommit"], occasions: ["commits"] }),
  watch() {
    const committed = new Map<LogIndex, { readonly entry: Entry; readonly commit: Commit }>();
    const leaders = new Map<NodeNumber, Uncommitted>();
    const votes = new HoldersVotes();
    /** After the first loss, a voter may rightly lack an entry that it has held. */
    let isFirstLoss = true;
    return (fact, found) => {
      votes.take(fact);
      const call = callInFact(fact, "called", "AppendEntries");
      if (call === undefined) return;
      const { from } = call;
      const { term, prevLogIndex = 0, leaderCommit = 0 } = call.request;
      let sent = leaders.get(from);
      if (sent?.term !== term) leaders.set(from, (sent = { term, entries: new Map(), commit: 0 }));
      for (const [at, entry] of isIndexedAppend(call) ? call.request.entries.entries() : []) {
        const index = prevLogIndex + 1 + at;
        const before = committed.get(index);
        if (before === undefined) sent.entries.set(index, entry);
        const isLaterLeader = before !== undefined && term > before.commit.term;
        if (!isLaterLeader || !replaces(entry, before.entry)) continue;
        const { leader, term: old, event } = before.commit;
        const text = `node ${leader} has said in term ${old} that entry ${index} of term ${before.entry.term} is committed, but node ${from} leads term ${term} and replaces it with an entry of term ${entry.term}`;
        const blame = { about: `${from} ${term}`, text, call, because: [event], node: from };
        const vote = isFirstLoss && votes.against({ index, term: before.entry.term }, call);
        isFirstLoss = false;
        // Without such a vote, the mistake may be in the commit, or in a node that has lost the entry.
        if (!vote) found({ ...blame, clues: [] });
        else {
          found({
            ...blame,
            remarks: [
              `Node ${vote.to} had that entry, and has voted for node ${from}, whose log was older`,
            ],
            because: [event, vote.requestEvent, vote.replyEvent],
            node: vote.to,
            clues: [{ kind: "handler", method: vote.method }],
          });
        }
      }
      if (leaderCommit <= sent.commit) return;
      sent.commit = leaderCommit;
      const commit = { leader: from, term, event: call.requestEvent };
      for (const [index, entry] of sent.entries) {
        if (index > leaderCommit) continue;
        if (!committed.has(index)) committed.set(index, { entry, commit });
        sent.entries.delete(index);
      }
    };
  },
};

/** Follows which entries each node has held since its start, and who has voted in each node's newest election. */
class HoldersVotes {
  /** For each node: the last index of each term that it has sent or accepted. */
  readonly #held = new Map<NodeNumber, MaxByKey<Term>>();
  readonly #votes = new Map<NodeNumber, readonly CallOf<"RequestVote">[]>();

  take(fact: ClusterFact): void {
    if (fact.kind === "crashed") this.#held.delete(fact.node);
    const vote = callInFact(fact, "answered", "RequestVote");
    if (vote?.reply?.isGranted === true) {
      const others = (this.#votes.get(vote.from) ?? []).filter(({ to, request }) => {
        return to !== vote.to && request.term >= vote.request.term;
      });
      this.#votes.set(vote.from, [...others, vote]);
    }
    const [sent, answered] = [indexedAppendIn(fact, "called"), indexedAppendIn(fact, "answered")];
    const call = answered?.reply?.isGranted === true ? answered : sent;
    if (call === undefined) return;
    const held = getOrInsert(this.#held, sent ? call.from : call.to, () => new MaxByKey<Term>());
    const { prevLogIndex, entries } = call.request;
    for (const [at, { term }] of entries.entries()) held.raise(term, prevLogIndex + 1 + at);
  }

  /** A vote for the sender of the call, by a node that has held the entry, although the sender's log was older. */
  against(entry: LogEnd, { from, request: { term: led } }: Call): Call | undefined {
    return this.#votes.get(from)?.find(({ to, request }) => {
      const { lastLogIndex: index = Infinity, lastLogTerm: term = Infinity } = request;
      const hasHeld = (this.#held.get(to)?.of(entry.term) ?? 0) >= entry.index;
      return request.term === led && hasHeld && isMoreUpToDate(entry, { index, term });
    });
  }
}

/** Some leaders give their own term to the entries that they send again. The command then stays. */
function replaces(entry: Entry, committed: Entry): boolean {
  return entry.term !== committed.term && !isSameCommand(committed, entry);
}
