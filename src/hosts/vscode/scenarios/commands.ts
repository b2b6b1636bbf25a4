import type { Commands } from "../window/command.ts";
import { guestOf } from "../window/guest.ts";
import { playScenario, type ScenarioState } from "./play-scenario.ts";

export function scenarioCommands(state: ScenarioState) {
  return {
    "raftLab.playScenario": (raw, parts) => playScenario(raw, parts, state),
    "raftLab.closeScenario": (_raw, { panel }) => {
      if (guestOf(panel) === "scenario") panel.explore(undefined);
    },
  } satisfies Commands;
}
