import type { Entry, LogIndex, Term } from "../../../raft/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import { callIn, isPlacedAppend } from "../model/calls.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { NodeNumber } from "../model/facts.ts";
import { isSameCommand } from "../model/log-mistakes.ts";
import { ofMessages } from "../model/needs.ts";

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
  needs: ofMessages({ readings: ["entries", "leaderCommit"], occasions: ["commits"] }),
  watch() {
    const committed = new Map<LogIndex, { readonly entry: Entry; readonly commit: Commit }>();
    const leaders = new Map<NodeNumber, Uncommitted>();
    return (fact, found) => {
      const call = callIn(fact, "called", "AppendEntries");
      if (call === undefined) return;
      const { from } = call;
      const { term, prevLogIndex = 0, entries, leaderCommit = 0 } = call.request;
      let sent = leaders.get(from);
      if (sent?.term !== term) leaders.set(from, (sent = { term, entries: new Map(), commit: 0 }));
      for (const [at, entry] of isPlacedAppend(call) ? entries.entries() : []) {
        const index = prevLogIndex + 1 + at;
        const before = committed.get(index);
        if (before === undefined) sent.entries.set(index, entry);
        const isLaterLeader = before !== undefined && term > before.commit.term;
        if (!isLaterLeader || !replaces(entry, before.entry)) continue;
        const { leader, term: old, event } = before.commit;
        const text = `node ${leader} has said in term ${old} that entry ${index} of term ${before.entry.term} is committed, but node ${from} leads term ${term} and replaces it with an entry of term ${entry.term}`;
        // The mistake may be in the commit, in a vote, or in a node that has lost the entry.
        found({ about: `${from} ${term}`, text, call, because: [event], node: from, clues: [] });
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

/** Some leaders give their own term to the entries that they send again. The command then stays. */
function replaces(entry: Entry, committed: Entry): boolean {
  return entry.term !== committed.term && !isSameCommand(committed, entry);
}
