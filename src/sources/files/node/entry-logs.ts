import { join, posix } from "node:path";
import { textOfBytes } from "../../../cluster/index.ts";
import { listFolder } from "../../../platform/node/index.ts";
import {
  findNodeInPath,
  isIgnoredName,
  isLogByText,
  maxNodeFolderDepth,
  mayBeEntryLog,
} from "../../text/index.ts";
import { maxLabFiles, readFileStart } from "./lab-files.ts";

/** A folder with more folders than this is not taken for one cluster. */
export const maxNodeFolders = 32;

/** The paths from `root` of the logs in one folder that only their text shows to be logs of entries. */
export async function entryLogsIn(root: string, below = ""): Promise<readonly string[]> {
  const entries = await listFolder(join(root, below)).catch(() => []);
  const names = entries
    .map(({ name }) => name)
    .filter(mayBeEntryLog)
    .toSorted();
  const logs: string[] = [];
  for (const name of names.slice(0, maxLabFiles)) {
    const start = await readFileStart(join(root, below, name)).catch(() => null);
    if (start !== null && isLogByText(name, textOfBytes(start))) logs.push(posix.join(below, name));
  }
  return logs;
}

/** The same for folders that each hold one node. They may lie in a lone subfolder, such as `data`. */
export async function entryLogsOfNodeFolders(root: string): Promise<readonly string[]> {
  const foldersBelow = async (paths: readonly string[]) =>
    (await Promise.all(paths.map((path) => foldersIn(root, path).catch(() => [])))).flat();
  let level = await foldersBelow([""]);
  for (let depth = 1; depth < maxNodeFolderDepth && level.length === 1; depth++)
    level = await foldersBelow(level);
  level = level.filter((path) => findNodeInPath(`${path}/log`)?.depth === 1);
  for (
    let depth = 1;
    depth <= maxNodeFolderDepth && level.length <= depth * maxNodeFolders;
    depth++
  ) {
    const logs = (await Promise.all(level.map((path) => entryLogsIn(root, path)))).flat();
    const ofNodes = logs.filter((path) => findNodeInPath(path)?.depth === depth);
    if (ofNodes.length > 0) return ofNodes;
    level = await foldersBelow(level);
  }
  return [];
}

/** The paths from `root` of the folders in one folder. */
export async function foldersIn(root: string, below: string): Promise<readonly string[]> {
  const entries = await listFolder(join(root, below));
  return entries
    .filter((each) => each.isDirectory() && !isIgnoredName(each.name))
    .map(({ name }) => posix.join(below, name))
    .toSorted();
}
