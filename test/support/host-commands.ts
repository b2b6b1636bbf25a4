import type { PanelCommand } from "../../src/views/panel/index.ts";

/** The panel's commands that each host must write itself, or leave out, by what they need. */
const byNeed: Readonly<Record<string, readonly PanelCommand[]>> = {
  "the folder of a live cluster": ["startCluster", "openNodeAccount", "openReplicatedLog"],
  "a file to read": ["playScenario", "openRun", "openLastRun"],
  "a file to write": ["saveRun", "exportPicture", "writeReport"],
  "a student's program": [
    "goToCode",
    "findFailure",
    "runSeedAgain",
    "debugMoment",
    "startOwnNodes",
    "runFaultSeries",
    "openNodesFile",
  ],
  "another view": ["followAccounts", "showOutput", "practise"],
};

export const hostSpecificCommands = Object.values(byNeed).flat().toSorted();
