import { lstat, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Member } from "../../cluster/index.ts";
import {
  findFolderLease,
  retryWhileHeld,
  toFileResult,
  writeAtomically,
} from "../../platform/node/index.ts";
import { fileStem, readClusterFile } from "./cluster-file.ts";

/** The nodes of a folder's cluster that were crashed, and have not started since. */
export async function readCrashedNodes(folder: string): Promise<readonly Member[]> {
  const found = await readClusterFile(folder);
  const members = found.kind === "cluster" ? found.file.members : [];
  const marks = await Promise.all(
    members.map((each) => toFileResult(lstat(crashMarkPath(folder, each)))),
  );
  return members.filter((_, at) => marks[at]?.kind === "found");
}

/** Makes or removes the mark of a crash. Rejects if the folder is no longer ours. */
export async function markCrash(path: string, isCrashed: boolean): Promise<void> {
  await findFolderLease(path)?.look();
  if (isCrashed) await writeAtomically(path, "");
  else await retryWhileHeld(path, () => rm(path, { force: true }));
}

/** An empty file, which exists while the node is crashed. */
export function crashMarkPath(folder: string, member: Member): string {
  return join(folder, `${fileStem(member)}.crashed`);
}
