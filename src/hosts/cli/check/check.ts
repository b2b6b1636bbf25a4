import { stat } from "node:fs/promises";
import { dirname, join, normalize, posix } from "node:path";
import { errorName } from "../../../cluster/index.ts";
import {
  classifyUnreadFiles,
  findInFolder,
  findInFolders,
  findUnreadLogs,
  folderWithFiles,
  readNamedFiles,
  standardInput,
  type CheckedPaths,
  type FoundFiles,
  type SkippedFile,
  type UnreadLogs,
} from "../../../sources/node-files/disk/index.ts";
import {
  isLimitExceededNotice,
  oneLine,
  entryFormAdvice,
  exampleFileNames,
  fileKindOfName,
  isNamedAsBackup,
  possibleRuns,
  runNamesIn,
} from "../../../sources/file-text/index.ts";
import { LineBudget } from "../../../sources/other-logs/node/index.ts";
import type { LeaderAnalysis } from "../../../sources/other-logs/index.ts";
import {
  fail,
  formatReadError,
  limitExceededText,
  tooManyLinesText,
  UsageError,
} from "../failure.ts";
import { labFoldersBelow, listFoldersRecursively } from "../folders.ts";
import { isJsonFormat, requireSinglePath, subcommand } from "../subcommand.ts";
import type { Terminal } from "../terminal.ts";
import {
  checkFoundFiles,
  unreadFile,
  withPathPrefix,
  type PrintedFinding,
} from "./check-folder.ts";
import { exitCodeOf, formatUndecided } from "./exit-code.ts";
import { accountOf, jsonReport, textReport, type CheckReport } from "./check-report.ts";
import { formatComparisonSummary, type FolderComparison } from "./comparison-summary.ts";
import { emptyReadSummary, formatReadSummary, mergeReadSummaries } from "./read-summary.ts";

const checkHelp = `Usage: raft-lab check FOLDER_OR_FILES [--recursive] [--one-cluster]
                      [--format text|json] [--all]

check looks for problems in the files that the nodes of one Raft cluster left in
a folder. It also checks the logs of etcd, Consul and other programs, whatever
their names. You can name single files instead, or - for standard input.

  --recursive    also check each folder below, separately, unless folders side
                 by side each hold one node; skips node_modules and hidden ones
  --one-cluster  compare all logs of entries in the folder, whatever their names
  --format FORM  text (one line for each finding) or json (a list of findings)
  --all          print every finding; without it, long lists in the text are folded
  --help         show this help
  --version      show the version

One changed line can break several rules in several files. The text then begins
with the lines that the editor underlines, marked "cause". It does not repeat
them, and folds a long list of their consequences into one line. The totals
count all findings, also those that are not printed.

A log of entries may have any name. Each entry is JSON with a "term", a "command"
and perhaps an "index", on a line of its own or in an array. Logs are compared if
their paths differ only in the node. If they differ in another number or letter,
a conflict is a warning. Under any other names it gets a note, unless they name
two runs. The lines before the totals say what was compared, and what was not.
These names are known, too, also as "127.0.0.1_8000 (1).log":
  ${exampleFileNames.join(", ")}

The exit code is 0 if all was checked and no rule is broken, and 1 if a finding
is an error. It is 2 if the command is wrong, a path does not exist, a folder
cannot be read, or the input is too large. It is 3 if the result is undecided: a
rule may be broken, a log was not read or not compared, or nothing was checked.
The last line says why.
`;

export const checkOptions = {
  recursive: { type: "boolean", short: "r", default: false },
  format: { type: "string", default: "text" },
  version: { type: "boolean" },
} as const;

/** `folded` is text in which long lists of findings are cut short. */
type OutputFormat = "json" | "whole" | "folded";

interface CheckOptions {
  readonly form: OutputFormat;
  readonly isOneCluster: boolean;
}

