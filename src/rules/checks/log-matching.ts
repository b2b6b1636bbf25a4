import {
  sameEntry,
  slice,
  termAt,
  type Entry,
  type LogIndex,
  type NodeId,
  type Term,
} from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { LogIndexMap } from "./log-index-map.ts";
import { logEventKinds, type Check, type ReportCheckFinding } from "./check.ts";
import { quotedEntry } from "./entry-text.ts";
import { firstIndexChangedByRestart } from "./tracked-node.ts";

/**
 * An entry at its index: the term of the entry before it, and the node and the event that showed it first.
 */
interface IndexedEntry {
  readonly entry: Entry;
  readonly previousTerm: Term;
  readonly node: NodeId;
  readonly event: TraceEvent;
  /** An entry of another term at the same index. */
  readonly other: IndexedEntry | undefined;
}

/**
 * Figure 3, Log Matching, checked in the way in which the paper proves it. In all logs, an entry with the
 * same index and term must have the same content, and the entry before it must have the same term. Then two
 * logs that share an entry also share all entries before it.
 *
 * So only new entries need to be checked. The memory for this grows with the log, not with the trace.
 */
export const logMatching: Check = {
  id: "log-matching",
  needs: logEventKinds,
  watch(tracker) {
    const entriesByIndex = new LogIndexMap<IndexedEntry>(tracker);

    function checkEntry(
      current: Omit<IndexedEntry, "other">,
      index: LogIndex,
      report: ReportCheckFinding,
    ): void {
      const first = entriesByIndex.get(index);
      let known = first;
      while (known !== undefined && known.entry.term !== current.entry.term) known = known.other;
      if (known === undefined) {
        entriesByIndex.set(index, { ...current, other: first });
      } else if (!sameEntry(known.entry, current.entry)) {
        report({
          about: index,
          text: `Entry ${index} is ${quotedEntry(known.entry)} on ${known.node}, but ${quotedEntry(current.entry)} on ${current.node}.`,
          because: [known.event],
        });
      } else if (known.previousTerm !== current.previousTerm) {
        report({
          about: index,
          text: `Entry ${index} of term ${current.entry.term} follows ${predecessor(known)} on ${known.node}, but ${predecessor(current)} on ${current.node}.`,
          because: [known.event],
        });
      }
    }

    function checkEntriesFrom(
      first: LogIndex,
      event: TraceEvent,
      report: ReportCheckFinding,
    ): void {
      const { now } = tracker;
      if (now === undefined) return;
      const { log, id: node } = now;
      const entries = event.kind === "appended" ? event.entries : slice(log, first);
      let previousTerm = termAt(log, first - 1) ?? 0;
      let index = first;
      for (const entry of entries) {
        checkEntry({ entry, previousTerm, node, event }, index, report);
        previousTerm = entry.term;
        index++;
      }
    }

    return {
      appended: (event, report) => checkEntriesFrom(event.first, event, report),
      started: (event, report) =>
        checkEntriesFrom(
          firstIndexChangedByRestart(tracker.before, event.saved.log),
          event,
          report,
        ),
    };
  },
};

function predecessor({ previousTerm }: Pick<IndexedEntry, "previousTerm">): string {
  return previousTerm === 0 ? "nothing" : `an entry of term ${previousTerm}`;
}
