import { Run } from "../../src/run/index.ts";
import { stopsOf, tourSource } from "../../src/teaching/tour/index.ts";
import { inEnglish, namesOf } from "../../src/views/presenter/index.ts";

/** The run of the guided tour, and its stops in English. */
export async function tourRun() {
  const run = new Run(tourSource);
  const recorded = await run.start(new AbortController().signal);
  return { run, stops: stopsOf(recorded, namesOf(run.members), inEnglish) };
}
