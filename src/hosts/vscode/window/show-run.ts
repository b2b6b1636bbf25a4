import type { Run } from "../../../run/index.ts";
import type { OpenRuns, ShownRun } from "./open-runs.ts";
import type { Lab } from "./lab.ts";

export interface Shown {
  readonly lab: Lab;
  readonly panel: { explore(guest: Run | undefined): void; show(): void };
}

/**
 * Shows another run on the panel. If it is that of a simulated cluster, commands then act on this cluster.
 */
export function showRun({ running, run }: ShownRun, { lab, panel }: Shown): void {
  if (running !== null && running.files === null && !running.watch.isEnded) {
    panel.explore(undefined);
    lab.toFront(running);
  } else if (running !== null && running === lab.latestStarted) {
    panel.explore(undefined);
    lab.toFront(undefined);
  } else panel.explore(run);
  panel.show();
}

/**
 * Closes the simulated cluster in front. If it was a branch, the panel shows the run from which it
 * branched.
 */
export function closeSimulation(parts: Shown): void {
  const { lab } = parts;
  const shown = lab.front && lab.runs.of(lab.front.run);
  lab.closeFront();
  if (shown === undefined) return;
  const origin = shown.origin?.of;
  if (origin !== undefined && isOpen(lab.runs, origin)) showRun(origin, parts);
}

function isOpen(runs: OpenRuns, run: ShownRun): boolean {
  return runs.byId(run.id) === run;
}