export const checkSubcommand = subcommand({
  name: "check",
  options: {
    ...checkOptions,
    all: { type: "boolean", default: false },
    "one-cluster": { type: "boolean", default: false },
  },
  help: checkHelp,
  async run({ values, positionals: paths }, terminal) {
    const { recursive, format, all, "one-cluster": isOneCluster } = values;
    const form = isJsonFormat(format) ? "json" : all ? "whole" : "folded";
    const areFolders = await Promise.all(paths.map(isFolderAt));
    const areFiles = paths.length > 1 ? !areFolders.includes(true) : areFolders[0] === false;
    if (!areFiles) {
      const folder = recursive ? folderIn(paths) : await folderToCheck(paths, terminal);
      return checkFolders(folder, { recursive, form, isOneCluster }, terminal);
    }
    if (recursive) throw new UsageError("--recursive needs a FOLDER");
    return checkNamed(paths, { form, isOneCluster }, terminal);
  },
});

function folderIn(paths: readonly string[]): string {
  return requireSinglePath(paths, "name a FOLDER", "name one FOLDER only");
}

export async function folderToCheck(paths: readonly string[], { err }: Terminal): Promise<string> {
  const folder = await folderWithFiles(folderIn(paths));
  if (folder !== paths[0]) err(`Checking the newest run, in ${oneLine(folder)}.\n`);
  return folder;
}

export async function whyNoFolder(folder: string): Promise<string | undefined> {
  try {
    return (await stat(folder)).isDirectory() ? undefined : `${folder} is not a folder`;
  } catch (error) {
    return formatReadError(folder, errorName(error));
  }
}

/** Undefined if there is nothing with this path. */
async function isFolderAt(path: string): Promise<boolean | undefined> {
  if (path === standardInput) return false;
  return (await stat(path).catch(() => undefined))?.isDirectory();
}

async function checkNamed(
  paths: readonly string[],
  { form, isOneCluster }: CheckOptions,
  terminal: Terminal,
): Promise<number> {
  const failures: string[] = [];
  for (const path of paths) {
    if (path === standardInput) continue;
    await stat(path).catch((error: unknown) => {
      failures.push(formatReadError(path, errorName(error)));
    });
  }
  if (failures.length > 0) return fail(terminal, ...failures);
  const budget = new LineBudget();
  const named = await readNamedFiles(paths, { budget, isOneCluster });
  const found = checkFoundFiles(named, dirname(paths[0] ?? "."));
  const checkedPaths = checkedPathsOf(named);
  const others = budget.isExceeded ? [] : paths.filter((path) => !checkedPaths.known.has(path));
  const unread = await classifyUnreadFiles(".", others, checkedPaths);
  const checked = {
    ...found,
    skipped: withoutUnread(found.skipped, unread, ""),
    compared: formatComparisonSummary([found.comparison], unread),
    doubts: [...found.doubts, ...unreadDoubts(unread, [found.comparison])],
    analyses: form === "json" ? [] : found.analysesIn(""),
  };
  print(checked, "", form, terminal);
  if (budget.isExceeded) return fail(terminal, tooManyLinesText);
  const isRefused = named.notices.some(({ notice }) => isLimitExceededNotice(notice));
  if (isRefused && checked.files === 0) return fail(terminal, limitExceededText);
  return finish(checked, [], terminal);
}

