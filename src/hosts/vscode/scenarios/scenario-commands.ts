import type { Source } from "../../../views/panel/index.ts";
import type { Parts } from "../window/parts.ts";
import type { ClusterPanel } from "../window/panel.ts";

/** Runs a scenario and shows the run on the panel. Its bundle is loaded at the first call. */
export async function playScenario(raw: unknown, parts: Parts): Promise<unknown> {
  return (await import("./scenario-entry.ts")).playScenario(raw, parts);
}

export async function setScenarioSpeed(raw: unknown, parts: Parts): Promise<unknown> {
  return (await import("./scenario-entry.ts")).setScenarioSpeed(raw, parts);
}

export function closeScenario(_raw: unknown, { panel }: Parts): void {
  if (shows(panel, "scenario")) panel.explore(undefined);
}

/**
 * Closes the saved run or the recording that the panel shows. If there is no cluster to return to, the
 * panel shows the run that was opened before.
 */
export function closeRun(_raw: unknown, { lab: { explored, runs }, panel }: Parts): void {
  if (!shows(panel, "run", "recording")) return;
  runs.remove(runs.of(panel.guest?.exploration));
  panel.explore(explored ? undefined : runs.all.at(-1)?.explored);
}

/** True if the panel shows a run that is over: a scenario, a saved run or a recorded test. */
export function playsRecording(panel: ClusterPanel): boolean {
  return shows(panel, "scenario", "run", "recording");
}

function shows({ guest }: ClusterPanel, ...kinds: readonly Source["kind"][]): boolean {
  return guest !== undefined && kinds.includes(guest.source().kind);
}
