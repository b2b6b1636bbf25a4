export {
  FileIsHeld,
  removeLeftovers,
  removePatiently,
  renamePatiently,
  syncFolder,
  temporaryBeside,
  writeAtomically,
} from "./write-atomically.ts";
export { heldTimeoutMillis, isHolding, retryRead, retryWhileHeld } from "./held-file.ts";
export { find, isAbsence } from "./find.ts";
export {
  createRegular,
  createReplacement,
  isPresence,
  isSameFile,
  NotAFile,
  openRegular,
  readAt,
  readRegular,
  writeAt,
  writeAtEnd,
  writeDurably,
  type Access,
} from "./regular-file.ts";
export { listFolder, streamFolder, type FolderEntry } from "./list-folder.ts";
export { pathExists } from "./path-exists.ts";
export { makeRunFolder, runFolderNumber, runFoldersIn, runFoldersName } from "./run-folders.ts";
export { withFileLock } from "./with-file-lock.ts";
export { renameToBackup } from "./rename-to-backup.ts";
export { guardFolder, guardGroup, guardGroupOf } from "./guard-group.ts";
export { makeTemporaryFolder, NoTemporaryFolder } from "./temporary-folder.ts";
export { errorText, hasErrorCode } from "./errors.ts";
export {
  findFolderLease,
  FolderLost,
  hasFolderLease,
  nobodyListens,
  reportBytesRead,
  setFolderLease,
  type FolderLease,
  type FolderListener,
  type Loss,
} from "./folder-leases.ts";
export {
  runInThread,
  serveJobs,
  ThreadOutOfMemory,
  type Job,
  type JobLoader,
  type ThreadChannel,
  type Thread,
  type ThreadOptions,
} from "./thread.ts";
