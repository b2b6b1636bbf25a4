import { posix } from "node:path";
import { counted } from "../../../cluster/index.ts";
import {
  formatSkippedLines,
  type ComparisonScope,
  type FileAccount,
  type NamedLog,
} from "../../../sources/node-files/index.ts";
import {
  oneLine,
  entryFormAdvice,
  formatLimitedList,
  sanitizeForDisplay,
} from "../../../sources/file-text/index.ts";
import type { UncomparedFile, UnreadLogs } from "../../../sources/node-files/disk/index.ts";

/** What was compared among the logs of entries in one folder. */
export interface FolderComparison {
  /** The path from which the files are named. */
  readonly below: string;
  readonly scopes: readonly ComparisonScope[];
  readonly accounts: readonly (readonly [file: string, account: FileAccount])[];
  readonly uncompared: readonly UncomparedFile[];
  readonly usedWals: number;
  readonly unusedWals: readonly string[];
}

/** A line for what was compared, and one for each reason to leave something out. Empty if no file may hold entries. */
export function formatComparisonSummary(
  folders: readonly FolderComparison[],
  unread: UnreadLogs,
): string {
  const scopes = folders.flatMap(({ below, scopes: own }) =>
    own.map((scope) => withFolder(scope, below)),
  );
  const compared = scopes.filter(({ entries }) => entries !== undefined);
  const comparedNames = new Set(compared.flatMap((scope) => scope.compared.map(nameOf)));
  const alone = scopes
    .flatMap((scope) => scope.alone)
    .filter((log) => !comparedNames.has(nameOf(log)));
  const misnamed = folders.flatMap(({ below, uncompared }) =>
    uncompared.flatMap(({ file, line }) => (line === undefined ? posix.join(below, file) : [])),
  );
  const accounts = folders.flatMap(accountsIn);
  const isInSeveralFolders = new Set(alone.map(({ file }) => posix.dirname(file))).size > 1;
  const leftOut = [
    alone.length > 0 && `Checked alone: ${formatLogs(alone)}.`,
    listing("No entries", [...scopes.flatMap(({ empty }) => empty.map(nameOf)), ...unread.empty]),
    listing(
      "Not compared",
      compared.flatMap(({ stops }) => stops.map(({ file, line }) => `${file} from line ${line}`)),
    ),
    listing(
      "These fields differ, and were ignored",
      compared.flatMap(({ ignoredFields }) => ignoredFields.map((key) => sanitizeForDisplay(key))),
    ),
    ...formatSkippedLines(accounts, ([first]) => `such as at ${first?.file}:${first?.line}`),
    listing(
      "Not used, because damaged, too large or of another node",
      folders.flatMap(({ below, unusedWals }) => unusedWals.map((name) => posix.join(below, name))),
    ),
    listing("Not read unless you name the files", [...misnamed, ...unread.misnamed]),
    listing("Subfolders with logs, which need --recursive", unread.folders),
    listing("Not read, because their form is unknown", unread.ofUnknownForm),
  ].filter((line) => line !== false);
  if (scopes.length + accounts.length + leftOut.length === 0) return "";
  const usedWals = folders.reduce((sum, each) => sum + each.usedWals, 0);
  const advice = [
    isInSeveralFolders &&
      "If these logs are of one cluster, use --one-cluster instead of --recursive.",
    unread.ofUnknownForm.length > 0 && entryFormAdvice,
  ];
  const lines = [
    comparedText(compared) + (usedWals > 0 ? ` Used ${counted(usedWals, "WAL")}.` : ""),
    ...leftOut,
    !unread.isComplete && "Not all subfolders were searched for logs.",
    ...(compared.length === 0 ? advice : []),
  ];
  return lines.map((line) => (line === false ? "" : `${oneLine(line)}\n`)).join("");
}

/** Of a program's output, `check` keeps no text. So its account comes from the search for files. */
function accountsIn({
  below,
  accounts,
  uncompared,
}: FolderComparison): FolderComparison["accounts"] {
  const printed = uncompared.flatMap(({ file, line }): FolderComparison["accounts"] =>
    line === undefined ? [] : [[file, new Map([["amongOutput", { count: 1, line }]])]],
  );
  return [...accounts, ...printed].map(([file, account]) => [posix.join(below, file), account]);
}

function withFolder(scope: ComparisonScope, below: string): ComparisonScope {
  const moved = <Located extends { readonly file: string }>(all: readonly Located[]) =>
    all.map((each) => ({ ...each, file: posix.join(below, each.file) }));
  const { compared, alone, empty, stops } = scope;
  return {
    ...scope,
    compared: moved(compared),
    alone: moved(alone),
    empty: moved(empty),
    stops: moved(stops),
  };
}

function nameOf({ file, node }: NamedLog): string {
  return node === undefined ? file : `${node} in ${file}`;
}

/** The logs of one paste name their file once, as in `node1 and node2 in terminal.txt`. */
function formatLogs(logs: readonly NamedLog[]): string {
  const names = [...Map.groupBy(logs, ({ file }) => file)].map(([file, own]) => {
    const nodes = [...new Set(own.flatMap(({ node }) => node ?? []))];
    return nodes.length === 0 ? file : `${formatLimitedList(nodes, maxNames)} in ${file}`;
  });
  return formatLimitedList(names.toSorted(), maxNames);
}

function comparedText(scopes: readonly ComparisonScope[]): string {
  const [first] = scopes;
  if (first?.entries === undefined) return "No entries were compared between logs.";
  const fields = scopes.every(({ hasCommands }) => hasCommands)
    ? "term and command"
    : "term and content";
  const logs = scopes.flatMap(({ compared }) => compared);
  if (scopes.length > 1) {
    const count = new Set(logs.map(nameOf)).size;
    return `Compared the entries of ${count} logs in ${scopes.length} separate groups, by ${fields}.`;
  }
  const { entries, isGuess } = first;
  const range =
    entries.first === entries.last
      ? `entry ${entries.first}`
      : `entries ${entries.first} to ${entries.last}`;
  const assumption = isGuess ? ", assuming that they are of one cluster" : "";
  return `Compared ${range} of ${formatLogs(logs)}, by ${fields}${assumption}.`;
}

const maxNames = 5;

function listing(label: string, names: readonly string[]): string | false {
  return (
    names.length > 0 && `${label}: ${formatLimitedList([...new Set(names)].toSorted(), maxNames)}.`
  );
}
