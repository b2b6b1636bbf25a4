import { access, constants, lstat, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { errorName } from "../../cluster/index.ts";
import { hasErrorCode, isNotFoundError } from "../../platform/node/index.ts";
import { UsageError } from "./failure.ts";

/** Refuses a file that cannot be written. A command calls this before its work, which would be in vain. */
export async function refuseUnwritable(path: string | undefined): Promise<void> {
  const obstacle = path === undefined ? undefined : await obstacleAt(path);
  if (obstacle !== undefined) throw new UsageError(`${path} cannot be written: ${obstacle}`);
}

/** Every command writes a new file and renames it. So the rights of an old file do not matter. */
async function obstacleAt(path: string): Promise<string | undefined> {
  const folder = dirname(path);
  try {
    if (!(await stat(folder)).isDirectory()) return `${folder} is not a folder`;
    await access(folder, constants.W_OK | constants.X_OK);
  } catch (error) {
    if (isNotFoundError(error)) return `the folder ${folder} does not exist`;
    if (hasErrorCode(error, "EACCES", "EPERM")) return "you have no permission to write there";
    if (hasErrorCode(error, "EROFS")) return "the disk is read-only";
    return `the system reports ${errorName(error)}`;
  }
  const old = await lstat(path).catch(() => undefined);
  return old?.isDirectory() === true ? "it is a folder" : undefined;
}
