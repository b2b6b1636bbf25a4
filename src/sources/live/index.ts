// A node's wal is the truth, and its other files are written from it. If a user has changed one of these files,
// the user's version is kept under another name.

export { findEditedFiles, type Difference } from "./compare-files.ts";
export { readCrashedNodes } from "./crash-marks.ts";
export { FolderInUse, FolderLost, hasStoppableHolder } from "./folder-lock/folder-lock.ts";
export { findClusters, type FoundCluster } from "./find-clusters.ts";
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
export { logFileBeginsAfter, storedNodes } from "./stored-nodes.ts";
export type { SnapshotThreshold } from "./node-environment.ts";
export { logLine, storageText } from "./raftos/raftos-format.ts";
export { openLiveSource, type LiveSource } from "./live-source.ts";
