import type { Run } from "../../run/index.ts";
import type { CommandContext } from "./command.ts";
import type { OpenRuns, ShownRun } from "./open-runs.ts";
import { kindOfOtherRun } from "./other-run.ts";
import type { Panel } from "./panel.ts";

type LabAndPanel = Pick<CommandContext, "lab" | "panel">;

/**
 * Closes the stopped simulation that the panel shows, or else the simulated cluster in front. If it was a
 * branch, the panel shows the run from which it branched.
 */
export function closeSimulation({ lab, panel }: LabAndPanel): void {
  const stopped = stoppedSimulationOn(panel);
  const shown = lab.runs.of(stopped ?? lab.front?.run);
  if (stopped !== undefined) panel.showOtherRun(undefined);
  if (stopped === undefined || stopped === lab.front?.run) lab.closeFront();
  else lab.runs.remove(shown);
  if (shown === undefined) return;
  const origin = shown.origin?.of;
  if (origin !== undefined && isOpen(lab.runs, origin)) panel.showRun(origin);
}

/**
 * Closes the saved run, the recording or the stopped cluster that the panel shows. If there is no cluster to
 * return to, the panel shows the run that was opened before.
 */
export function closeRun({ lab, panel }: LabAndPanel): void {
  if (stoppedSimulationOn(panel) !== undefined) return closeSimulation({ lab, panel });
  const kind = kindOfOtherRun(panel);
  if (kind !== "run" && kind !== "recording") return;
  const { runs } = lab;
  runs.remove(runs.of(panel.otherRun));
  panel.showOtherRun(lab.run === undefined ? runs.all.at(-1)?.run : undefined);
}

/** A simulation that runs is always in front. One that has stopped is shown in place of the cluster. */
function stoppedSimulationOn({ otherRun }: Panel): Run | undefined {
  const isSimulation =
    otherRun?.control !== undefined && otherRun.description.about?.kind === "simulation";
  return isSimulation ? otherRun : undefined;
}

function isOpen(runs: OpenRuns, run: ShownRun): boolean {
  return runs.byId(run.id) === run;
}
