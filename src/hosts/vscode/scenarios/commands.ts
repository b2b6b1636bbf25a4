import type { Commands } from "../window/command.ts";
import { guestOf } from "../window/guest.ts";
import type { FailedLines } from "./failed-lines.ts";
import { playScenario } from "./play-scenario.ts";

export function scenarioCommands(failedLines: FailedLines) {
  return {
    "raftLab.playScenario": (raw, parts) => playScenario(raw, parts, failedLines),
    "raftLab.closeScenario": (_raw, { panel }) => {
      if (guestOf(panel) === "scenario") panel.explore(undefined);
    },
  } satisfies Commands;
}
