import { constants } from "node:fs";
import { copyFile, readFile, stat } from "node:fs/promises";
import { errorName } from "../../../../cluster/index.ts";
import { isAlreadyExistsError, retryRead, toFileResult } from "../../../../platform/node/index.ts";
import { embedLimits } from "../../../../sources/saved/index.ts";

/** The bytes of a report. Empty if the file is far too large for one, and null if there is no such file. */
export async function readReportFile(path: string): Promise<Buffer | null> {
  const found = await toFileResult(stat(path));
  if (found.kind !== "found" || !found.value.isFile()) return null;
  return found.value.size > embedLimits.fileBytes
    ? Buffer.alloc(0)
    : await retryRead(path, () => readFile(path));
}

/** Copies a file to a free name beside it, and returns that path. Marking does not look at such a copy. */
export async function createBackupCopy(path: string): Promise<string> {
  for (let number = 1; ; number++) {
    const copy = number === 1 ? `${path}.bak` : `${path}.${number}.bak`;
    try {
      await copyFile(path, copy, constants.COPYFILE_EXCL);
      return copy;
    } catch (error) {
      if (!isAlreadyExistsError(error)) throw error;
    }
  }
}

/** Says why a file could not be written, as the end of a sentence. */
export function describeWriteError(error: unknown): string {
  const name = errorName(error);
  switch (name) {
    case "ENOENT":
    case "ENOTDIR":
      return "its folder does not exist";
    case "EISDIR":
      return "a folder has this name";
    case "EACCES":
    case "EPERM":
    case "EROFS":
      return "you have no permission to write there";
    case "ENOSPC":
    case "EDQUOT":
      return "the disk is full";
    case "ENAMETOOLONG":
      return "its name is too long";
    default:
      return error instanceof Error ? error.message : name;
  }
}
