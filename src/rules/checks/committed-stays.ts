import { entryAt, termAt, type Log, type LogIndex } from "../../raft/index.ts";
import { logKinds, type Check } from "./check.ts";
import { hasLost, lastAgreement } from "./agreement.ts";

/**
 * §5.4: a committed entry never leaves a log that holds it, no matter which node committed it. A leader does
 * not remove it, because every leader has it, too. A crash does not remove it either, if it is on disk.
 *
 * One leader may lack it: a leader of a term after that of the entry, and before that of its commit. A node
 * that is still in such a term rightly obeys this leader. It is not among the majority that holds the entry.
 */
export const committedStays: Check = {
  id: "committed-stays",
  needs: [...logKinds, "termChanged", "committed", "saving", "saved"],
  needsBeginning: true,
  watch(seen) {
    return {
      truncated(event, found) {
        const { before } = seen;
        const { node, from } = event;
        if (before === undefined) return;
        if (from <= seen.forgotten && from <= before.log.start) {
          const text = `${node} removed entry ${from}, which was committed long ago.`;
          found({ about: `${node} ${from}`, text, because: [] });
        }
        if (!holdsCommitted(before.log, from)) return;
        const commit = seen.commitOf(from);
        if (commit === undefined) return;
        const { currentTerm } = before;
        if ((termAt(before.log, from) ?? 0) < currentTerm && currentTerm < commit.term) return;
        found({
          about: `${node} ${from}`,
          text: `${node} removed entry ${from}, which ${commit.node} had committed.`,
          because: [commit.event],
        });
      },

      started(event, found) {
        const { before, now } = seen;
        if (before === undefined || now === undefined) return;
        const { node } = event;
        const { durable: saved } = now;
        const { log } = before.durable;
        // The oldest committed entries are forgotten. If this log had others in their place, it cannot be
        // judged.
        if (seen.forgotten > 0 && !agreesAt(log, seen.committed)) return;
        const held = lastAgreement(log, seen.committed);
        if (!hasLost(saved.log, log, held)) return;
        const lost = lastAgreement(saved.log, log) + 1;
        const commit = seen.commitOf(lost);
        if (commit === undefined) return;
        found({
          about: `${node} ${lost}`,
          text: `${node} restarted without entry ${lost}, which it had saved and ${commit.node} had committed.`,
          because: [before.durableSince, commit.event],
        });
      },
    };

    function holdsCommitted(log: Log, index: LogIndex): boolean {
      const entry = entryAt(log, index);
      return entry !== undefined && entry.term === entryAt(seen.committed, index)?.term;
    }
  },
};

/** Whether the log holds the last forgotten entry. Then it also holds all entries before it (§5.3). */
function agreesAt(log: Log, { start, startTerm }: Log): boolean {
  return log.start >= start || termAt(log, start) === startTerm;
}
