import { lstat } from "node:fs/promises";
import { join, posix } from "node:path";
import { listFolder } from "../../../platform/node/index.ts";
import {
  fileKindOfName,
  findNodeInPath,
  groupLogs,
  isIgnoredName,
  maxNodeFolderDepth,
  mayBeEntryLog,
  mayBeLog,
  mayNameNode,
  runNamesIn,
  withoutLabels,
} from "../../file-text/index.ts";
import { examineFile } from "./examine-file.ts";
import { maxLabFileBytes, maxLabFiles } from "./lab-files.ts";

/** A folder with more folders than this is not taken for one cluster. */
const maxNodeFolders = 32;

/** Says whether the file at a path from the searched folder is a log of entries. Never rejects. */
export type EntryLogTest = (path: string) => Promise<boolean>;

export function entryLogTest(root: string, isOneCluster = false): EntryLogTest {
  return async (path) =>
    (await examineFile(join(root, path), isOneCluster).catch(() => null))?.isLog === true;
}

/** The paths from `root` of the logs in one folder that only their text shows to be logs of entries. */
export async function entryLogsIn(
  root: string,
  below: string,
  isLog: EntryLogTest,
): Promise<readonly string[]> {
  const logs: string[] = [];
  for (const path of await candidatesIn(root, below)) if (await isLog(path)) logs.push(path);
  return logs;
}

/** True if these files of a folder are a cluster by themselves. Its subfolders are then not searched. */
export function hasOwnCluster(names: readonly string[]): boolean {
  return (
    names.some((name) => fileKindOfName(name) === "log") ||
    groupLogs(names, (name) => name).some(({ logs, isGuess }) => logs.length > 1 && !isGuess)
  );
}

/**
 * The one search for folders that may each hold a node, for entries and for printed logs. It yields them, and then the
 * folders within them, a level at a time. They may lie in a lone subfolder, such as `data`.
 */
export async function* levelsOfNodeFolders(root: string): AsyncGenerator<NodeFolderLevel> {
  const foldersBelow = async (paths: readonly string[]) =>
    (await Promise.all(paths.map((path) => foldersIn(root, path).catch(() => [])))).flat();
  let nodes = await foldersBelow([""]);
  for (let depth = 1; depth < maxNodeFolderDepth && nodes.length === 1; depth++)
    nodes = await foldersBelow(nodes);
  const named = nodes.filter((path) => mayNameNode(posix.basename(path)));
  const isNamed = (path: string) => named.some((node) => `${path}/`.startsWith(`${node}/`));
  for (let [depth, level] = [1, nodes]; depth <= maxNodeFolderDepth; depth++) {
    if (depth > 1) level = await foldersBelow(level);
    if (level.length > depth * maxNodeFolders) level = level.filter(isNamed);
    if (level.length > depth * maxNodeFolders) return;
    yield { nodes, level, depth };
  }
}

/** True if the possible logs in these folders are few and short enough to read them without being asked. */
export async function hasFewFiles(root: string, folders: readonly string[]): Promise<boolean> {
  const paths = (await Promise.all(folders.map((path) => filesIn(root, path, mayBeLog)))).flat();
  if (paths.length > maxLabFiles) return false;
  const found = await Promise.all(paths.map((path) => lstat(join(root, path)).catch(() => null)));
  return found.reduce((bytes, each) => bytes + (each?.size ?? 0), 0) <= maxLabFileBytes;
}

interface NodeFolderLevel {
  readonly nodes: readonly string[];
  /** The same folders if `depth` is 1. */
  readonly level: readonly string[];
  readonly depth: number;
}

/**
 * The logs of entries in such folders, for the editor and `check`. Files are opened only in a folder that is named after
 * a node, or has a file like that of another folder, unless the search `takesAnyFolder`.
 */
