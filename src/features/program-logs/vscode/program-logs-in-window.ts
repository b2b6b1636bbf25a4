import type { CommandsOf } from "../../../hosts/vscode/window/command.ts";
import type { WindowFeature } from "../../../hosts/vscode/window/window-feature.ts";
import type { programLogsCommands } from "./program-logs-commands.ts";

export function programLogsInWindow(
  loadBundle: () => Promise<{ readonly programLogsCommands: typeof programLogsCommands }>,
): WindowFeature {
  const load = async () => (await loadBundle()).programLogsCommands;
  return {
    commands: {
      "raftLab.playLogs": async (raw, context) => (await load()).playLogs(raw, context),
      "raftLab.teachForm": async (raw) => (await load()).teachForm(raw),
    } satisfies CommandsOf<"programLogs">,
    goToCode: { logs: async (raw, { panel }) => (await load()).goToLogLine(raw, panel) },
  };
}
