import { findNodeInPath, nodeInName } from "./node-in-path.ts";
import { findDuplicateCopies } from "./original-name.ts";
import { namesOtherSeries, runNamesIn } from "./run-names.ts";

/** Logs of entries that are compared with each other, or one log that is alone. */
export interface LogGroup<Log> {
  readonly logs: readonly Log[];
  /** True if the paths name no node, and differ only in a number or a letter. A conflict is then a warning. */
  readonly isGuess: boolean;
}

/**
 * Sorts logs into clusters by their paths, for the editor, `check` and `mark`. Each log is in one group, and the
 * largest group comes first.
 */
export function groupLogs<Log>(
  all: readonly Log[],
  pathOf: (log: Log) => string,
): readonly LogGroup<Log>[] {
  const copies = findDuplicateCopies(all.map(pathOf));
  const groups: LogGroup<Log>[] = [];
  const alone = new Set(all);
  for (const { keyOf, isGuess } of groupings) {
    const candidates = [...alone].filter((log) => !copies.has(pathOf(log)));
    for (const logs of Map.groupBy(candidates, (log) => keyOf(pathOf(log))).values()) {
      if (logs.length === 1 || (isGuess && !mayBeNodes(logs.map(pathOf)))) continue;
      groups.push({ logs, isGuess });
      for (const log of logs) alone.delete(log);
    }
  }
  for (const log of alone) groups.push({ logs: [log], isGuess: false });
  return groups.toSorted((one, other) => other.logs.length - one.logs.length);
}

/** By the node in the path, then by a label within one folder, and then by a label across folders. */
const groupings: readonly { keyOf: (path: string) => string; isGuess: boolean }[] = [
  { keyOf: (path) => findNodeInPath(path)?.pattern ?? path, isGuess: false },
  { keyOf: (path) => [...namesIn(path).slice(0, -1), withoutLabels(path)].join(), isGuess: true },
  { keyOf: withoutLabels, isGuess: true },
];

/** A number, or a letter that stands by itself, as in `raft-1`, `log_a` and `nodeA`. */
const label = /\d+|(?<![A-Za-z])[a-z](?![A-Za-z\d])|(?<![A-Z])[A-Z](?![A-Za-z\d])/g;

export function withoutLabels(path: string): string {
  return path.replace(label, "*");
}

function labelsIn(path: string): readonly string[] {
  return path.match(label) ?? [];
}

function namesIn(path: string): readonly string[] {
  return path.split(/[\\/]/);
}

/** The paths differ only in their labels. */
function mayBeNodes(paths: readonly string[]): boolean {
  const labelsAreUnique = columnsOf(paths.map(labelsIn)).every(
    ({ size }) => size === 1 || size === paths.length,
  );
  const names = columnsOf(paths.map(namesIn));
  const ownNames = names.slice(names.findIndex(({ size }) => size > 1));
  const areOfOneNode = ownNames.some((column) => {
    const nodes = new Set(Array.from(column, (name) => nodeInName.exec(name)?.[0]));
    return nodes.size === 1 && !nodes.has(undefined);
  });
  const differing = names.filter(({ size }) => size > 1).flatMap((column) => [...column]);
  const areOfOneRun = new Set(paths.map((path) => runNamesIn(path).join())).size === 1;
  return labelsAreUnique && areOfOneRun && !areOfOneNode && differing.every(mayNameNode);
}

/** The different values in each column. */
function columnsOf(rows: readonly (readonly string[])[]): readonly ReadonlySet<string>[] {
  return (rows[0] ?? []).map((_, column) => new Set(rows.map((row) => row[column] ?? "")));
}

/** True if the name has a label, and does not speak of runs, tests, students, dates or backups. */
export function mayNameNode(name: string): boolean {
  return labelsIn(name).length > 0 && !namesOtherSeries(name);
}
