import { readdir } from "node:fs/promises";
import { join, posix } from "node:path";
import { errorName } from "../../../cluster/index.ts";
import { runFoldersIn } from "../../../platform/node/index.ts";
import { hasNumberedSibling, type LogsBelow } from "../../other-logs/index.ts";
import { fileKindOfName, type UndecodedBytes } from "../../file-text/index.ts";
import {
  entryLogsOfNodeFolders,
  groupAcrossFolders,
  hasFewFiles,
  hasOwnCluster,
  isInNodeFolder,
  logsOfOneNode,
  levelsOfNodeFolders,
} from "./node-folder-search.ts";
import { isLabFileName } from "./lab-files.ts";
import { withBudget } from "../../other-logs/node/index.ts";
import { addArchives, foldersOfArchive, markOf } from "./find-in-archives.ts";
import {
  FoundFiles,
  fitsInHeap,
  addRemarks,
  addArchiveNotices,
  finished,
  pathBelow,
  logsFromAbove,
  type FindOptions,
  type Search,
} from "./found-files.ts";
import { withNodesTogether } from "./nodes-together.ts";
import { readEntryLog } from "./read-one-file.ts";
import { readFolder } from "./read-one-folder.ts";

/**
 * Reads the files of a folder. If it has none about Raft, and the folders in it each hold one node of a
 * cluster, it reads those. If it still has none, it reads its archives.
 *
 * @throws the system's error if the folder cannot be read
 */
export async function findInFolder(folder: string, given: FindOptions = {}): Promise<FoundFiles> {
  const options = withBudget(given);
  const found = await readFolder(folder, "", options);
  const ofOwnNodes = [...found.texts.keys()].filter((name) => fileKindOfName(name) === "log");
  if (!hasOwnCluster([...found.entryLogs.keys(), ...ofOwnNodes]) && options.onlyLogs !== true) {
    const takesAnyFolder = found.isOneCluster && found.entryLogs.size === 0;
    for (const path of await entryLogsOfNodeFolders(folder, takesAnyFolder))
      await readEntryLog(found, path, join(folder, path), options);
  }
  if (found.texts.size > 0 || options.budget.isExceeded) return found;
  if (found.logs.length === 0) await addNodeFolders(found, folder, options);
  if (found.logs.length === 0) await addArchives(found, folder, found.archives, options);
  else addArchiveNotices(found, found.archives, "beside");
  return finished(found, options);
}

/** The folder itself, or else that of its newest run of own nodes, if it has no node files. Never rejects. */
export async function folderWithFiles(folder: string): Promise<string> {
  const [newest] = await runFoldersIn(folder);
  if (newest === undefined) return folder;
  return (await readdir(folder).catch(() => [])).some(isLabFileName) ? folder : newest;
}

/**
 * The printed logs that `findInFolder` finds in the folders that each hold one node. Unless the search `readsAll`, it
 * gives up before it opens more than a few files. Never rejects.
 */
export async function logsOfNodeFolders(
  folder: string,
  given: FindOptions,
  readsAll: boolean,
): Promise<LogsBelow> {
  const [found, options] = [new FoundFiles("", null), withBudget(given)];
  const mayRead = async (folders: readonly string[]) => readsAll || hasFewFiles(folder, folders);
  await addNodeFolders(found, folder, options, mayRead).catch(() => {});
  if (found.logs.length === 0 || !(await mayRead([""]))) return new Map();
  const own = await readFolder(folder, "", options).catch(() => null);
  if (own === null || own.logs.length + own.texts.size > 0) return new Map();
  // The number keeps them apart from a log that appears in the folder itself.
  const sure = { number: 0, isGuess: false, isDeclared: own.isOneCluster };
  return new Map(
    found.logs.map(({ file, folderGroup = sure, inputDoubts }) => [
      file,
      { folderGroup, ...(inputDoubts && { inputDoubts }) },
    ]),
  );
}

