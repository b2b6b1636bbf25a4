export type { Difference, FileDifference } from "./compare-files.ts";
export { ClusterClient, type ClusterClientOptions } from "./cluster-client.ts";
export { connectClient, type Client } from "./connect-client.ts";
export { FolderInUse, FolderLost } from "./folder-lock.ts";
export { clustersWithin, type FoundCluster } from "./clusters-within.ts";
export { isAbsence } from "./cluster-file.ts";
export type { LiveCluster } from "./live-cluster.ts";
export type { NodePaths } from "./node-paths.ts";
export {
  inspectFolder,
  openCluster,
  OpenFailure,
  type FolderContents,
  type FolderProblem,
  type OpenOptions,
} from "./open-cluster.ts";
export { presets, type Preset, type PresetName } from "../cluster/index.ts";
export { logFileBeginsAfter, storedNodes } from "./stored-nodes.ts";
export type { SnapshotAfter } from "./surroundings.ts";
export { Pace, paced } from "./pace.ts";
export { logLine, storageText } from "./raftos-format.ts";
export { openRegular, readAt, writeAtEnd } from "./regular-file.ts";
export {
  FileIsHeld,
  removeLeftovers,
  renamePatiently,
  writeAtomically,
} from "./write-atomically.ts";
export { find } from "./derived-file.ts";
