import type { CommandsOf } from "../../../hosts/vscode/window/command.ts";
import { goToLastWrite } from "./debugging/last-write.ts";
import { chooseGoFolder } from "./go-folder.ts";
import type { Recordings } from "./recordings.ts";

export function recordingCommands(recordings: () => Recordings): CommandsOf<"goLab"> {
  return {
    "raftLab.checkLab": (raw) => recordings().checkLab(raw),
    "raftLab.recordTest": (raw) => recordings().record(raw),
    "raftLab.findFailure": (raw) => recordings().findFailure(raw),
    "raftLab.runSeedAgain": (raw) => recordings().runSeedAgain(raw),
    "raftLab.debugSeed": (raw) => recordings().debugSeed(raw),
    "raftLab.debugMoment": (raw) => recordings().debugMoment(raw),
    "raftLab.goToLastWrite": goToLastWrite,
    "raftLab.showFinding": (raw) => recordings().showFinding(raw),
    "raftLab.explainRun": () => recordings().explainRun(),
    "raftLab.chooseGoFolder": chooseGoFolder,
  };
}
