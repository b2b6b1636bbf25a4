import { posix } from "node:path";
import { maxNodeFolderDepth } from "../../sources/file-text/index.ts";
import {
  entryLogsIn,
  entryLogsOfNodeFolders,
  entryLogTest,
  logsOfNodeFolders,
} from "../../sources/node-files/disk/index.ts";
import { mayHoldOneNode, type LabLog, type LogsBelow } from "../../sources/other-logs/index.ts";
import {
  folderPathOnDisk,
  pathsFromAbove,
  splitDocumentUri,
  splitLogUri,
  type DocumentPath,
} from "./document-path.ts";

export interface LabOfLog extends DocumentPath {
  /** The printed logs that were found with it, in the folders of the nodes. */
  readonly logsBelow?: LogsBelow;
}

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

/** The same for a printed log. */
export async function findLabOfPrintedLog(
  uri: string,
  log: LabLog,
  mayGuess: (folder: string) => boolean,
  oneClusters: ReadonlySet<string>,
): Promise<LabOfLog> {
  for (const path of pathsFromAbove(uri, maxNodeFolderDepth)) {
    const [root, isOneCluster] = [folderPathOnDisk(path.folder), oneClusters.has(path.folder)];
    if (root === null || !(isOneCluster || mayGuess(path.folder))) continue;
    // Most logs hold all nodes, and need no search.
    if (!mayHoldOneNode({ path: posix.dirname(path.file), logs: [log] })) continue;
    const logsBelow = await logsOfNodeFolders(root, { forms: log.forms, isOneCluster }, false);
    if (logsBelow.has(path.file)) return { ...path, logsBelow };
  }
  return splitDocumentUri(uri);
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