async function checkFolders(
  folder: string,
  { recursive, form, isOneCluster }: CheckOptions & { readonly recursive: boolean },
  terminal: Terminal,
): Promise<number> {
  const problem = await whyNoFolder(folder);
  if (problem !== undefined) return fail(terminal, problem);
  const failures: string[] = [];
  const failed = (below: string, error: string) => {
    failures.push(formatReadError(join(folder, below), error));
  };
  const { folders, unreadable } = recursive
    ? await listFoldersRecursively(folder)
    : { folders: [""], unreadable: [] };
  const readable = folders.filter((below) => !unreadable.some((each) => each.folder === below));
  const budget = new LineBudget();
  const all = recursive
    ? findInFolders(folder, readable, failed, { budget, isOneCluster })
    : await findInFolder(folder, { budget, isOneCluster }).then(
        (found) => [found],
        (error: unknown) => {
          failed("", errorName(error));
          return [];
        },
      );
  // Several folders may have the same `raft-lines.json`. Its mistakes are told once.
  const findings = new Map<string, PrintedFinding>();
  const causes: (readonly PrintedFinding[])[] = [];
  const analyses: (readonly LeaderAnalysis[])[] = [];
  let [files, logs] = [0, emptyReadSummary];
  const comparisons: FolderComparison[] = [];
  const paths: CheckedPaths[] = [];
  const doubts: string[] = [];
  let isRefused = false;
  for await (const found of all) {
    isRefused ||= found.notices.some(({ notice }) => isLimitExceededNotice(notice));
    const checked = checkFoundFiles(found);
    files += checked.files;
    doubts.push(...checked.doubts);
    comparisons.push(checked.comparison);
    paths.push(checkedPathsOf(found));
    causes.push(checked.causes.map((each) => withPathPrefix(each, found.below)));
    if (form !== "json") analyses.push(checked.analysesIn(join(folder, found.below)));
    logs = mergeReadSummaries(logs, checked, (file) => join(folder, found.below, file));
    for (const finding of checked.findings.map((each) => withPathPrefix(each, found.below))) {
      findings.set(JSON.stringify(finding), finding);
    }
  }
  for (const each of unreadable) failed(each.folder, each.error);
  if (budget.isExceeded) failures.push(tooManyLinesText);
  else if (isRefused && files === 0) failures.push(limitExceededText);
  const checkedPaths = {
    logs: paths.flatMap((each) => each.logs),
    stored: paths.flatMap(({ stored }) => stored),
    known: new Set(paths.flatMap(({ known }) => [...known])),
  };
  // After a refusal, the other files were not looked at, whatever their form.
  const unread = await (budget.isExceeded
    ? classifyUnreadFiles(folder, [], checkedPaths)
    : findUnreadLogs(folder, checkedPaths, recursive));
  const checkedFolders = new Set([
    ".",
    ...Array.from(checkedPaths.known, (path) => posix.dirname(path)),
  ]);
  const isAskedFor = (path: string) => recursive || checkedFolders.has(posix.dirname(path));
  const report = {
    ...logs,
    doubts: [
      ...doubts,
      ...unreadDoubts(unread, comparisons, isAskedFor),
      ...loneLogDoubts(comparisons),
    ],
    skipped: withoutUnread(logs.skipped, unread, folder),
    compared: formatComparisonSummary(comparisons, unread),
    analyses: analyses.flat(),
    causes: causes.flat(),
    findings: [...findings.values()],
    files,
    folders: folders.length,
  };
  print(report, folder, form, terminal);
  if (failures.length > 0) return fail(terminal, ...failures);
  return finish(report, files > 0 || recursive ? [] : await labFoldersBelow(folder), terminal);
}

function checkedPathsOf(found: FoundFiles): CheckedPaths {
  const pathOf = (file: string) =>
    found.paths.get(file) ?? (found.below === "" ? file : posix.join(found.below, file));
  const skipped = found.skipped.filter(
    ({ missed, mayBeStored }) => missed > 0 && mayBeStored !== true,
  );
  // An empty `node3.log` may be a log of entries, too.
  const texts = [...found.texts].filter(
    ([name, text]) => text !== "" || fileKindOfName(name) !== "nodeOutput",
  );
  const known = [
    ...texts.map(([name]) => name),
    ...found.entryLogs.keys(),
    ...found.notices.map(({ name }) => name),
    ...[...found.logs, ...found.uncompared, ...skipped].map(({ file }) => file),
  ];
  return {
    logs: [...found.entryLogs.keys()].map(pathOf),
    stored: found.skipped.flatMap(({ file, mayBeStored }) => (mayBeStored ? pathOf(file) : [])),
    known: new Set(known.map(pathOf)),
  };
}

