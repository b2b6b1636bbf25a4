import { storyFolderName } from "../../../../cluster/index.ts";
import { textOfBytes } from "../../../../platform/index.ts";
import {
  fileKindOfName,
  findDuplicateCopies,
  identifyFile,
  isLogByText,
  isNamedAsLog,
  nodeOfFileName,
  withLineFeeds,
} from "../../../../sources/file-text/index.ts";
import { LabFolder } from "../../../../sources/node-files/index.ts";
import {
  findLogsOfEarlierRuns,
  groupNodeFolders,
  isLogOfRaft,
  logsOfNodeGroup,
  type LineForm,
} from "../../../../sources/other-logs/index.ts";
import {
  isLabFileName,
  linesFileName,
  readLineForms,
} from "../../../../sources/node-files/disk/index.ts";
import { mayHoldLogs } from "../../../../sources/other-logs/node/index.ts";
import {
  embeddedRunName,
  openClusterHistory,
  openRunFromBytes,
  parseClusterId,
  parseEmbeddedTaskNumber,
  parsePartFileName,
  selectClusterHistoryFiles,
} from "../../../../sources/saved/index.ts";
import type { RunInFile } from "../evidence/run.ts";
import { isGzippedLog, isOtherArchive, isSavedRunFile } from "../file-types.ts";
import type { SubmissionEvidence } from "../check-submission.ts";
import {
  folderOf,
  isBelow,
  joinSubmissionPath,
  submissionFileName,
  UnreadableSubmission,
  type SubmissionFile,
  type SubmissionReadBudget,
} from "./submission-file.ts";
import { foldersWithLogs, foldersWithNodes, type NodeFolder } from "./node-folders.ts";
import { gunzipFile } from "./gunzip-file.ts";
import { runWithOneRecordPerLine, withOneRecordPerLine } from "./one-record-per-line.ts";
import { formatTruncatedList } from "./unmarkable-reason.ts";

/** What was read from some files of a submission. Without a lab and a run, nothing can be checked. */
export interface SubmissionContents extends SubmissionEvidence {
  /** A sentence for each file that could not be read, or only in part. */
  readonly problems: readonly string[];
  /** The paths of the files that were read whole. */
  readonly read: readonly string[];
  /** The paths of the saved runs that were not. */
  readonly damaged: readonly string[];
  /** Notes for the teacher on how the files were read. */
  readonly remarks: readonly string[];
  /** The submission's own `raft-lines.json`, and the same files as they are read without it. */
  readonly ownLines: { readonly file: string; readonly without: () => LabFolder | null } | null;
}

export interface ReadOptions {
  /**
   * Called with the node files. Returns whether a saved run could add something to them. If not, the run is
   * not read, because it may be long.
   */
  readonly needsRun: (files: SubmissionEvidence) => boolean;
  /** If true, a saved run is read even if `needsRun` says no. */
  readonly readsEachRun: boolean;
  /** The forms of log lines that the teacher has taught. They are tried before those in the submission. */
  readonly forms: readonly LineForm[];
  readonly budget: SubmissionReadBudget;
}

