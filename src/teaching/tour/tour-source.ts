import { inSteps, takeAll, type RunSource } from "../../run/index.ts";
import { recordTour, type RecordedTour } from "./record-tour.ts";

/** The simulated run that the guided tour plays. The result has the moments at which the tour stops. */
export const tourSource: RunSource<RecordedTour> = {
  description: { about: null, recorded: "everything" },
  async feed(into, signal) {
    const recorded = await inSteps(recordTour(), into, signal);
    const { events, members, seed } = recorded;
    into.describe({ about: { kind: "simulation", recipe: { seed } } });
    into.begin({ members });
    await takeAll(events, into, signal);
    return recorded;
  },
};