/** The summary of the comparison names these files, so that of the printed logs leaves them out. */
function withoutUnread(
  skipped: readonly SkippedFile[],
  unread: UnreadLogs,
  folder: string,
): readonly SkippedFile[] {
  const named = new Set(
    [...unread.ofUnknownForm, ...unread.empty].map((path) => join(folder, path)),
  );
  return skipped.filter(
    ({ file, mayBeStored }) => mayBeStored !== true && !named.has(normalize(file)),
  );
}

/** The JSON is a list of findings, so what was read goes to the standard error. */
function print(
  report: CheckReport,
  folder: string,
  form: OutputFormat,
  { out, err }: Terminal,
): void {
  out(form === "json" ? jsonReport(report) : textReport(report, folder, form === "whole"));
  if (form !== "json") return;
  const undecided = report.files === 0 ? "" : formatUndecided(accountOf(report));
  err(`${formatReadSummary(report)}${report.compared ?? ""}${undecided && `${undecided}\n`}`);
}

function finish(report: CheckReport, below: readonly string[], { err }: Terminal): number {
  if (report.files === 0) err(`raft-lab: ${nothingChecked(report, below)}\n`);
  return exitCodeOf(accountOf(report));
}

/** Backups are of another moment, and subfolders that nobody has asked for do not count. */
function unreadDoubts(
  { misnamed, ofUnknownForm }: UnreadLogs,
  comparisons: readonly FolderComparison[],
  isAskedFor: (path: string) => boolean = () => true,
): readonly string[] {
  const others = comparisons.flatMap(({ uncompared }) =>
    uncompared.flatMap(({ file, line }) => (line === undefined ? file : [])),
  );
  const unread = [...misnamed, ...ofUnknownForm].filter(isAskedFor);
  return [...unread, ...others].every(isNamedAsBackup) ? [] : [unreadFile];
}

/** Each folder is checked by itself. But a folder's only log may belong to the cluster of another folder. */
function loneLogDoubts(comparisons: readonly FolderComparison[]): readonly string[] {
  const folders = comparisons.flatMap(({ below, scopes }) => {
    const logs = scopes.flatMap(({ compared, alone }) => [...compared, ...alone]);
    return logs.slice(0, 1).map(({ file }) => {
      return { path: posix.join(below, file), isLone: logs.length === 1 };
    });
  });
  const isDoubtful = possibleRuns(folders, ({ path }) => runNamesIn(path)).some(
    (run) => run.length > 1 && run.some(({ isLone }) => isLone),
  );
  return isDoubtful ? ["a log was compared with none of the others"] : [];
}

/** Why nothing was checked, and what to do about it. */
function nothingChecked(report: CheckReport, below: readonly string[]): string {
  const { findings, skipped } = report;
  const hasReadSummary = formatReadSummary(report) !== "";
  // The summary of the comparison has this advice where it helps.
  const advice = (report.compared ?? "") === "" ? ` ${entryFormAdvice}` : "";
  const sentences = [
    hasReadSummary || findings.length > 0
      ? "nothing was checked, for the reasons above."
      : `nothing was checked: no log here has Raft lines that Raft Lab recognises, and no file has a name like ${exampleFileNames.join(", ")}.${advice}`,
  ];
  if (
    !hasReadSummary &&
    (skipped.some(({ isSupported }) => !isSupported) ||
      findings.some(
        ({ code, message }) => code === "unknown-lines" && !message.includes(entryFormAdvice),
      ))
  ) {
    sentences.push('To teach Raft Lab the wording of your logs, run "raft-lab teach FILES".');
  }
  const [first] = below;
  if (first !== undefined) {
    const others = below.length === 1 ? "" : ` and ${below.length - 1} more`;
    sentences.push(`There are such files in ${oneLine(first)}${others}: add --recursive.`);
  }
  return sentences.join(" ");
}
