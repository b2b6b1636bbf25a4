import { clusterCommands } from "./cluster/commands.ts";
import { closeRun } from "./lab/close-run.ts";
import type { CommandTable } from "./lab/command.ts";
import { closeScenario } from "./scenarios/show-scenario.ts";
import { simulationCommands } from "./simulation/commands.ts";
import { timelineCommands } from "./timeline/commands.ts";

/**
 * The commands that every host has, by their ids. A host adds those that need files, processes or editors.
 */
export const sharedCommands = {
  ...clusterCommands,
  ...timelineCommands,
  ...simulationCommands,
  "raftLab.closeScenario": (_raw, { panel }) => closeScenario(panel),
  "raftLab.closeRun": (_raw, context) => closeRun(context),
} satisfies CommandTable;
