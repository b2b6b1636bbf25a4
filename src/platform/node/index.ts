export {
  FileIsHeld,
  removeLeftovers,
  removeWithRetry,
  renameWithRetry,
  syncFolder,
  temporaryPathBeside,
  writeAtomically,
} from "./write-atomically.ts";
export { heldTimeoutMillis, isFileHeldError, retryRead, retryWhileHeld } from "./held-file.ts";
export { isNotFoundError, toFileResult } from "./file-result.ts";
export {
  createRegular,
  createReplacement,
  isAlreadyExistsError,
  isSameFile,
  NotAFile,
  openRegular,
  readAt,
  readRegular,
  writeAt,
  writeAtEnd,
  writeDurably,
  type FileAccessMode,
} from "./regular-file.ts";
export { listFolder, type FolderEntry } from "./list-folder.ts";
export { pathExists } from "./path-exists.ts";
export { makeRunFolder, runFolderNumber, runFoldersIn, runFoldersName } from "./run-folders.ts";
export { withFileLock } from "./with-file-lock.ts";
export { renameToBackup } from "./rename-to-backup.ts";
export { killGroupIdOnExit, killGroupOnExit, removeFolderOnExit } from "./cleanup-on-exit.ts";
export { makeTemporaryFolder, NoTemporaryFolder } from "./temporary-folder.ts";
export { errorText, hasErrorCode } from "./errors.ts";
export {
  findFolderLease,
  FolderLost,
  hasFolderLease,
  noopFolderListener,
  reportBytesRead,
  setFolderLease,
  type FolderLease,
  type FolderListener,
  type FolderLossReason,
} from "./folder-leases.ts";
export {
  runInThread,
  serveJobs,
  ThreadOutOfMemory,
  type Job,
  type JobLoader,
  type ThreadChannel,
  type ThreadOptions,
  type ThreadSpec,
} from "./thread.ts";
export { createPathShortener } from "./short-paths.ts";
export { openFlags } from "./open-flags.ts";
