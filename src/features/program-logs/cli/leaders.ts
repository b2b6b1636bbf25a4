import { readdir, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { errorName } from "../../../cluster/index.ts";
import {
  analyseLeaders,
  clustersIn,
  computeReadStatistics,
  emptyReadStatistics,
  leaderSummaryLines,
  summarizeLeaders,
  type InputDoubt,
  type LabLog,
} from "../../../sources/other-logs/index.ts";
import {
  findInArchives,
  findInFolders,
  inputDoubtsIn,
  isHarmlessNotice,
  readNamedFiles,
  standardInput,
  withInputDoubts,
  type FoundFiles,
  type SkippedFile,
} from "../../../sources/node-files/disk/index.ts";
import {
  isLimitExceededNotice,
  oneLine,
  formatLimitedList,
  isArchive,
  type FileNotice,
} from "../../../sources/file-text/index.ts";
import { LineBudget } from "../../../sources/other-logs/node/index.ts";
import { readErrorFindings } from "../../../hosts/cli/check/check-folder.ts";
import { listFoldersRecursively } from "../../../hosts/cli/folders.ts";
import { formatLeaderTables, type LogGroupAnalyses } from "./leader-tables.ts";
import { describeFirstError } from "./first-error.ts";
import { leadersJson } from "./leaders-json.ts";
import {
  formatReadSummary,
  mergeReadSummaries,
  type LogReadSummary,
} from "../../../hosts/cli/check/read-summary.ts";
import { findingsText } from "../../../hosts/cli/check/check-report.ts";
import type { Terminal } from "../../../hosts/cli/terminal.ts";
import {
  fail,
  formatReadError,
  limitExceededText,
  tooManyLinesText,
  UsageError,
} from "../../../hosts/cli/failure.ts";
import { isJsonFormat, subcommand } from "../../../hosts/cli/subcommand.ts";

const help = `Usage: raft-lab leaders FILE_OR_FOLDER… [--all] [--format text|json]

leaders reads the logs of etcd, TiKV, CockroachDB, Consul, Nomad, Vault, rqlite, Kafka, NATS,
RabbitMQ, MongoDB, or of your own Raft for MIT 6.5840. It begins with three lines: how many
leaders there were, the longest time without one, and what stands out. Then it prints who led
when, how each leadership ended, what the logs say just before that, and what it has read.
If it must guess your wording, it lists only leaders, terms and lines; see raft-lab teach.
It finds the logs in and below a folder by their content. Give it the logs of all nodes of a
cluster: as files, in a .tar.gz or .zip, or as an export from Loki or CloudWatch. Use - for
standard input:

  kubectl logs --prefix --tail=-1 -l component=etcd | raft-lab leaders -

  --all          print every row; without it, long lists of rows, runs and groups are collapsed
  --format FORM  text or json; with json, the remarks on what was read go to stderr

The exit code is 0 on success, 2 if the command is wrong, nothing can be read or the input is
too large, and 3 if no election is found.
`;

export const leadersSubcommand = subcommand({
  name: "leaders",
  options: {
    all: { type: "boolean", default: false },
    format: { type: "string", default: "text" },
  },
  help,
  run: ({ values, positionals }, terminal) =>
    leaders(positionals, { isAll: values.all, isJson: isJsonFormat(values.format) }, terminal),
});

async function leaders(
  paths: readonly string[],
  { isAll, isJson }: { readonly isAll: boolean; readonly isJson: boolean },
  terminal: Terminal,
): Promise<number> {
  const [first] = paths;
  if (first === undefined) throw new UsageError("name a FILE or FOLDER");
  const gathered: SearchState = {
    groups: [],
    remarks: new Set(),
    notices: [],
    skipped: [],
    unread: [],
    documents: [],
    archives: new Set(),
    options: { onlyLogs: true, budget: new LineBudget() },
  };
  const named: LabLog[] = [];
  for (const path of paths) {
    try {
      named.push(...(await gather(path, gathered)));
    } catch (error) {
      return fail(terminal, formatReadError(path, errorName(error)));
    }
  }
  for await (const found of findInArchives("", [...gathered.archives], gathered.options)) {
    gathered.groups.push(taken(found, found.below, "", gathered));
  }
  if (gathered.options.budget.isExceeded) {
    terminal.err([...gathered.remarks].join(""));
    return fail(terminal, tooManyLinesText);
  }
  const together = named.map((log) => withInputDoubts(log, gathered.unread));
  const groups = [together, ...gathered.groups].filter((logs) => logs.length > 0);
  let read: LogReadSummary = { read: emptyReadStatistics, skipped: gathered.skipped };
  const clustered = groups.map((logs) => ({ logs, clusters: clustersIn(logs) }));
  const analysedGroups = clustered.flatMap(({ logs, clusters }): readonly LogGroupAnalyses[] => {
    read = mergeReadSummaries(
      read,
      { read: computeReadStatistics(logs, clusters), skipped: [] },
      (file) => file,
    );
    const analyses = analyseLeaders(clusters);
    const files = groups.length === 1 ? [] : logs.map(({ file }) => file);
    return analyses.length === 0 ? [] : [{ files, analyses }];
  });
  const remarks = [...gathered.remarks, formatReadSummary(read)].join("");
  const analyses = analysedGroups.flatMap((each) => each.analyses);
  const describeError = () => describeFirstError(clustered);
  if (isJson) terminal.out(leadersJson(analyses, describeError));
  if (analyses.length > 0) {
    if (isJson) terminal.err(remarks);
    else {
      const summary = `${leaderSummaryLines(summarizeLeaders(analyses, describeError)).join("\n")}\n`;
      const parts = [summary, formatLeaderTables(analysedGroups, isAll), remarks];
      terminal.out(parts.filter((part) => part !== "").join("\n"));
    }
    return 0;
  }
  terminal.err(remarks);
  if (gathered.notices.some(isLimitExceededNotice)) return fail(terminal, limitExceededText);
  const location = paths.length === 1 ? oneLine(first) : "these files";
  const unread = groups.flat().find((log) => log.unread !== null)?.unread;
  const why = unread == null ? "" : ` Raft Lab does not read the logs of ${unread}.`;
  const documents = gathered.documents.map((file) => oneLine(file));
  const advice =
    documents.length === 0
      ? ""
      : ` A Markdown file is read only if you name it. Not read: ${formatLimitedList(documents, 4)}.`;
  const result = gathered.notices.some((notice) => !isHarmlessNotice(notice))
    ? `no election was found in ${location}, but lines may be missing, for the reasons above.`
    : `no log in ${location} mentions an election that Raft Lab understands.`;
  terminal.err(`raft-lab: ${result}${why}${advice}\n`);
  return 3;
}

/** What was found so far, beside the logs that the user named. All files are named by their paths. */
interface SearchState {
  /** The logs below the named folders. Each group is checked by itself. */
  readonly groups: (readonly LabLog[])[];
  /** Lines about files that were not read whole, and about mistakes in `raft-lines.json`. */
  readonly remarks: Set<string>;
  readonly notices: FileNotice[];
  readonly skipped: SkippedFile[];
  /** The doubts about the named files. They hold for all named logs. */
  readonly unread: InputDoubt[];
  readonly documents: string[];
  /** The named archives are read together, because each may hold one node. */
  readonly archives: Set<string>;
  readonly options: { readonly onlyLogs: true; readonly budget: LineBudget };
}

/** The search below a folder ends after this many folders. */
const maxFolders = 10_000;

/** Reads a file, or a folder with all below it. Returns the log, or the logs in the folder itself. */
async function gather(path: string, gathered: SearchState): Promise<readonly LabLog[]> {
  const { options } = gathered;
  if (path === standardInput || !(await stat(path)).isDirectory()) {
    if (!isArchive(path)) {
      const found = await readNamedFiles([path], options);
      gathered.unread.push(...inputDoubtsIn(found));
      return taken(found, "", dirname(path), gathered);
    }
    gathered.archives.add(path);
    return [];
  }
  // If the named folder itself cannot be read, the command fails.
  await readdir(path);
  const { folders } = await listFoldersRecursively(path, maxFolders);
  if (folders.length === maxFolders) {
    gathered.remarks.add(
      `Only the first ${maxFolders} folders in ${oneLine(path)} were searched.\n`,
    );
  }
  const failed = (below: string, error: string) => {
    gathered.remarks.add(`${oneLine(formatReadError(join(path, below), error))}.\n`);
  };
  let own: readonly LabLog[] | undefined;
  for await (const found of findInFolders(path, folders, failed, options)) {
    const logs = taken(found, join(path, found.below), "", gathered);
    if (own === undefined) own = logs;
    else gathered.groups.push(logs);
  }
  return own ?? [];
}

function taken(
  found: FoundFiles,
  folder: string,
  linesFolder: string,
  gathered: SearchState,
): readonly LabLog[] {
  for (const finding of readErrorFindings(found, linesFolder)) {
    gathered.remarks.add(findingsText([finding], folder));
  }
  for (const { notice } of found.notices) gathered.notices.push(notice);
  for (const each of found.skipped)
    gathered.skipped.push({ ...each, file: join(folder, each.file) });
  for (const file of found.documents) gathered.documents.push(join(folder, file));
  return found.logs.map((log) => ({ ...log, file: join(folder, log.file) }));
}
