import type { Host } from "../../../commands/index.ts";
import type { Run } from "../../../run/index.ts";

/** What links need to know about the guided tour. */
export interface LinkedTours {
  /** The tour that the panel shows. */
  readonly tour: LinkedTour | undefined;
  tourOf(run: Run): LinkedTour | undefined;
  start(host: Host, isPaperLesson: boolean): Promise<LinkedTour>;
}

/** Stops are counted through the whole tour, from 0. */
interface LinkedTour {
  readonly count: number;
  readonly isPaperLesson: boolean;
  stopIn(run: Run): number;
  stopAt(run: Run, seq: number): number;
  visit(stop: number): boolean;
}
