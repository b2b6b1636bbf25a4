import { createHash } from "node:crypto";
import { lstat, mkdtemp, readdir, readFile, readlink, realpath, rm } from "node:fs/promises";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { errorText, hasErrorCode } from "./errors.ts";
import { isNotFoundError } from "./file-result.ts";

/**
 * Makes a folder that the caller removes after its work, and returns its real path. `purpose` is one word.
 *
 * A process that is killed cannot remove its folders. So the name of a folder says which process owns it,
 * and each call first removes the folders whose owner is gone.
 *
 * @throws NoTemporaryFolder
 */
export async function makeTemporaryFolder(purpose: string, parent = tmpdir()): Promise<string> {
  const machineId = await thisMachineId();
  const names = await readdir(parent).catch(() => []);
  for (const name of names.filter((each) => isAbandoned(each, machineId))) {
    // A folder that cannot be removed must not stop the work.
    await removeIfOurs(join(parent, name)).catch(() => {});
  }
  try {
    const start = `raft-lab-${purpose}-${machineId}-${process.pid}-`;
    return await realpath(await mkdtemp(join(parent, start)));
  } catch (error) {
    throw new NoTemporaryFolder(parent, error);
  }
}

/** Its message is for the user, in whole sentences. */
export class NoTemporaryFolder extends Error {
  override readonly name = "NoTemporaryFolder";

  constructor(parent: string, cause: unknown) {
    const why = isNotFoundError(cause) ? "does not exist" : `cannot be used (${errorText(cause)})`;
    const variable = process.platform === "win32" ? "TEMP" : "TMPDIR";
    const advice = `Set ${variable} to a folder in which you can write.`;
    super(`The folder for temporary files, ${parent}, ${why}. ${advice}`, { cause });
  }
}

/**
 * A short name for the processes that this one can see. Containers and computers may share a temporary
 * folder, and the id of a process in one of them means nothing in another.
 */
async function thisMachineId(): Promise<string> {
  const onLinux = await Promise.all([
    readFile("/proc/sys/kernel/random/boot_id", "utf8").catch(() => ""),
    readlink("/proc/self/ns/pid").catch(() => ""),
  ]);
  const text = [hostname(), process.platform, ...onLinux].join();
  return createHash("sha256").update(text).digest("hex").slice(0, 8);
}

function isAbandoned(name: string, machineId: string): boolean {
  const parts = name.split("-");
  const [, , , madeIn, owner, unique] = parts;
  const isMadeByUs = name.startsWith("raft-lab-") && parts.length === 6 && unique?.length === 6;
  return isMadeByUs && madeIn === machineId && isGone(Number(owner));
}

function isGone(processId: number): boolean {
  try {
    // Signal 0 is not really sent. The call only checks whether the process exists (kill(2)).
    process.kill(processId, 0);
    return false;
  } catch (error) {
    return hasErrorCode(error, "ESRCH");
  }
}

/** Neither `lstat` nor `rm` follows a link. Windows has no ids of users, but a temporary folder for each. */
async function removeIfOurs(path: string): Promise<void> {
  const found = await lstat(path);
  const isOfThisUser = found.uid === (process.getuid?.() ?? found.uid);
  if (found.isDirectory() && isOfThisUser) await rm(path, { recursive: true, force: true });
}
