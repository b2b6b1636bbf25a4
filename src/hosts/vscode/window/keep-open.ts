import type { OpenRuns } from "./open-runs.ts";
import type { Explored } from "./panel.ts";

/** This many saved runs and recorded tests stay open. Each keeps its events in memory. */
const mostOpen = 4;

/**
 * Adds a saved run or a recorded test to the open runs, so that the user can return to it when the panel
 * shows another one. If a run with this name is already open, the new one gets a number.
 */
export function keepOpen(name: string, explored: Explored, runs: OpenRuns, file?: string): void {
  const taken = new Set(runs.all.map((run) => run.name));
  let unused = name;
  for (let number = 2; taken.has(unused); number++) unused = `${name} (${number})`;
  runs.add({ name: unused, explored, running: null, origin: null, ...(file && { file }) });
  const closable = runs.all.filter((run) => run.running === null && !runs.hasBranches(run));
  for (const run of closable.slice(0, -mostOpen)) runs.remove(run);
}

/** The open run that was read from this file; undefined if there is none, or if the file has changed. */
export function runOfFile(file: string | undefined, runs: OpenRuns): Explored | undefined {
  return runs.all.find((run) => run.file !== undefined && run.file === file)?.explored;
}
