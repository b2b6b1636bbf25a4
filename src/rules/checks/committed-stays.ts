import { entryAt, termAt, type Log, type LogIndex, type Term } from "../../raft/index.ts";
import { logEventKinds, type Check } from "./check.ts";
import { hasLostEntries, lastAgreedIndex } from "./agreement.ts";
import type { TrackedNode } from "./tracked-node.ts";

/**
 * §5.4: a committed entry never leaves a log that holds it, no matter which node committed it. A leader does
 * not remove it, because every leader has it, too. A crash does not remove it either, if it is on disk.
 *
 * One leader may lack it: a leader of a term after that of the entry, and before that of its commit. A node
 * that is still in such a term rightly obeys this leader. It is not among the majority that holds the entry.
 */
export const committedStays: Check = {
  id: "committed-stays",
  needs: [...logEventKinds, "termChanged", "committed", "saving", "saved"],
  needsBeginning: true,
  watch(tracker) {
    return {
      truncated(event, report) {
        const { before } = tracker;
        const { node, from } = event;
        if (before === undefined) return;
        // The term of a forgotten commit is not known, but it is no later than that of the next commit.
        const isSure =
          from <= before.commitIndex || before.currentTerm >= (tracker.commits[0]?.term ?? 0);
        if (from <= tracker.forgotten && from <= before.log.start && isSure) {
          const text = `${node} removed entry ${from}, which was committed long ago.`;
          report({ about: `${node} ${from}`, text, because: [] });
        }
        if (!holdsCommitted(before.log, from)) return;
        const commit = tracker.commitOf(from);
        if (commit === undefined) return;
        if (isBetween(before.currentTerm, termAt(before.log, from), commit.term)) return;
        report({
          about: `${node} ${from}`,
          text: `${node} removed entry ${from}, which ${commit.node} had committed.`,
          because: [commit.event],
        });
      },

      started(event, report) {
        const { before, now } = tracker;
        if (before === undefined || now === undefined) return;
        const { node } = event;
        const { durable: saved } = now;
        const { log } = before.durable;
        // The oldest committed entries are forgotten. If this log had others in their place, it cannot be
        // checked.
        if (tracker.forgotten > 0 && !agreesAt(log, tracker.committed)) return;
        const held = lastAgreedIndex(log, tracker.committed);
        if (!hasLostEntries(saved.log, log, held)) return;
        const lost = lastAgreedIndex(saved.log, log) + 1;
        const commit = tracker.commitOf(lost);
        if (commit === undefined) return;
        const entryTerm = termAt(log, lost);
        if (termsOfRemovals(before, lost).some((term) => isBetween(term, entryTerm, commit.term))) {
          return;
        }
        report({
          about: `${node} ${lost}`,
          text: `${node} restarted without entry ${lost}, which it had saved and ${commit.node} had committed.`,
          because: [before.durableSince, commit.event],
        });
      },
    };

    function holdsCommitted(log: Log, index: LogIndex): boolean {
      const entry = entryAt(log, index);
      return entry !== undefined && entry.term === entryAt(tracker.committed, index)?.term;
    }
  },
};

/** Whether the leader of `term` may lack an entry of `entryTerm` that was committed in `commitTerm`. */
function isBetween(term: Term, entryTerm: Term | undefined, commitTerm: Term): boolean {
  return (entryTerm ?? 0) < term && term < commitTerm;
}

/** The terms in which a node has asked its disk to replace an entry, without a confirmation so far. */
function termsOfRemovals({ durable, unsaved }: TrackedNode, index: LogIndex): readonly Term[] {
  let term = durable.currentTerm;
  const terms: Term[] = [];
  for (const { vote, log } of unsaved.flatMap(({ changes }) => changes)) {
    term = vote?.currentTerm ?? term;
    if (log !== null && log.from <= index) terms.push(term);
  }
  return terms;
}

/** Whether the log holds the last forgotten entry. Then it also holds all entries before it (§5.3). */
function agreesAt(log: Log, { start, startTerm }: Log): boolean {
  return log.start >= start || termAt(log, start) === startTerm;
}
