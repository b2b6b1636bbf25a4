import type { CommandHandlers } from "../window/command.ts";
import type { WindowContext } from "../window/window-context.ts";
import type { LanguageClient } from "./language-client.ts";
import { checkLogs, goToSameEntry, treatAsRaftLog } from "./log-commands.ts";
import type { LogDetection } from "./log-detection.ts";

export interface LogCommandServices {
  readonly language: LanguageClient;
  readonly detection: LogDetection;
}

export function logCommands({ language, detection }: LogCommandServices) {
  return {
    "raftLab.checkLogs": (raw) => checkLogs(raw, language),
    "raftLab.goToSameEntry": () => goToSameEntry(language),
    "raftLab.treatAsRaftLog": (raw) => treatAsRaftLog(raw, detection),
    "raftLab.restartLanguageServer": () => language.restart(),
    "raftLab.playLogs": async (raw, context) =>
      (await import("./logs-entry.ts")).playLogs(raw, context),
    "raftLab.teachForm": async (raw) => (await import("./logs-entry.ts")).teachForm(raw),
  } satisfies CommandHandlers;
}

/** `raftLab.goToCode`, while the panel plays logs. */
export async function goToLineOfLog(raw: unknown, { panel }: Pick<WindowContext, "panel">) {
  return await (await import("./logs-entry.ts")).goToLogLine(raw, panel);
}
