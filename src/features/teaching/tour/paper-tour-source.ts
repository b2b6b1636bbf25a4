import { feedEvents, runWithPauses, type RunSource } from "../../../run/index.ts";
import { createNameLookup } from "../../../views/wording/sentences/index.ts";
import { paperTourBeats } from "./paper-beats.ts";
import { recordTour, type RecordedTour } from "./record-paper-tour.ts";

/**
 * The run of the lesson "The same in the paper's words". Released links such as `#tour=3` point into it, so it
 * must never change. No scenario can make it, because its network is slower than any `weather`.
 */
export function paperTourSource(hasRealCluster: boolean): RunSource<RecordedTour> {
  return {
    description: { about: null, recorded: "everything" },
    async feed(into, signal) {
      const recorded = await runWithPauses(recordTour(), into, signal);
      const { events, members, seed } = recorded;
      const beats = paperTourBeats(recorded, createNameLookup(members), hasRealCluster);
      into.describe({ about: { kind: "simulation", recipe: { seed } }, beats });
      into.begin({ members });
      await feedEvents(events, into, signal);
      return recorded;
    },
  };
}
