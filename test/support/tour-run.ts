import { Run } from "../../src/run/index.ts";
import { paperTourSource } from "../../src/features/teaching/tour/index.ts";
import { paperTourStops } from "../../src/features/teaching/tour/paper-stops.ts";
import { createNameLookup } from "../../src/views/wording/sentences/index.ts";

/** The run of the lesson in the paper's words, and its stops in English. */
export async function tourRun() {
  const run = new Run(paperTourSource(true));
  const recorded = await run.start(new AbortController().signal);
  return { run, stops: paperTourStops(recorded, createNameLookup(run.members)) };
}
