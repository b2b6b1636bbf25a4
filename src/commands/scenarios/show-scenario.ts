import type { Run } from "../../run/index.ts";
import type { PlayedScenario, Scenario } from "../../sources/scenario/index.ts";
import type { PanelSession } from "../../views/presenter/index.ts";
import type { Played } from "../host/command-results.ts";
import { kindOfOtherRun } from "../lab/other-run.ts";
import type { Panel } from "../lab/panel.ts";

/** A scenario that the host has read and run. */
type FinishedScenario = Extract<PlayedScenario, { readonly kind: "played" }> & {
  readonly run: Run;
};

/** Plays a scenario on the panel, in place of the lab's cluster. */
export function showScenario(
  { run, scenario }: FinishedScenario,
  panel: Panel,
  playedToEnd: () => void,
): void {
  panel.showScenario(run, playedToEnd);
  if (panel.session !== undefined) playFromStart(scenario, panel.session);
  panel.refresh();
}

/**
 * Plays the run from the moment at which all nodes have started, up to its first beat or to the first thing
 * that goes wrong.
 */
export function playFromStart({ size }: Scenario, session: PanelSession): void {
  session.seek(size);
  if (!session.beats.isThere) session.playOrPause();
}

export function toPlayScenarioResult({ scenario, outcome }: FinishedScenario): Played {
  return {
    title: scenario.title,
    events: outcome.events,
    failures: outcome.failures.map(({ line, text: what }) => ({ line, text: what })),
    findings: [...outcome.findings, ...outcome.expected].map(({ code, text: what }) => {
      return { check: code, text: what };
    }),
  };
}

export function closeScenario(panel: Panel): void {
  if (kindOfOtherRun(panel) === "scenario") panel.showOtherRun(undefined);
}
