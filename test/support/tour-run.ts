import { Run } from "../../src/run/index.ts";
import { stopsOf, tourPredictions, tourSource } from "../../src/teaching/tour/index.ts";
import { inEnglish, namesOf } from "../../src/views/wording/sentences/index.ts";

/** The run of the guided tour, and its stops and questions in English. */
export async function tourRun() {
  const run = new Run(tourSource);
  const recorded = await run.start(new AbortController().signal);
  const nameOf = namesOf(run.members);
  const predictions = tourPredictions(recorded, nameOf, inEnglish);
  return { run, stops: stopsOf(recorded, nameOf, inEnglish), predictions };
}
