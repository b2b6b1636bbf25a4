import { maxNodeFolderDepth } from "../../sources/file-text/index.ts";
import {
  entryLogsIn,
  entryLogsOfNodeFolders,
  entryLogTest,
} from "../../sources/node-files/node/index.ts";
import {
  folderPathOnDisk,
  pathsFromAbove,
  splitLogUri,
  type DocumentPath,
} from "./document-path.ts";

/** The folder with which a log is checked: the nearest one in which `check` finds it beside others, or else its own. */
export async function findLabOfLog(
  uri: string,
  mayGuess: (folder: string) => boolean,
  oneClusters: ReadonlySet<string>,
): Promise<DocumentPath> {
  const [above, byPath] = [pathsFromAbove(uri, maxNodeFolderDepth), splitLogUri(uri)];
  for (const path of above)
    if (oneClusters.has(path.folder) && (await isFoundFrom(path, true))) return path;
  if (byPath.file.includes("/") || oneClusters.has(byPath.folder)) return byPath;
  for (const path of above)
    if (mayGuess(path.folder) && (await isFoundFrom(path, false))) return path;
  return byPath;
}

async function isFoundFrom({ folder, file }: DocumentPath, isOneCluster: boolean) {
  const root = folderPathOnDisk(folder);
  if (root === null) return false;
  const isOnDisk = entryLogTest(root, isOneCluster);
  // The entries of the open log may not be saved yet.
  const isLog = async (path: string) => path === file || isOnDisk(path);
  const takesAnyFolder = isOneCluster && (await entryLogsIn(root, "", isLog)).length === 0;
  return (await entryLogsOfNodeFolders(root, takesAnyFolder, isLog)).includes(file);
}
