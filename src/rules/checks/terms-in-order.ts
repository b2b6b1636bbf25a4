import { slice, termAt, type Entry, type LogIndex } from "../../raft/index.ts";
import { logEventKinds, type Check, type ReportCheckFinding } from "./check.ts";
import { firstIndexChangedByRestart } from "./tracked-node.ts";

/**
 * §5.3: a leader appends entries of its own term, and later leaders have later terms. Elections rely on this
 * order: they compare the last terms of two logs (§5.4.1).
 */
export const termsInOrder: Check = {
  id: "terms-in-order",
  needs: [...logEventKinds, "termChanged"],
  watch(tracker) {
    function checkTerms(
      first: LogIndex,
      entries: readonly Entry[],
      report: ReportCheckFinding,
    ): void {
      const { now } = tracker;
      if (now === undefined) return;
      const { id, log, currentTerm, termSince } = now;
      let previous = termAt(log, first - 1) ?? 0;
      let index = first;
      for (const { term } of entries) {
        if (term < previous) {
          const text = `${id} has entry ${index} of term ${term} after an entry of term ${previous}.`;
          report({ about: id, text, because: [] });
        }
        previous = term;
        index++;
      }
      if (previous <= currentTerm) return;
      report({
        about: `${id} ${previous}`,
        text: `${id} has entry ${index - 1} of term ${previous}, but it is in term ${currentTerm}.`,
        because: [termSince],
      });
    }

    return {
      appended: ({ first, entries }, report) => checkTerms(first, entries, report),
      started({ saved: { log } }, report) {
        const first = firstIndexChangedByRestart(tracker.before, log);
        checkTerms(first, slice(log, first), report);
      },
    };
  },
};
