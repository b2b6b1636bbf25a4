import type { Member } from "../../../cluster/index.ts";
import { Exploration } from "../../../run/history/index.ts";
import { Pace, paced } from "../../../platform/index.ts";
import { namesOf } from "../../../views/presenter/index.ts";
import { recordTour, stopsOf, type Say, type TourStop } from "../../../teaching/tour/index.ts";

/** The run of the guided tour, ready to be shown. */
export interface OpenTour {
  readonly exploration: Exploration;
  readonly members: readonly Member[];
  readonly seed: number;
  readonly stops: readonly TourStop[];
}

/** Makes the run of the tour and the texts of its stops. In between, the extension host can do other work. */
export async function openTour(say: Say): Promise<OpenTour> {
  const pace = new Pace();
  const recorded = await paced(recordTour(), pace);
  const { events, members, seed } = recorded;
  const exploration = new Exploration();
  for (const event of events) {
    exploration.take(event);
    if (pace.isOver) await pace.rest();
  }
  const stops = stopsOf(recorded, namesOf(members), say);
  return { exploration, members, seed, stops };
}
