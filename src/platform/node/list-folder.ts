import type { Dirent } from "node:fs";
import { lstat, readdir } from "node:fs/promises";
import { join } from "node:path";

/** A name in a folder, and what it belongs to. A link is neither a file nor a folder. */
export type FolderEntry = Pick<
  Dirent,
  "name" | "parentPath" | "isFile" | "isDirectory" | "isSymbolicLink"
>;

/** The entries of a folder, with their true types. Rejects as `readdir` does. */
export async function listFolder(folder: string): Promise<FolderEntry[]> {
  const entries: FolderEntry[] = [];
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    entries.push(entry.isSymbolicLink() ? await withTrueType(folder, entry) : entry);
  }
  return entries;
}

/**
 * On Windows, a listing calls every reparse point a link, and all that OneDrive has synced is one. Only `lstat`
 * tells these files and folders from real links.
 */
async function withTrueType(folder: string, entry: Dirent): Promise<FolderEntry> {
  const { name } = entry;
  const stats = await lstat(join(folder, name)).catch(() => undefined);
  if (stats === undefined) return entry;
  return {
    name,
    parentPath: folder,
    isFile: () => stats.isFile(),
    isDirectory: () => stats.isDirectory(),
    isSymbolicLink: () => stats.isSymbolicLink(),
  };
}
