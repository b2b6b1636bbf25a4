import type { Commands } from "../window/command.ts";
import { guestOf } from "../window/guest.ts";
import type { Parts } from "../window/parts.ts";
import { closeSimulation, stoppedSimulationOn } from "../window/show-run.ts";
import { openLastRun, openRun } from "./open-run.ts";
import { saveRun } from "./save-run.ts";

export const savedCommands = {
  "raftLab.saveRun": saveRun,
  "raftLab.openRun": openRun,
  "raftLab.openLastRun": openLastRun,
  "raftLab.closeRun": closeRun,
} satisfies Commands;

/**
 * Closes the saved run, the recording or the stopped cluster that the panel shows. If there is no cluster to
 * return to, the panel shows the run that was opened before.
 */
function closeRun(_raw: unknown, { lab, panel }: Parts): void {
  if (stoppedSimulationOn(panel) !== undefined) return closeSimulation({ lab, panel });
  const guest = guestOf(panel);
  if (guest !== "run" && guest !== "recording") return;
  const { runs } = lab;
  runs.remove(runs.of(panel.guest));
  panel.explore(lab.run === undefined ? runs.all.at(-1)?.run : undefined);
}
