import { readdir, readFile, stat } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { errorName } from "../../../../cluster/index.ts";
import { textOfBytes } from "../../../../platform/index.ts";
import { pathExists, runFoldersIn, retryRead } from "../../../../platform/node/index.ts";
import { LabFolder } from "../../../../sources/node-files/index.ts";
import {
  fileNoticeText,
  oneLine,
  taskNumberOfOutputFile,
} from "../../../../sources/file-text/index.ts";
import {
  findInFolder,
  folderWithFiles,
  labFilesIn,
  linesFileName,
  readFilesConsistently,
  readFileStart,
  readLabFile,
  type FoundFiles,
} from "../../../../sources/node-files/disk/index.ts";
import {
  CannotUnpack,
  embeddedFiles,
  embeddedRunName,
  embedLimits,
  filesOfTasksWithoutRun,
  isEmbeddedRun,
  listClusterHistoryFiles,
  openRun,
  openRunFromBytes,
  parseClusterId,
  parseEmbeddedTaskNumber,
  runsOfLab,
  selectClusterHistoryFiles,
  type ClusterHistoryFile,
  type EmbeddedFile,
  type OpenedRun,
} from "../../../../sources/saved/index.ts";
import { answersFileName, isAnswersFile, readAnswers } from "../../answers/index.ts";
import { readAnswersFile, type AnswersFileContents } from "../../answers/node/index.ts";
import { outputWithoutPaths } from "../file-output.ts";
import type { RunToReport } from "../report-of-run.ts";

/** The data from which a report can be made, or the reason why it cannot be made. */
export type ReportSource =
  | {
      readonly kind: "source";
      readonly run: Omit<RunToReport, "files"> | null;
      /** The runs that a cluster has kept with its node files. They are not read yet. */
      readonly clusterHistory?: readonly ClusterHistoryFile[];
      /** In the raftos lab: the runs of the tasks before that of `run`. `lab` has their scripts' files, too. */
      readonly earlierTasks?: readonly EarlierTaskRun[];
      /** The node files. With a run, there may be none. */
      readonly lab: LabFolder;
      readonly originals: OriginalFiles;
      /** The moves and answers of the student's practice, if the source has them. */
      readonly answers?: AnswersFileContents;
      /** A line for each file that was not read whole, and for each mistake in `raft-lines.json`. */
      readonly remarks: readonly string[];
    }
  /** The folder has no node files. `runs` are the names of saved runs that it has instead. */
  | {
      readonly kind: "noFiles";
      readonly runs: readonly string[];
    }
  | { readonly kind: "unreadable"; readonly reason: string };

export interface EarlierTaskRun {
  readonly task: number;
  readonly run: Omit<RunToReport, "files">;
  readonly text: RunText;
}

/** Reads the text of a saved run, or returns null if it is too long. */
type RunText = () => Promise<string | null>;

interface OpenedTask extends Omit<EarlierTaskRun, "run"> {
  readonly opened: OpenedRun;
}

/** The files of a source, for a report to embed. */
export interface OriginalFiles {
  /** The text of each node file, by its name. Paths are taken out of the node output. */
  readonly files: ReadonlyMap<string, string>;
  /** Null if there is no run. */
  readonly run: RunText | null;
  readonly hasOtherLogs: boolean;
}

export interface ReadSourceOptions {
  /** Called with the share of the work that is done, from 0 to 1. */
  readonly progress?: (share: number) => void;
  readonly signal?: AbortSignal;
  /** Hears each of the `remarks`, also if nothing can be read, and why a saved run ends early. */
  readonly remarked?: (remark: string) => void;
}

/**
 * Reads a saved run, a file with answers, or the node files, runs and answers in a folder. `folder` is where the
 * nodes of a saved run have their files now. The promise rejects only if `signal` is aborted.
 */
export function readReportSource(
  path: string,
  folder: string | null,
  options: ReadSourceOptions,
): Promise<ReportSource> {
  return orUnreadable(options, async () => {
    if ((await stat(path)).isDirectory()) return await readFolder(path, options);
    const answers = isAnswersFile(basename(path)) ? await readAnswersFile(path) : null;
    if (answers !== null) return sourceOfAnswers(answers);
    const opened = await openRun(path, options);
    const ofFiles = folder ?? (await folderOfRun(path, opened));
    if (ofFiles === undefined) return sourceOfRun(opened, new Map(), textAt(path));
    const ofTasks = await sourceOfTasks(ofFiles, path, options);
    return ofTasks ?? sourceOfRun(opened, await filesIn(ofFiles), textAt(path));
  });
}

