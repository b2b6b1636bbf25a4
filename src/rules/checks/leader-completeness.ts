import {
  entryAt,
  lastIndex,
  type Log,
  type LogIndex,
  type NodeId,
  type Term,
} from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { logEventKinds, type Check } from "./check.ts";
import { lastAgreedIndex } from "./agreement.ts";
import type { TrackedCommit } from "./cluster-tracker.ts";

interface Election {
  readonly node: NodeId;
  readonly term: Term;
  readonly event: TraceEvent;
  /** The log with which the node won the election. */
  readonly log: Log;
}

/**
 * This many elections are remembered. They are needed if an old leader, which does not know that it was
 * replaced, commits an entry later.
 */
const electionLimit = 16;

/**
 * Figure 3, Leader Completeness. Only the order of the terms counts, not the order in time. If a node wins an
 * old term late, it need not hold entries that were committed in newer terms. And if an old leader commits an
 * entry late, the leaders of newer terms must hold it.
 */
export const leaderCompleteness: Check = {
  id: "leader-completeness",
  needs: [...logEventKinds, "termChanged", "roleChanged", "committed"],
  watch(tracker) {
    const elections: Election[] = [];

    return {
      roleChanged(event, report) {
        const { now } = tracker;
        if (event.role !== "leader" || now === undefined) return;
        const { term, node } = event;
        const election = { node, term, event, log: now.log };
        elections.push(election);
        if (elections.length > electionLimit) elections.shift();

        const requiredCommit = tracker.commits.findLast((commit) => commit.term < term);
        const missing =
          requiredCommit === undefined ? undefined : firstMissingIndex(election, requiredCommit);
        if (requiredCommit === undefined || missing === undefined) return;
        const first = tracker.commitOf(missing);
        const commit = first !== undefined && first.term < term ? first : requiredCommit;
        report({
          about: term,
          text: missingEntryText(election, missing, commit),
          because: [commit.event],
        });
      },

      committed(_event, report) {
        const { newCommit: commit, now } = tracker;
        if (commit === undefined || now?.role !== "leader") return;
        forgetOld();
        for (const election of elections) {
          if (election.term <= commit.term) continue;
          const missing = firstMissingIndex(election, commit);
          if (missing === undefined) continue;
          const text = missingEntryText(election, missing, commit);
          report({ about: election.term, text, because: [election.event] });
        }
      },
    };

    /** Forgets elections whose whole log is forgotten, because no later commit can be compared with them. */
    function forgetOld(): void {
      while (elections[0] !== undefined && lastIndex(elections[0].log) < tracker.forgotten) {
        elections.shift();
      }
    }

    /**
     * The first committed entry that was missing when the node won; undefined if it held everything up to
     * this commit.
     */
    function firstMissingIndex({ log }: Election, { index }: TrackedCommit): LogIndex | undefined {
      const { committed } = tracker;
      if (entryAt(log, index)?.term === entryAt(committed, index)?.term) return undefined;
      return lastAgreedIndex(log, committed) + 1;
    }
  },
};

function missingEntryText(
  { node, term }: Election,
  missing: LogIndex,
  commit: TrackedCommit,
): string {
  return `${node} was elected in term ${term} without entry ${missing}, which ${commit.node} committed in term ${commit.term}.`;
}
