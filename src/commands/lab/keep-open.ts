import type { Run } from "../../run/index.ts";
import type { OpenRuns } from "./open-runs.ts";

/** This many saved runs and recorded tests stay open. Each keeps its events in memory. */
const maxOpen = 4;

/**
 * Adds a saved run or a recorded test to the open runs, so that the user can return to it when the panel
 * shows another one. If a run with this name is already open, the new one gets a number.
 */
export function addToOpenRuns(name: string, run: Run, runs: OpenRuns, file?: string): void {
  const taken = new Set(runs.all.map((each) => each.name));
  let unused = name;
  for (let number = 2; taken.has(unused); number++) unused = `${name} (${number})`;
  runs.add({ name: unused, run, running: null, origin: null, ...(file && { file }) });
  const closable = runs.all.filter((each) => each.running === null && !runs.hasBranches(each));
  for (const each of closable.slice(0, -maxOpen)) runs.remove(each);
}

/** The open run that was read from this file; undefined if there is none, or if the file has changed. */
export function findOpenRunByFile(file: string | undefined, runs: OpenRuns): Run | undefined {
  return runs.all.find((each) => each.file !== undefined && each.file === file)?.run;
}
