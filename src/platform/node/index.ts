export {
  FileIsHeld,
  writeAtomically,
  renamePatiently,
  isHolding,
  removePatiently,
  removeLeftovers,
  temporaryBeside,
  syncFolder,
} from "./write-atomically.ts";
export { isAbsence, find } from "./find.ts";
export {
  createRegular,
  isPresence,
  NotAFile,
  openRegular,
  readAt,
  writeAtEnd,
  readRegular,
  writeAt,
  isSameFile,
  type Access,
  writeDurably,
} from "./regular-file.ts";
export { errorText } from "./error-text.ts";
export {
  holdOver,
  isHeldHere,
  nobodyListens,
  setHold,
  type FolderListener,
  type FolderHold,
  tellOfReading,
} from "./folder-holds.ts";