/** Undefined unless the run is a task of the raftos lab, and another task has run before it. */
async function sourceOfTasks(
  folder: string,
  run: string,
  options: ReadSourceOptions,
  remarks: readonly string[] = [],
): Promise<ReportSource | undefined> {
  const { last, earlier } = await runsOfLab({ folder, run });
  const withoutRun = await filesOfTasksWithoutRun(last.folder);
  if (earlier.length + withoutRun.length === 0) return undefined;
  const files = new Map(await filesIn(last.folder));
  for (const path of withoutRun) {
    const found = await readLabFile(path);
    if (found.kind === "text") files.set(basename(path), found.text);
  }
  const tasks: OpenedTask[] = [];
  for (const each of earlier) {
    const { task } = each;
    for (const [name, text] of await filesIn(each.folder)) {
      if (taskNumberOfOutputFile(name) === task) files.set(name, text);
    }
    tasks.push({ task, opened: await openRun(each.run, options), text: textAt(each.run) });
  }
  return withTasks(
    sourceOfRun(await openRun(last.run, options), files, textAt(last.run), remarks),
    tasks,
  );
}

function withTasks(source: ReportSource, tasks: readonly OpenedTask[]): ReportSource {
  if (source.kind !== "source") return source;
  const earlierTasks: EarlierTaskRun[] = [];
  const remarks = [...source.remarks];
  for (const { task, opened, text } of tasks) {
    if (opened.kind === "run") earlierTasks.push({ task, run: runToReport(opened), text });
    else remarks.push(`The run of task ${task} cannot be read. ${opened.problem.text}`);
  }
  return { ...source, earlierTasks, remarks };
}

function textAt(path: string): RunText {
  return async () =>
    (await stat(path)).size > embedLimits.fileBytes
      ? null
      : retryRead(path, () => readFile(path, "utf8"));
}

/** The folder with the files that own nodes wrote in this run. It holds a run that began in the same millisecond. */
async function folderOfRun(path: string, opened: OpenedRun): Promise<string | undefined> {
  if (opened.kind !== "run" || opened.about?.run?.kind !== "ownNodes") return undefined;
  const projects = [dirname(path), join(path, "../../.."), "."];
  for (const folder of (await Promise.all(projects.map(runFoldersIn))).flat()) {
    const start = await readFileStart(join(folder, embeddedRunName)).catch(() => null);
    if (start && textOfBytes(start).includes(`"date":${opened.about.date},`)) return folder;
  }
  return undefined;
}

/** Reads the run, the node files and the answers that an HTML report embeds. */
export function readEmbeddedSource(
  html: string,
  options: ReadSourceOptions,
): Promise<ReportSource> {
  return orUnreadable(options, async () => {
    const embedded = embeddedFiles(Buffer.from(html));
    if (embedded.length === 0) {
      return { kind: "unreadable", reason: "The report contains no run and no node files." };
    }
    const files = new Map<string, string>();
    const parts = embedded.filter((file) => isEmbeddedRun(file) && file.name !== embeddedRunName);
    for (const file of embedded) {
      if (!parts.includes(file)) files.set(file.name, textOfBytes(await file.unpack()));
    }
    const [run, text] = [files.get(embeddedRunName), files.get(answersFileName)];
    files.delete(embeddedRunName);
    files.delete(answersFileName);
    const answers = text === undefined ? null : { text, read: readAnswers(text) };
    if (run === undefined) {
      const stored = parts.map((part) => ({ ...part, read: part.unpack }));
      const clusterHistory = selectClusterHistoryFiles(
        stored,
        parseClusterId(files.get("cluster.json") ?? ""),
      );
      return withAnswers({ ...sourceOfFiles(labOf(files), files), clusterHistory }, answers);
    }
    const opened = await openRunFromBytes(Buffer.from(run), options);
    const source = sourceOfRun(opened, files, () => Promise.resolve(run));
    return withAnswers(withTasks(source, await tasksAmong(parts, options)), answers);
  });
}

async function tasksAmong(
  embedded: readonly EmbeddedFile[],
  options: ReadSourceOptions,
): Promise<readonly OpenedTask[]> {
  const tasks: OpenedTask[] = [];
  for (const { name, unpack } of embedded) {
    const task = parseEmbeddedTaskNumber(name);
    if (task === undefined) continue;
    const bytes = await unpack();
    const text = () => Promise.resolve(textOfBytes(bytes));
    tasks.push({ task, opened: await openRunFromBytes(bytes, options), text });
  }
  return tasks;
}

async function orUnreadable(
  { signal }: ReadSourceOptions,
  read: () => Promise<ReportSource>,
): Promise<ReportSource> {
  try {
    return await read();
  } catch (error) {
    signal?.throwIfAborted();
    const reason = error instanceof CannotUnpack ? error.message : errorName(error);
    return { kind: "unreadable", reason };
  }
}

function sourceOfRun(
  opened: OpenedRun,
  files: ReadonlyMap<string, string>,
  text: OriginalFiles["run"],
  remarks: readonly string[] = [],
): ReportSource {
  if (opened.kind === "refused") return { kind: "unreadable", reason: opened.problem.text };
  const run = runToReport(opened);
  const lab = labOf(files);
  return { kind: "source", run, lab, originals: originalsOf(files, lab, text), remarks };
}

function runToReport(
  opened: Extract<OpenedRun, { readonly kind: "run" }>,
): Omit<RunToReport, "files"> {
  const { about, members, history, verdicts, problem } = opened;
  const { missing = [] } = opened.run.description;
  return { about, members, history, verdicts, missing, problem: problem?.text ?? null };
}

