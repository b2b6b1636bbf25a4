import { invariant } from "../../../raft/index.ts";
import type { Beat, RunSource } from "../../../run/index.ts";
import { scenarioSource } from "../../../sources/scenario/index.ts";
import { tourTexts } from "./tour-texts.ts";

/**
 * The runs of the guided tour, in order: the files in scenarios/tour. They lack the last beat of a lesson,
 * except for the last run, whose last beat is the tour's end page.
 */
export function tourSources(): readonly RunSource[] {
  return Object.values(tourTexts).map((text, at, all) => {
    const source = scenarioSource({ text, keep: Infinity });
    const toTourBeats = (beats: readonly Beat[]) =>
      at === all.length - 1 ? beats : beats.slice(0, -1);
    return {
      ...source,
      async feed(into, signal) {
        const describe: typeof into.describe = (change) =>
          into.describe({ ...change, ...(change.beats && { beats: toTourBeats(change.beats) }) });
        const { kind } = await source.feed({ ...into, describe }, signal);
        invariant(kind === "played", "the scenarios of the tour can be read");
      },
    };
  });
}
