/**
 * Entry of the bundle that is loaded when a cluster is first started. It holds the code that runs the
 * cluster and reads its events. The main bundle of the extension only imports its types.
 */
export { ClientSessions, commandOf, speedRange } from "../../../cluster/index.ts";
export {
  clustersWithin,
  FolderInUse,
  FolderLost,
  inspectFolder,
  openCluster,
  OpenFailure,
} from "../../../sources/live/index.ts";
export { FileIsHeld } from "../../../platform/node/index.ts";
export { Exploration } from "../../../run/history/index.ts";
export { leaderIn } from "../../../trace/index.ts";
export { eventText, levelOf, PanelSession } from "../../../views/presenter/index.ts";
export { Watch, submit } from "../../../run/index.ts";
export { clusterCommands } from "./cluster-commands.ts";
export { keepRun } from "../window/keep-run.ts";
export { openLastRun, openRun } from "../saved/open-run.ts";
export { openStoredFile } from "./open-node-file.ts";
export { saveRun } from "../saved/save-run.ts";
export { startCluster } from "./start-command.ts";
export { writeFinding } from "../window/write-finding.ts";
export { writeReport } from "../report/write-report.ts";