function sourceOfFiles(
  lab: LabFolder,
  files: ReadonlyMap<string, string>,
  remarks: readonly string[] = [],
): Extract<ReportSource, { readonly kind: "source" }> {
  return { kind: "source", run: null, lab, originals: originalsOf(files, lab, null), remarks };
}

function sourceOfAnswers(answers: AnswersFileContents): ReportSource {
  return withAnswers(sourceOfFiles(new LabFolder(), new Map()), answers);
}

function withAnswers(source: ReportSource, answers: AnswersFileContents | null): ReportSource {
  return source.kind === "source" && answers !== null ? { ...source, answers } : source;
}

async function readFolder(named: string, options: ReadSourceOptions): Promise<ReportSource> {
  const [newest] = await runFoldersIn(named);
  const isBeforeNewest = newest !== undefined && (await hasOnlyEarlierTasks(named, newest));
  const path = isBeforeNewest ? newest : await folderWithFiles(named);
  if (path !== named) options.remarked?.(`The report is about the newest run, ${basename(path)}.`);
  else if (newest !== undefined) {
    options.remarked?.(
      `The report is about the node files in this folder. For your newest run, name ${oneLine(newest)}.`,
    );
  }
  const found = await findInFolder(path, options);
  const lab = found.toLab();
  const remarks = remarksOn(found);
  for (const remark of remarks) options.remarked?.(remark);
  const answers = await readAnswersFile(join(named, answersFileName));
  if (lab.checked.length > 0) {
    const clusterHistory = await listClusterHistoryFiles(path);
    const run = join(path, embeddedRunName);
    const hasRun =
      clusterHistory.length === 0 && (await readFileStart(run).catch(() => null)) !== null;
    const opened = hasRun ? await openRun(run, options) : undefined;
    if (opened?.kind === "run" && opened.about?.run?.kind === "ownNodes") {
      const ofTasks = await sourceOfTasks(path, run, options, remarks);
      return withAnswers(
        ofTasks ?? sourceOfRun(opened, found.texts, textAt(run), remarks),
        answers,
      );
    }
    const files = new Map(found.texts);
    // An embedded file has no folder, and its name must tell the marking what it is.
    for (const { isDetected, node, text } of lab.view().logs)
      if (isDetected) files.set(`${node}.raft.log`, text);
    return withAnswers({ ...sourceOfFiles(lab, files, remarks), clusterHistory }, answers);
  }
  const runs = (await readdir(named)).filter((name) => name.endsWith(".rafttrace")).toSorted();
  return answers === null || runs.length > 0 ? { kind: "noFiles", runs } : sourceOfAnswers(answers);
}

/** Whether the report of a run shows all node files that lie in its project. */
async function hasOnlyEarlierTasks(project: string, runFolder: string): Promise<boolean> {
  if (!(await pathExists(join(runFolder, embeddedRunName)))) return false;
  const shown = await filesOfTasksWithoutRun(runFolder);
  const { names } = await labFilesIn(project);
  return names.length > 0 && names.every((name) => shown.includes(resolve(project, name)));
}

function remarksOn({ lines, notices, skipped }: FoundFiles): readonly string[] {
  const mistakes = (lines?.problems ?? []).map(({ range, message }) => {
    return `${linesFileName}:${range.start.line + 1}: ${oneLine(message)}`;
  });
  const unread = notices.filter(({ notice }) => notice.kind !== "utf16");
  return [
    ...mistakes,
    ...unread.map(({ name, notice }) => `${oneLine(name)}: ${fileNoticeText(notice)}`),
    ...skipped
      .filter(({ missed }) => missed > 0)
      .map(
        ({ file, isSupported }) =>
          `${oneLine(file)}: ${isSupported ? "No line of this log was understood" : "The wording of this log is unknown"}, so it was left out.`,
      ),
  ];
}

/** Reads the node files in a folder, and skips those that cannot be read. */
async function filesIn(folder: string): Promise<ReadonlyMap<string, string>> {
  const files = new Map<string, string>();
  const { names } = await labFilesIn(folder);
  await readFilesConsistently(folder, names, files, async () => {
    for (const name of names) {
      const found = await readLabFile(join(folder, name));
      if (found.kind === "text") files.set(name, found.text);
    }
  });
  return files;
}

function labOf(files: ReadonlyMap<string, string>): LabFolder {
  const lab = new LabFolder();
  for (const [name, text] of files) lab.set(name, text);
  return lab;
}

/** Takes the paths out of node output. A program's own log may hold anything, so it is left out. */
function originalsOf(
  files: ReadonlyMap<string, string>,
  lab: LabFolder,
  run: OriginalFiles["run"],
): OriginalFiles {
  const { nodeOutputs, labLogs } = lab.view();
  const kept = new Map(files);
  for (const nodeOutput of nodeOutputs) kept.set(nodeOutput.file, outputWithoutPaths(nodeOutput));
  for (const { file } of labLogs) kept.delete(file);
  return { files: kept, run, hasOtherLogs: labLogs.length > 0 };
}
