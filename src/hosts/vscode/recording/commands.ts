import type { CommandHandlers } from "../window/command.ts";
import type { Recordings } from "./recordings.ts";

export function recordingCommands(recordings: () => Recordings) {
  return {
    "raftLab.recordTest": (raw) => recordings().record(raw),
    "raftLab.findFailure": (raw) => recordings().findFailure(raw),
    "raftLab.runSeedAgain": (raw) => recordings().runSeedAgain(raw),
    "raftLab.goToCode": (raw) => recordings().goToCode(raw),
    "raftLab.showFinding": (raw) => recordings().showFinding(raw),
    "raftLab.explainRun": () => recordings().explainRun(),
  } satisfies CommandHandlers;
}
