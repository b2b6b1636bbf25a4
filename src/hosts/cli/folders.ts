import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { listFolder } from "../../platform/node/index.ts";
import { errorName } from "../../cluster/index.ts";
import { isIgnoredName, isNamedAsLog, nodeOfFileName } from "../../sources/text/index.ts";

/** A folder that could not be read, and the system's name for the error, such as `EACCES`. */
export interface UnreadableFolder {
  readonly folder: string;
  readonly error: string;
}

/** The search stops at this depth. Nobody's own files lie deeper. */
const maxDepth = 64;

/**
 * Lists the folder and all folders below it, in order, as paths from `root`; no more than `max`. Links are
 * not followed. Hidden folders, folders of packages, and folders that macOS adds to a zip are left out.
 */
export async function listFoldersRecursively(
  root: string,
  max = Number.POSITIVE_INFINITY,
): Promise<{
  readonly folders: readonly string[];
  readonly unreadable: readonly UnreadableFolder[];
}> {
  const folders: string[] = [];
  const unreadable: UnreadableFolder[] = [];
  const visit = async (folder: string, depth: number): Promise<void> => {
    if (folders.length >= max) return;
    folders.push(folder);
    if (depth === maxDepth) return;
    let below: readonly string[];
    try {
      const entries = await listFolder(join(root, folder));
      below = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
    } catch (error) {
      unreadable.push({ folder, error: errorName(error) });
      return;
    }
    for (const name of below.filter((each) => !isIgnoredName(each)).toSorted()) {
      await visit(folder === "" ? name : `${folder}/${name}`, depth + 1);
    }
  };
  await visit("", 0);
  return { folders, unreadable };
}

/**
 * At most this many folders are searched for files of nodes. The search only tells the user where such
 * files are.
 */
const maxSearchedFolders = 1_000;

/** The folders below this one that hold files of nodes, or else those with files that are named as logs. */
export async function labFoldersBelow(folder: string): Promise<readonly string[]> {
  const { folders } = await listFoldersRecursively(folder, maxSearchedFolders);
  const found: string[] = [];
  const withLogs: string[] = [];
  for (const below of folders.slice(1)) {
    const names = await readdir(join(folder, below)).catch(() => []);
    if (names.some((name) => nodeOfFileName(name) !== null)) found.push(below);
    else if (names.some(isNamedAsLog)) withLogs.push(below);
  }
  return found.length > 0 ? found : withLogs;
}