/** Adds what `findInFolders` finds below a folder, if that is one cluster with a folder for each node. */
async function addNodeFolders(
  found: FoundFiles,
  folder: string,
  options: Search,
  mayRead?: (folders: readonly string[]) => Promise<boolean>,
): Promise<void> {
  for await (const { nodes, level } of levelsOfNodeFolders(folder)) {
    if (nodes.length < 2 || (await mayRead?.(level)) === false) return;
    const [below, clusters]: [FoundFiles[], FoundFiles[]] = [[], []];
    let isReadable = true;
    const read = eachFolder(folder, level, () => (isReadable = false), options);
    for await (const each of withNodesTogether(read, options)) {
      options.signal?.throwIfAborted();
      if (options.budget.isExceeded) return addRemarks(found, each);
      const isOwnCluster = each.below !== "" && each.logs.length + each.texts.size > 0;
      if (isOwnCluster) return;
      (each.below === "" ? clusters : below).push(each);
    }
    options.signal?.throwIfAborted();
    const [cluster, ...others] = clusters;
    if (!isReadable || others.length > 0) return;
    if (cluster !== undefined) {
      const [first = "", ...more] = nodes.filter((node) =>
        cluster.logs.some(({ file }) => file.startsWith(`${node}/`)),
      );
      // The lines of the other nodes may not be understood. Then only the names show that these are nodes.
      if (more.length === 0 && !hasNumberedSibling(first, nodes)) return;
      found.logs.push(...cluster.logs);
      for (const each of below) addRemarks(found, each);
      return;
    }
  }
}

type FolderErrorHandler = (folder: string, error: string) => void;

/**
 * Reads these folders below `root`, one after the other, and then the archives in them. The logs of folders that
 * each hold one node of a cluster come last, and together. `failed` hears of a folder that cannot be read.
 */
export function findInFolders(
  root: string,
  folders: readonly string[],
  failed: FolderErrorHandler,
  given: FindOptions = {},
): AsyncGenerator<FoundFiles> {
  const options = withBudget(given);
  async function* all(): AsyncGenerator<FoundFiles> {
    const archives: string[] = [];
    const onDisk = new Map<string, string>();
    const lone = new Map<string, string>();
    const undecoded = new Map<string, readonly UndecodedBytes[]>();
    for await (const found of eachFolder(root, folders, failed, options)) {
      moveLoneLogs(found, lone);
      for (const [name, bytes] of found.undecoded)
        undecoded.set(pathBelow(found.below, name), bytes);
      archives.push(...found.archives.map((name) => posix.join(found.below, name)));
      for (const log of logsFromAbove(found)) onDisk.set(markOf(log), log.file);
      yield found;
    }
    for (const paths of groupAcrossFolders([...lone.keys()])) {
      const found = new FoundFiles("", null);
      found.isOneCluster = options.isOneCluster === true;
      for (const path of paths) {
        const text = lone.get(path) ?? "";
        if (fitsInHeap(found, path, text, options)) found.entryLogs.set(path, text);
        const bytes = undecoded.get(path);
        if (bytes !== undefined) found.undecoded.set(path, bytes);
      }
      yield found;
    }
    for (const archive of archives) yield* foldersOfArchive(root, archive, options, onDisk);
  }
  return withNodesTogether(all(), options);
}

/** Takes out the logs of entries whose neighbours may lie in other folders, and adds them to `lone` by their paths. */
function moveLoneLogs(found: FoundFiles, lone: Map<string, string>): void {
  const { below, texts, entryLogs, logs } = found;
  const ofOneNode = logsOfOneNode(Array.from(entryLogs.keys(), (name) => pathBelow(below, name)));
  const move = (from: Map<string, string>, name: string) => {
    lone.set(pathBelow(below, name), from.get(name) ?? "");
    from.delete(name);
  };
  for (const name of entryLogs.keys()) {
    const path = pathBelow(below, name);
    // The other files of a cluster, and the events of a paste, stay in this folder.
    const isNeededHere = texts.size > 0 || logs.some(({ file }) => file === name);
    if (isInNodeFolder(path) || (ofOneNode.includes(path) && !isNeededHere)) move(entryLogs, name);
  }
  const [only = ""] = texts.size === 1 ? texts.keys() : [];
  if (only.endsWith(".raft.log") && isInNodeFolder(pathBelow(below, only))) move(texts, only);
}

async function* eachFolder(
  root: string,
  folders: readonly string[],
  failed: FolderErrorHandler,
  options: Search,
): AsyncGenerator<FoundFiles> {
  for (const path of folders) {
    if (options.budget.isExceeded) return;
    const found = await readFolder(root, path, options).catch((error: unknown) => {
      failed(path, errorName(error));
      return null;
    });
    if (found !== null) yield found;
  }
}
