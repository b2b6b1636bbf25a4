import { lastIndex, termAt } from "../../raft/index.ts";
import { logEventKinds, type Check } from "./check.ts";

/**
 * §7: a snapshot contains only committed entries. A node installs one only if it contains more than the node
 * has applied.
 */
export const snapshotIsCommitted: Check = {
  id: "snapshot-is-committed",
  needs: [...logEventKinds, "committed", "applied", "restored"],
  watch(tracker) {
    return {
      compacted(event, report) {
        const { node, index, term } = event;
        const { committed } = tracker;
        // Entries that were committed before the trace began cannot be checked.
        if (index < committed.start || termAt(committed, index) === term) return;
        const commit = tracker.commitOf(Math.min(index, lastIndex(committed)));
        const what =
          index > lastIndex(committed)
            ? `the cluster has committed only up to ${lastIndex(committed)}`
            : `the entry committed there is from term ${termAt(committed, index) ?? 0}`;
        report({
          about: `${node} ${index}`,
          text: `${node} has a snapshot up to entry ${index} of term ${term}, but ${what}.`,
          because: commit === undefined ? [] : [commit.event],
        });
      },

      restored(event, report) {
        const { before } = tracker;
        if (before === undefined || event.index > before.lastApplied) return;
        report({
          about: event.node,
          text: `${event.node} went back from entry ${before.lastApplied} to a snapshot up to ${event.index}.`,
          because: [before.appliedSince],
        });
      },
    };
  },
};
