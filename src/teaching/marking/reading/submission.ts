import { textOfBytes } from "../../../cluster/index.ts";
import { copiesAmong, LabFolder, type LineForm } from "../../../sources/files/index.ts";
import { linesFileName, readLines } from "../../../sources/files/node/index.ts";
import { openRunIn } from "../../../sources/saved/index.ts";
import { isRun } from "../file-types.ts";
import type { Evidence } from "../judge.ts";
import { folderOf, nameOf, Unreadable, type Budget, type HeldFile } from "./held-file.ts";
import { foldersWithLogs, foldersWithNodes, type NodeFolder } from "./node-folders.ts";
import { someOf } from "./why-nothing.ts";

/** What was read from some files of a submission. Without a lab and a run, nothing can be judged. */
export interface ReadFiles extends Evidence {
  /** A sentence for each file that could not be read, or only in part. */
  readonly problems: readonly string[];
  /** Notes for the teacher on how the files were read. */
  readonly remarks: readonly string[];
  /** The submission's own `raft-lines.json`, and the same files as they are read without it. */
  readonly ownLines: { readonly file: string; readonly without: () => LabFolder | null } | null;
}

export interface ReadOptions {
  /**
   * Called with the node files. Answers whether a saved run could add something to them. If not, the run is
   * not read, because it may be long.
   */
  readonly needsRun: (files: Evidence) => boolean;
  /** The forms of log lines that the teacher has taught. They are tried before those in the submission. */
  readonly forms: readonly LineForm[];
  readonly budget: Budget;
}

/** Reads the node files of one folder among these files, and a saved run if there is one. */
export async function readFiles(
  files: readonly HeldFile[],
  { needsRun, forms, budget }: ReadOptions,
): Promise<ReadFiles> {
  const ofNodes = foldersWithNodes(files);
  const folders = ofNodes.length > 0 ? ofNodes : foldersWithLogs(files);
  const [chosen = { path: "", files: [] }] = folders;
  const problems: string[] = [];
  const texts = await textsOf(chosen, budget, problems);
  const own = texts.size === 0 ? undefined : await ownLinesFor(chosen, files);
  const lab = labOf(texts, [...forms, ...(own?.forms ?? [])]);
  if (lab === null && ofNodes.length > 0 && texts.size > 0) {
    problems.push(`Raft Lab cannot read any line of ${someOf([...texts.keys()])}.`);
  }
  const evidence = { lab, folder: chosen.path, run: null };
  return {
    ...evidence,
    run: lab === null || needsRun(evidence) ? await readRun(files, problems) : null,
    problems,
    remarks: lab === null || folders.length === 1 ? [] : [choiceText(chosen, folders.length)],
    ownLines: own === undefined ? null : { file: own.file, without: () => labOf(texts, forms) },
  };
}

function choiceText({ path }: NodeFolder, count: number): string {
  const place = path === "" ? "those at the top" : `those in ${path}`;
  const hint =
    count < severalSubmissions ? "" : " If each is a submission, mark the folder that holds them.";
  return `${count} folders hold node files. Only ${place} were judged.${hint}`;
}

/**
 * One person hardly has this many folders with node files. The teacher has probably chosen a folder that
 * contains the whole class.
 */
const severalSubmissions = 8;

/** The forms in the nearest `raft-lines.json`: in the folder itself, or above it in the submission. */
async function ownLinesFor(
  { path }: NodeFolder,
  files: readonly HeldFile[],
): Promise<{ readonly file: string; readonly forms: readonly LineForm[] } | undefined> {
  const [nearest] = files
    .filter((file) => nameOf(file) === linesFileName && isAbove(folderOf(file), path))
    .toSorted((one, other) => other.path.length - one.path.length);
  if (nearest === undefined) return undefined;
  try {
    return { file: nearest.path, forms: readLines(textOfBytes(await nearest.read())).forms };
  } catch (error) {
    if (error instanceof Unreadable) return undefined;
    throw error;
  }
}

function isAbove(folder: string, path: string): boolean {
  return folder === "" || path === folder || path.startsWith(`${folder}/`);
}

/** The same limit as in the language server. */
const mostNodeFiles = 400;

/** The texts of a folder's files, by name. Of several copies of a file, only one is read. */
async function textsOf(
  { files }: NodeFolder,
  budget: Budget,
  problems: string[],
): Promise<ReadonlyMap<string, string>> {
  if (files.length > mostNodeFiles) {
    problems.push(`Only ${mostNodeFiles} of the ${files.length} node files were read.`);
  }
  const copies = copiesAmong(files.map(nameOf));
  const texts = new Map<string, string>();
  for (const file of files.slice(0, mostNodeFiles)) {
    if (copies.has(nameOf(file))) continue;
    try {
      const bytes = await file.read();
      budget.takeLines(file.path, bytes);
      texts.set(nameOf(file), textOfBytes(bytes));
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      problems.push(error.message);
    }
  }
  return texts;
}

/** Null if none of the files can be judged. */
function labOf(texts: ReadonlyMap<string, string>, forms: readonly LineForm[]): LabFolder | null {
  const lab = new LabFolder();
  lab.forms = forms;
  for (const [name, text] of texts) lab.set(name, text);
  return lab.judged.length > 0 ? lab : null;
}

/** Reads the largest saved run that can be read, because it usually tells the most. */
async function readRun(files: readonly HeldFile[], problems: string[]): Promise<Evidence["run"]> {
  const runs = files.filter(({ path }) => isRun(path));
  for (const file of runs.toSorted((one, other) => other.bytes - one.bytes)) {
    try {
      const opened = await openRunIn(await file.read());
      if (opened.problem !== null) problems.push(`${file.path}: ${opened.problem.text}`);
      if (opened.kind === "run") return { file: file.path, opened };
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      problems.push(error.message);
    }
  }
  return null;
}