/** Reads the node files of one folder among these files, and a saved run if there is one. */
export async function readSubmissionContents(
  held: readonly SubmissionFile[],
  { needsRun, readsEachRun, forms, budget }: ReadOptions,
): Promise<SubmissionContents> {
  const files = held.filter(({ reportForm }) => reportForm === undefined);
  const ofNodes = foldersWithNodes(files);
  const context = { files, forms, budget, texts: new Map<SubmissionFile, string>() };
  const first = await readFolder(ofNodes[0] ?? { path: "", files: [] }, context);
  // Other programs use the names of our files, too.
  const isPrinted = (file: string) =>
    first.lab?.view().labLogs.some((log) => log.file === file) === true;
  const isOurs = first.lab !== null && first.lab.checked.some((file) => !isPrinted(file));
  const printed = isOurs ? [] : await printedLogs(context);
  const readable = printed.filter(({ lab }) => lab !== null);
  const chosen = readable[0] ?? (ofNodes.length > 0 ? first : (printed[0] ?? first));
  const { lab, texts, own } = chosen;
  const problems = [...chosen.problems];
  if (lab === null && ofNodes.length > 0) {
    // A log of entries is read later, under the name that `gatherNodeFiles` gives it.
    const unread = [...texts].flatMap(([name, text]) => (isLogByText(name, text) ? [] : name));
    if (unread.length > 0)
      problems.push(`Raft Lab cannot read any line of ${formatTruncatedList(unread)}.`);
  }
  const evidence = { lab, folder: chosen.path, run: null };
  // A run of own nodes lies beside their files, and may show a broken rule that the files do not.
  const ownRun = files.filter(
    ({ path }) => path === joinSubmissionPath(chosen.path, embeddedRunName),
  );
  const hasOwnRun = ownRun.length > 0 && lab !== null && !lab.view().isOfRaftLab;
  const readsRuns = lab === null || hasOwnRun || needsRun(evidence);
  const clusterHistory = readsRuns ? await readSubmittedHistory(files, chosen, problems) : [];
  // The parts of another cluster's history say nothing about these node files.
  const isSaved = (file: SubmissionFile) =>
    parsePartFileName(submissionFileName(file)) === undefined;
  const account: RunAccount = { problems, read: [], damaged: [] };
  const saved = hasOwnRun ? ownRun : files.filter(isSaved);
  return {
    ...evidence,
    clusterHistory,
    earlierTasks: hasOwnRun ? await readEarlierTasks(files, chosen, account) : [],
    run: readsRuns || readsEachRun ? await readRun(saved, account) : null,
    ...account,
    read: [...account.read, ...clusterHistory.map(({ file }) => file), ...pathsReadIn(chosen)],
    remarks: chosen.remarks,
    ownLines: own === undefined ? null : { file: own.file, without: () => labOf(texts, forms) },
  };
}

interface RunAccount {
  readonly problems: string[];
  readonly read: string[];
  readonly damaged: string[];
}

/** A text in which only some sentences look like a program's lines may be written for a person. */
function pathsReadIn({ lab, path }: ReadFolder): readonly string[] {
  const { logs = [], labLogs = [] } = lab?.view() ?? {};
  const unread = [
    ...logs.filter(({ shape }) => shape.isPacked),
    ...labLogs.filter(
      ({ file, lines, statements }) =>
        /\.txt$/i.test(file) &&
        nodeOfFileName(file) === null &&
        statements.length <
          (lines?.text.split("\n").filter((line) => line.trim() !== "").length ?? Infinity),
    ),
  ].map(({ file }) => file);
  return (lab?.checked ?? []).flatMap((name) =>
    unread.includes(name) ? [] : joinSubmissionPath(path, name),
  );
}

interface ReadContext extends Pick<ReadOptions, "forms" | "budget"> {
  readonly files: readonly SubmissionFile[];
  /** The files that were read before. Each counts only once for the budget. */
  readonly texts: Map<SubmissionFile, string>;
}

/** The files of one folder, or of the folders of one cluster. They are named by their paths from `path`. */
interface ReadFolder extends Pick<SubmissionContents, "lab" | "problems" | "remarks"> {
  readonly path: string;
  readonly texts: ReadonlyMap<string, string>;
  readonly own: OwnLines | undefined;
}

async function readFolder(folder: NodeFolder, context: ReadContext): Promise<ReadFolder> {
  const problems: string[] = [];
  const texts = await textsOf(folder, context, problems);
  const own = texts.size === 0 ? undefined : await ownLinesFor(folder, context.files);
  const remarks = [...(own?.mistakes ?? [])];
  for (const [name, text] of texts) {
    const entries = fileKindOfName(name) === "log" ? withOneRecordPerLine(text) : text;
    if (entries === text) continue;
    texts.set(name, entries);
    remarks.push(
      `${joinSubmissionPath(folder.path, name)} has blank lines or indented entries, which cost no points. Its lines are counted as if each entry had one line.`,
    );
  }
  const lab = labOf(texts, [...context.forms, ...(own?.forms ?? [])]);
  for (const { file } of findLogsOfEarlierRuns(lab?.view().labLogs ?? [])) {
    lab?.delete(file);
    texts.delete(file);
    remarks.push(
      `${joinSubmissionPath(folder.path, file)} seems to be from an earlier run, so it was left out.`,
    );
  }
  remarks.push(...(lab?.analysis().groups?.notes ?? []).map(({ text }) => text));
  return { path: folder.path, texts, own, lab, problems, remarks };
}

