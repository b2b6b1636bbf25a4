import { basename, join, posix, resolve } from "node:path";
import { textOfBytes } from "../../../platform/index.ts";
import { listFolder } from "../../../platform/node/index.ts";
import { looksLikeRaftLog } from "../../other-logs/index.ts";
import {
  fileKindOfName,
  findNodeInPath,
  groupLogs,
  isEmptyStore,
  isIgnoredName,
  isLogByText,
  mayBeEntryLog,
  mayHoldEntriesOfNode,
  mayHoldStoredEntries,
} from "../../file-text/index.ts";
import { examineFile } from "./examine-file.ts";
import { maxLabFiles, readFileStart } from "./lab-files.ts";

/** The files that a check has passed over, by their paths. */
export interface UnreadLogs {
  /** The subfolders that have logs. */
  readonly folders: readonly string[];
  /** The logs whose names keep them from being read. */
  readonly misnamed: readonly string[];
  /** The files that may hold entries in a form that we do not read. */
  readonly ofUnknownForm: readonly string[];
  /** The files that are named like the logs of their cluster, but have no entries. */
  readonly empty: readonly string[];
  /** False if the search has ended early. */
  readonly isComplete: boolean;
}

/** What a check has found, by paths. */
export interface CheckedPaths {
  readonly logs: readonly string[];
  /** The files that it has skipped, although they may hold entries. */
  readonly stored: readonly string[];
  /** The files that it has read, or that its report names for another reason. */
  readonly known: ReadonlySet<string>;
}

/** Mere advice must not keep the user waiting. Each folder and each opened file is a step. */
const maxSearchSteps = 150;
const packedEnding = /\.(?:gz|bz2|xz|zst)$/i;

/** Looks in a folder and below it for stored entries that a check has passed over. */
export async function findUnreadLogs(
  root: string,
  checked: CheckedPaths,
  wasRecursive: boolean,
): Promise<UnreadLogs> {
  const [queue, folders, others]: [string[], string[], string[]] = [[""], [], []];
  let steps = 0;
  for (const folder of queue) {
    if (++steps > maxSearchSteps) break;
    const entries = await listFolder(join(root, folder)).catch(() => []);
    for (const entry of entries.filter(({ name }) => !isIgnoredName(name))) {
      const { name } = entry;
      const path = posix.join(folder, name);
      const mayBeStored =
        mayBeEntryLog(name.replace(packedEnding, "")) ||
        /\.(?:db|bin|pkl|pickle|gob|[ct]sv)$/i.test(name);
      if (entry.isDirectory()) queue.push(path);
      if (entry.isDirectory() || !mayBeStored || checked.known.has(path)) continue;
      const needsLook = folder !== "" && !wasRecursive && folders.at(-1) !== folder;
      if (needsLook && ++steps > maxSearchSteps) break;
      if (needsLook && (await isReadByRecursion(join(root, path)))) folders.push(folder);
      else others.push(path);
    }
  }
  const outside = others.filter((path) => !folders.includes(posix.dirname(path)));
  const isComplete = wasRecursive || steps <= maxSearchSteps;
  return { ...(await classifyUnreadFiles(root, outside, checked)), folders, isComplete };
}

async function isReadByRecursion(path: string): Promise<boolean> {
  const name = basename(path);
  if (fileKindOfName(name) === "log") return true;
  const examined = mayBeEntryLog(name) ? await examineFile(path).catch(() => null) : null;
  return examined !== null && (examined.isLog || looksLikeRaftLog(textOfBytes(examined.start)));
}

/** Opens only the files that are named like a checked log, or that come one for each node. */
export async function classifyUnreadFiles(
  root: string,
  paths: readonly string[],
  { logs, stored }: CheckedPaths,
): Promise<UnreadLogs> {
  const checked = new Set(logs);
  const nodesWithLog = new Set(logs.map((path) => findNodeInPath(path)?.name));
  const fitting = new Set(
    groupLogs([...logs, ...paths], (path) => path.replace(packedEnding, "")).flatMap((group) =>
      group.logs.some((path) => checked.has(path))
        ? group.logs.filter((path) => !checked.has(path))
        : [],
    ),
  );
  const ofNodes = groupLogs(
    paths.filter((path) => findNodeInPath(path) !== undefined),
    (path) => path,
  ).flatMap((group) => (group.logs.length > 1 && !group.isGuess ? group.logs : []));
  const [misnamed, unknown, empty] = [new Set<string>(), new Set(stored), new Set<string>()];
  for (const path of [...new Set([...fitting, ...ofNodes])].slice(0, maxLabFiles)) {
    const bytes = await readFileStart(resolve(root, path)).catch(() => null);
    if (bytes === null) continue;
    const [name, start] = [basename(path), textOfBytes(bytes)];
    // Once the log of a node is found, only terms make another of its files a log.
    const lacksLog = !nodesWithLog.has(findNodeInPath(path)?.name);
    const mayHoldEntries =
      mayHoldStoredEntries(start) || (lacksLog && mayHoldEntriesOfNode(name, start));
    if (isEmptyStore(start)) {
      unknown.delete(path);
      if (fitting.has(path)) empty.add(path);
    } else if (!mayBeEntryLog(name) && isLogByText(name, start)) misnamed.add(path);
    else if (fitting.has(path) || mayHoldEntries) unknown.add(path);
  }
  const ofUnknownForm = [...unknown].filter((path) => !misnamed.has(path));
  return {
    folders: [],
    misnamed: [...misnamed],
    ofUnknownForm,
    empty: [...empty],
    isComplete: true,
  };
}
