import { groupLogs, nodeInName, runNamesIn } from "../../file-text/index.ts";
import type { LabLog } from "./lab-log.ts";
import { isStudentLog } from "./rotated-logs.ts";
import { isAboutWriter } from "../lines/statement.ts";

/** The printed logs in one folder. Its path has slashes, and is empty for the folder that the user named. */
export interface FolderOfLogs {
  readonly path: string;
  readonly logs: readonly LabLog[];
}

/**
 * Groups the folders that may each hold one node of a cluster: `node1/logs` and `node2/logs`. Their paths differ
 * in one name, and their nodes differ. Every other folder is a group by itself.
 *
 * `run1` and `run2` may each hold the lines of one node, too, because in a student's program only the leader prints.
 */
export function groupNodeFolders<Folder extends FolderOfLogs>(
  folders: readonly Folder[],
  isOneCluster = false,
): readonly (readonly Folder[])[] {
  const groups: (readonly Folder[])[] = [];
  const left = new Map(folders.map((folder) => [folder, nodeOf(folder)]));
  for (let up = 0; up < maxLevels; up++) {
    const ofNodes = [...left.keys()].filter(
      (folder) => left.get(folder) !== undefined && folder.path.split("/").length > up,
    );
    const alike = Map.groupBy(ofNodes, ({ path, logs }) => {
      const isOfStudent = logs.some(isStudentLog);
      // The hosts of a real system may be called `test-1` or `etcd-cluster-1`. Only a run and a day are no hosts.
      const runs = (isOneCluster ? [] : runNamesIn(path)).filter(
        (name) => isOfStudent || /^(?:run |\d)/.test(name),
      );
      return [isOfStudent, runs, path.split("/").with(-1 - up, "*")].join("/");
    });
    for (const group of [...alike.values()].flatMap((all) => distinctNodesAmong(all, left))) {
      groups.push(group);
      for (const folder of group) left.delete(folder);
    }
  }
  return [...groups, ...Array.from(left.keys(), (folder) => [folder])];
}

/** All these folders if their nodes differ, or else those among them whose names go together. */
function distinctNodesAmong<Folder extends FolderOfLogs>(
  folders: readonly Folder[],
  nodes: ReadonlyMap<Folder, string | undefined>,
): readonly (readonly Folder[])[] {
  const areDistinct = (group: readonly Folder[]) =>
    group.length > 1 && new Set(group.map((folder) => nodes.get(folder))).size === group.length;
  if (areDistinct(folders)) return [folders];
  return groupByNames(folders)
    .map(({ logs }) => logs)
    .filter(areDistinct);
}

function groupByNames<Folder extends FolderOfLogs>(folders: readonly Folder[]) {
  return groupLogs(folders, ({ path }) => `${path}/log`);
}

/** The logs of such a group. Each log of a student says how surely the names of the folders show one cluster. */
export function logsOfNodeGroup(folders: readonly FolderOfLogs[]): readonly LabLog[] {
  const all = folders.flatMap(({ logs }) => logs);
  const isNamedAfterNode = (folder: FolderOfLogs) =>
    folder.path.split("/").some((name) => name === nodeOf(folder)?.replace(/^node /, ""));
  if (folders.length === 1 || !all.some(isStudentLog) || folders.every(isNamedAfterNode))
    return all;
  return groupByNames(folders).flatMap(({ logs: group, isGuess }, number) =>
    group.flatMap(({ logs }) => logs.map((log) => ({ ...log, folderGroup: { number, isGuess } }))),
  );
}

/** The groups of folders that may be of one cluster, each with its logs as if they were. */
export function possiblyOneCluster(
  logs: readonly LabLog[],
): readonly (readonly (readonly LabLog[])[])[] {
  const groups = [...Map.groupBy(logs, ({ folderGroup }) => folderGroup?.number).values()].map(
    (group) => group.map((log) => ({ ...log, folderGroup: undefined })),
  );
  return groups.length > 1 ? [groups] : [];
}

/** True if this name and another one differ only in the number of a node: `logs_node_0` and `logs_node_1`. */
export function hasNumberedSibling(name: string, names: readonly string[]): boolean {
  const gapped = (each: string) => each.replace(nodeInName, "$1*");
  return names.some((other) => other !== name && gapped(other) === gapped(name));
}

/** False if the folder is surely checked by itself. Then its logs need not be kept until the others are read. */
export function mayHoldOneNode(folder: FolderOfLogs): boolean {
  return nodeOf(folder) !== undefined;
}

/** The folder of a node is at most this far above its logs. A path in an archive may have thousands of levels. */
const maxLevels = 32;

/** The node that has printed most lines in the folder. If no line names one, the path stands for it. */
function nodeOf({ path, logs }: FolderOfLogs): string | undefined {
  if (path === "" || logs.length === 0) return undefined;
  // The folder of a node stays its folder, however often its lines name the leader.
  const isNamed = logs.some(isStudentLog) && path.split("/").some((name) => nodeInName.test(name));
  const counts = new Map<string, number>();
  let named = 0;
  for (const { statements } of logs) {
    for (const { statement } of statements) {
      if (statement.said.kind === "testBegins") return undefined;
      if (statement.node === null || (isNamed && !isAboutWriter(statement.said))) continue;
      counts.set(statement.node, (counts.get(statement.node) ?? 0) + 1);
      named++;
    }
  }
  // Some lines that speak of another node are taken for lines of that node.
  return named === 0 ? path : [...counts].find(([, count]) => count * 3 > named * 2)?.[0];
}
