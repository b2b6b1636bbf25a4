import { join } from "node:path";
import { listFolder } from "../../platform/node/index.ts";
import { errorName } from "../../cluster/index.ts";
import { findInFolders, type FoundFiles } from "../../sources/node-files/disk/index.ts";
import { isIgnoredName } from "../../sources/file-text/index.ts";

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

/** Mere advice must not keep the user waiting. */
const searchTimeoutMillis = 5_000;

/** The folders below this one in which `--recursive` finds something to check, or a wording to teach. */
export async function labFoldersBelow(folder: string): Promise<readonly string[]> {
  const { folders } = await listFoldersRecursively(folder, maxSearchedFolders);
  const signal = AbortSignal.timeout(searchTimeoutMillis);
  const found: string[] = [];
  for (const below of folders.slice(1)) {
    const files = findInFolders(folder, [below], () => {}, { signal });
    // A folder that takes this long to read is worth a try.
    if ((await hasRaftFiles(files).catch(() => false)) || signal.aborted) found.push(below);
    if (signal.aborted) break;
  }
  return found;
}

async function hasRaftFiles(all: AsyncIterable<FoundFiles>): Promise<boolean> {
  for await (const found of all) {
    const isTeachable = found.skipped.some(({ missed, mayBeStored }) => missed > 0 && !mayBeStored);
    if (isTeachable || found.toLab().checked.length > 0) return true;
  }
  return false;
}