export async function entryLogsOfNodeFolders(
  root: string,
  takesAnyFolder = false,
  isLog = entryLogTest(root, takesAnyFolder),
): Promise<readonly string[]> {
  for await (const { level, depth } of levelsOfNodeFolders(root)) {
    const files = (await Promise.all(level.map((path) => candidatesIn(root, path)))).flat();
    const folders = takesAnyFolder ? level : foldersOfNodes(files, depth);
    const logs = await Promise.all(folders.map((path) => entryLogsIn(root, path, isLog)));
    const ofNodes = takesAnyFolder
      ? logs.flat()
      : groupAcrossFolders(logs.flatMap(logsOfOneNode))
          .filter((set) => set.length > 1 || set.some(isInNodeFolder))
          .flat();
    if (ofNodes.length > 0) return ofNodes;
  }
  return [];
}

/** The node's folder is `depth` levels above each file. Its name may recur, as in `oak/oak.json`. */
function foldersOfNodes(files: readonly string[], depth: number): readonly string[] {
  // A folder that holds the folders of nodes is a cluster of its own.
  const isOfCluster = (path: string) =>
    isInNodeFolder(path) && (findNodeInPath(path)?.depth ?? 0) < depth;
  const alike = Map.groupBy(
    files.filter((path) => !isOfCluster(path)),
    (path) => {
      const node = path.split("/").at(-1 - depth) ?? "";
      const below = path.split("/").slice(-depth).join("/");
      return [runNamesIn(path), withoutLabels(below.replaceAll(`${node}.`, "*."))].join();
    },
  );
  const ofNodes = [...alike.values()].flatMap((paths) => {
    const folders = new Set(paths.map((path) => posix.dirname(path)));
    return folders.size > 1 || paths.some(isInNodeFolder) ? [...folders] : [];
  });
  return [...new Set(ofNodes)].toSorted();
}

/** Those among the logs of one folder whose neighbours may lie in other folders. */
export function logsOfOneNode(paths: readonly string[]): readonly string[] {
  const isNamed = (path: string) =>
    path.split("/").slice(0, -1).slice(-maxNodeFolderDepth).some(mayNameNode);
  return groupLogs(paths, (path) => path).flatMap(({ logs }) =>
    logs.filter(
      (path) => isInNodeFolder(path) || paths.length === 1 || (logs.length === 1 && isNamed(path)),
    ),
  );
}

/** Sorts such logs into the sets that are checked together: those of neighbouring folders, unless names say runs. */
export function groupAcrossFolders(paths: readonly string[]): readonly (readonly string[])[] {
  const groups = groupLogs(paths, (path) => path).map(({ logs }) => logs);
  const sets = Map.groupBy(groups, (logs) => {
    const [first = ""] = logs;
    let above = posix.dirname(posix.dirname(first));
    while (above !== "." && !logs.every((path) => path.startsWith(`${above}/`)))
      above = posix.dirname(above);
    return [above, runNamesIn(first)].join();
  });
  // A log without a neighbour may lie deeper in its node's folder, as in `oak/data/raft.log`.
  const joined = Map.groupBy(sets.values(), (set) =>
    set.flat().length > 1 ? set : runNamesIn(set.flat().join()).join(),
  );
  return [...joined.values()]
    .map((each) => each.flat())
    .flatMap((set) => (set.length > maxNodeFolders ? set : [set.flat()]));
}

export function isInNodeFolder(path: string): boolean {
  return (findNodeInPath(path)?.depth ?? 0) > 0;
}

async function candidatesIn(root: string, below: string): Promise<readonly string[]> {
  return (await filesIn(root, below, mayBeEntryLog)).toSorted().slice(0, maxLabFiles);
}

async function filesIn(root: string, below: string, isWanted: (name: string) => boolean) {
  const entries = await listFolder(join(root, below)).catch(() => []);
  return entries
    .filter((entry) => !entry.isDirectory() && isWanted(entry.name))
    .map(({ name }) => posix.join(below, name));
}

/** The paths from `root` of the folders in one folder. */
async function foldersIn(root: string, below: string): Promise<readonly string[]> {
  const entries = await listFolder(join(root, below));
  return entries
    .filter((each) => each.isDirectory() && !isIgnoredName(each.name))
    .map(({ name }) => posix.join(below, name))
    .toSorted();
}