/** Reads the folders with printed logs, in the order of `foldersWithLogs`. Those of one cluster become one. */
async function printedLogs(context: ReadContext): Promise<readonly ReadFolder[]> {
  const folders: ReadFolder[] = [];
  for (const folder of foldersWithLogs(context.files))
    folders.push(await readFolder(folder, context));
  const groups = groupNodeFolders(
    folders.map((folder) => ({
      path: folder.path,
      logs: folder.lab?.view().labLogs ?? [],
      folder,
    })),
  );
  const packed = context.files.filter(
    (file) =>
      isOtherArchive(file.path) &&
      isNamedAsLog(submissionFileName(file)) &&
      !isGzippedLog(submissionFileName(file)),
  );
  const unpacked =
    packed.length === 0
      ? []
      : [
          `Raft Lab unpacks only gzip, so these logs were not read: ${formatTruncatedList(packed.map(({ path }) => path))}.`,
        ];
  return folders.flatMap((folder) => {
    const group = groups.find(([first]) => first?.folder === folder)?.map((each) => each.folder);
    if (group === undefined) return [];
    const read = group.length === 1 ? folder : together(group, folder, context.forms);
    return read.lab === null ? read : { ...read, remarks: [...read.remarks, ...unpacked] };
  });
}

function together(
  folders: readonly ReadFolder[],
  { own }: ReadFolder,
  forms: readonly LineForm[],
): ReadFolder {
  const texts = new Map(
    folders.flatMap((folder) =>
      Array.from(
        folder.texts,
        ([name, text]) => [joinSubmissionPath(folder.path, name), text] as const,
      ),
    ),
  );
  const lab = labOf(texts, [...forms, ...(own?.forms ?? [])]);
  const ofFolders = Map.groupBy(lab?.view().labLogs ?? [], ({ file }) => folderOf({ path: file }));
  for (const log of logsOfNodeGroup(Array.from(ofFolders, ([path, logs]) => ({ path, logs }))))
    lab?.put(log);
  return {
    path: "",
    texts,
    own,
    lab,
    problems: folders.flatMap(({ problems }) => problems),
    remarks: [...new Set(folders.flatMap(({ remarks }) => remarks))],
  };
}

interface OwnLines {
  readonly file: string;
  readonly forms: readonly LineForm[];
  /** A sentence about the first mistake in the file, if it has any. */
  readonly mistakes: readonly string[];
}

/** The forms in the nearest `raft-lines.json`: in the folder itself, or above it in the submission. */
async function ownLinesFor(
  { path }: NodeFolder,
  files: readonly SubmissionFile[],
): Promise<OwnLines | undefined> {
  const [nearest] = files
    .filter(
      (file) =>
        submissionFileName(file).toLowerCase() === linesFileName && isBelow(path, folderOf(file)),
    )
    .toSorted((one, other) => other.path.length - one.path.length);
  if (nearest === undefined) return undefined;
  try {
    const { forms, problems } = readLineForms(textOfBytes(await nearest.read()));
    const mistakes = problems
      .slice(0, 1)
      .map(({ range, message }) => `${nearest.path}:${range.start.line + 1}: ${message}`);
    return { file: nearest.path, forms, mistakes };
  } catch (error) {
    if (error instanceof UnreadableSubmission) return undefined;
    throw error;
  }
}

/** The same limit as in the language server. */
const maxNodeFiles = 400;

