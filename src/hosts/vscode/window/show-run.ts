import type { OpenRuns, ShownRun } from "./open-runs.ts";
import type { Lab } from "./lab.ts";
import type { ClusterPanel } from "./panel.ts";

export interface Shown {
  readonly lab: Lab;
  readonly panel: Pick<ClusterPanel, "explore" | "show">;
}

/**
 * Shows another run on the panel. If it is that of a simulated cluster, commands then act on this cluster.
 */
export function showRun({ running, explored }: ShownRun, { lab, panel }: Shown): void {
  if (running !== null && running.files === null && !running.watch.isEnded) {
    panel.explore(undefined);
    lab.toFront(running);
  } else if (running !== null && running === lab.latestStarted) {
    panel.explore(undefined);
    lab.toFront(undefined);
  } else panel.explore(explored);
  panel.show();
}

/**
 * Closes the simulated cluster in front. If it was a branch, the panel shows the run from which it
 * branched.
 */
export function closeSimulation(parts: Shown): void {
  const { lab } = parts;
  const run = lab.front && lab.runs.of(lab.front.exploration);
  lab.closeFront();
  if (run === undefined) return;
  const origin = run.origin?.of;
  if (origin !== undefined && isOpen(lab.runs, origin)) showRun(origin, parts);
}

function isOpen(runs: OpenRuns, run: ShownRun): boolean {
  return runs.byId(run.id) === run;
}
