import { lastIndex } from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { logEventKinds, type Check, type ReportCheckFinding } from "./check.ts";

/**
 * Figure 2: a node applies only committed entries, and commits only entries that are in its log.
 *
 * This is checked whenever lastApplied, commitIndex or the log changes. So the check notices both a log that
 * becomes too short and a commitIndex that goes too far.
 */
export const indicesInOrder: Check = {
  id: "indices-in-order",
  needs: [...logEventKinds, "committed", "applied", "restored"],
  watch(tracker) {
    function checkIndices(event: TraceEvent, report: ReportCheckFinding): void {
      const { now } = tracker;
      if (now === undefined) return;
      const { id, lastApplied, appliedSince, commitIndex, commitSince, log, logSince } = now;
      if (lastApplied > commitIndex) {
        report({
          about: `${id} applied`,
          text: `${id} applied entry ${lastApplied}, but it has committed only up to ${commitIndex}.`,
          because: [appliedSince, commitSince].filter((since) => since !== event),
        });
      }
      if (commitIndex > lastIndex(log)) {
        report({
          about: `${id} committed`,
          text: `${id} committed up to ${commitIndex}, but its log ends at ${lastIndex(log)}.`,
          because: [commitSince, logSince].filter((since) => since !== event),
        });
      }
    }

    return {
      applied: checkIndices,
      restored: checkIndices,
      committed: checkIndices,
      truncated: checkIndices,
      compacted: checkIndices,
    };
  },
};
