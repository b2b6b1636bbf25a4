import type { CommandHandlers } from "../window/command.ts";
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
  } satisfies CommandHandlers;
}
