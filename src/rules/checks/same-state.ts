import type { LogIndex, Snapshot } from "../../raft/index.ts";
import type { NodeEvent } from "../../trace/index.ts";
import type { Check, ReportCheckFinding } from "./check.ts";
import { BoundedMap } from "./bounded-map.ts";

/**
 * This many snapshots are remembered. Few are enough, because all nodes take them at
 * about the same time.
 */
export const rememberedSnapshots = 64;

/** A longer snapshot counts as several, so that the remembered ones fit into 8 MB. */
const charactersPerSlot = 125_000;

type SnapshotData = Pick<Snapshot, "index" | "data">;

interface State {
  readonly data: string;
  readonly event: NodeEvent;
}

/**
 * §5.4.3: state machines that have applied the same entries are the same. Snapshots show whether this is
 * true: those that nodes take, those that they get from a leader, and those with which they start.
 */
export const sameState: Check = {
  id: "same-state",
  needs: ["started", "snapshotTaken", "saving"],
  watch() {
    /** For each index, the first snapshot that was seen. */
    const states = new BoundedMap<LogIndex, State>(
      rememberedSnapshots,
      ({ data }) => 1 + Math.floor(data.length / charactersPerSlot),
    );

    function checkSnapshot(
      { index, data }: SnapshotData,
      event: NodeEvent,
      report: ReportCheckFinding,
    ): void {
      const known = states.get(index);
      if (known === undefined) {
        states.set(index, { data, event });
      } else if (known.data !== data) {
        report({
          about: index,
          text: `After entry ${index}, the state of ${event.node} differs from the state that ${known.event.node} had.`,
          because: [known.event],
        });
      }
    }

    return {
      snapshotTaken: (event, report) => checkSnapshot(event, event, report),
      saving(event, report) {
        for (const { snapshot: change } of event.changes) {
          if (change !== undefined) checkSnapshot(change.snapshot, event, report);
        }
      },
      started(event, report) {
        const { snapshot } = event.saved;
        if (snapshot !== undefined) checkSnapshot(snapshot, event, report);
      },
    };
  },
};
