import { l10n } from "vscode";
import { cite, type Finding } from "../../../rules/index.ts";
import type { Source } from "../../../views/panel/index.ts";
import { rules } from "../../../raft/index.ts";
import { PanelSession } from "../../../views/presenter/index.ts";
import type { OpenedScenario } from "./node/open-scenario.ts";
import type { Explored } from "../window/panel.ts";

export type ScenarioRun = Extract<OpenedScenario, { readonly kind: "run" }>;

/**
 * The run of a scenario as the panel shows it, with the failed lines and the findings. `text` is the text
 * of the scenario.
 */
export function exploredOf(run: ScenarioRun, text: string): Explored {
  const { scenario, exploration, members } = run;
  for (const trouble of troublesOf(run, text.split("\n"))) exploration.note(trouble);
  const source = sourceOf(run);
  return {
    exploration,
    members,
    bundle: { PanelSession },
    source: () => source,
    // Slow enough to follow the messages: a leader sends heartbeats about every second.
    speed: scenario.timing.heartbeatMillis / 1000,
  };
}

/** Plays the run from the moment at which all nodes have started, up to the first thing that goes wrong. */
export function play({ scenario }: ScenarioRun, session: PanelSession): void {
  session.seek(scenario.size);
  session.playOrPause();
}

function sourceOf({ scenario, outcome, exploration }: ScenarioRun): Source {
  const { title, shows, ignoring } = scenario;
  const isWhole = exploration.start.seq === 0 && exploration.count === outcome.events;
  return {
    kind: "scenario",
    title,
    shows,
    without: rules
      .filter(({ id }) => ignoring.includes(id))
      .map(({ says, section }) => ({ text: says, section })),
    total: isWhole ? null : outcome.events,
  };
}

/**
 * The failed lines and the findings, each with the event that showed it. If this event is not kept, the
 * failure or finding is left out.
 */
function troublesOf(
  { outcome, exploration }: ScenarioRun,
  lines: readonly string[],
): readonly Finding[] {
  const failures = outcome.failures.flatMap(({ line, text, events }): readonly Finding[] => {
    const at = exploration.eventBefore(events);
    const source = lines[line - 1]?.trim() ?? "";
    const told = l10n.t("Line {0}: “{1}”.", line, source);
    const cited = cite("scenario", "scenario");
    if (at === undefined) return [];
    return [{ ...cited, certainty: "proved", text: told, details: text, at, because: [] }];
  });
  const findings = [...outcome.findings, ...outcome.expected];
  return [...failures, ...findings.filter(({ at }) => at.seq < exploration.count)].toSorted(
    (one, other) => one.at.seq - other.at.seq,
  );
}