/** The texts of a folder's files, by name. Of several copies of a file, only one is read. */
async function textsOf(
  { files }: NodeFolder,
  { budget, texts: known }: ReadContext,
  problems: string[],
): Promise<Map<string, string>> {
  if (files.length > maxNodeFiles) {
    problems.push(`Only ${maxNodeFiles} of the ${files.length} node files were read.`);
  }
  const copies = findDuplicateCopies(files.map(submissionFileName));
  const texts = new Map<string, string>();
  for (const file of files.slice(0, maxNodeFiles)) {
    const name = submissionFileName(file);
    if (copies.has(name)) continue;
    try {
      if (!known.has(file)) {
        const bytes = await (isGzippedLog(name) ? gunzipFile(file, budget, problems) : file.read());
        if (!isLabFileName(name) && !(await mayHoldLogs(name, bytes))) continue;
        budget.takeLines(file.path, bytes);
        known.set(file, withLineFeeds(textOfBytes(bytes)));
      }
      texts.set(name, known.get(file) ?? "");
    } catch (error) {
      if (!(error instanceof UnreadableSubmission)) throw error;
      problems.push(error.message);
    }
  }
  return texts;
}

/** Null if none of the files can be checked. */
function labOf(texts: ReadonlyMap<string, string>, forms: readonly LineForm[]): LabFolder | null {
  const lab = new LabFolder();
  lab.forms = forms;
  for (const [name, text] of texts) {
    // Such a log counts only if it earns more points, under the name that `gatherNodeFiles` gives it.
    if (
      isLabFileName(name) &&
      isLogByText(name, text) &&
      identifyFile(name, text).basis !== "excerpt"
    )
      continue;
    lab.set(name, text, isLabFileName(name) ? "output" : "labLog");
  }
  for (const log of lab.view().labLogs) if (!isLogOfRaft(log)) lab.delete(log.file);
  return lab.checked.length > 0 ? lab : null;
}

/** Reads the history of the cluster whose node files are checked. Without node files, it reads the only history. */
async function readSubmittedHistory(
  files: readonly SubmissionFile[],
  { lab, path, texts }: ReadFolder,
  problems: string[],
): Promise<NonNullable<SubmissionEvidence["clusterHistory"]>> {
  const cluster = parseClusterId(texts.get("cluster.json") ?? "");
  const beside = [path, joinSubmissionPath(path, storyFolderName)];
  const candidates = files
    .filter((file) => lab === null || cluster !== undefined || beside.includes(folderOf(file)))
    .map((file) => ({ ...file, name: submissionFileName(file) }));
  const clusterHistory = await openClusterHistory(selectClusterHistoryFiles(candidates, cluster));
  problems.push(...clusterHistory.problems);
  return clusterHistory.parts.map(({ file, opened }) => ({ file: file.path, opened }));
}

/** Reads the runs that a report of the raftos lab embeds for its earlier tasks. */
async function readEarlierTasks(
  files: readonly SubmissionFile[],
  { path }: ReadFolder,
  account: RunAccount,
): Promise<readonly RunInFile[]> {
  const runs: RunInFile[] = [];
  for (const file of files) {
    if (folderOf(file) !== path || parseEmbeddedTaskNumber(submissionFileName(file)) === undefined)
      continue;
    const { opened } = (await readRun([file], account)) ?? {};
    if (opened?.kind === "run") runs.push({ file: file.path, opened });
  }
  return runs;
}

/** Reads the largest saved run that can be read, because it usually tells the most. */
async function readRun(
  files: readonly SubmissionFile[],
  { problems, read, damaged }: RunAccount,
): Promise<SubmissionEvidence["run"]> {
  const runs = files.filter(
    ({ path, contentKind }) => isSavedRunFile(path) || contentKind === "run",
  );
  for (const file of runs.toSorted((one, other) => other.bytes - one.bytes)) {
    try {
      const opened = await openRunFromBytes(runWithOneRecordPerLine(await file.read()));
      if (opened.problem !== null) problems.push(`${file.path}: ${opened.problem.text}`);
      (opened.problem === null && opened.kind === "run" ? read : damaged).push(file.path);
      if (opened.kind === "run") return { file: file.path, opened };
    } catch (error) {
      if (!(error instanceof UnreadableSubmission)) throw error;
      problems.push(error.message);
      damaged.push(file.path);
    }
  }
  return null;
}
