import { textOfBytes } from "../../../cluster/index.ts";
import {
  copiesAmong,
  exampleNames,
  isMembersFile,
  LabFolder,
  nodeOf,
  type LineForm,
} from "../../../sources/files/index.ts";
import { linesFileName, readLines } from "../../../sources/files/node/index.ts";
import { openRunIn, type OpenedRun } from "../../../sources/saved/index.ts";
import type { Evidence } from "../judge.ts";
import { Unreadable, type HeldFile } from "./held-file.ts";
import { listed, type Listing } from "./listing.ts";

/** The data that was read from a submission. */
export interface ReadSubmission extends Evidence {
  /** Notes for the teacher on how the submission was read. */
  readonly remarks: readonly string[];
}

export interface ReadOptions {
  readonly signal?: AbortSignal;
  /**
   * Called with the node files. Answers whether a saved run could add something to them. If not, the run is
   * not read, because it may be long.
   */
  readonly needsRun?: (files: Evidence) => boolean;
  /** The forms of log lines that the teacher has taught. They are tried before those in the submission. */
  readonly forms?: readonly LineForm[];
}

/**
 * Reads the node files of a submission, and a saved run if there is one.
 *
 * @throws Unreadable
 */
export function readSubmission(
  path: string,
  isZip: boolean,
  options: ReadOptions = {},
): Promise<ReadSubmission> {
  return listed(path, isZip, (listing) => readFiles(listing, options));
}

/** Reads one file of a submission. `file` is its path in a `SubmissionPlace`. */
export function readFileIn(path: string, isZip: boolean, file: string): Promise<string> {
  return listed(path, isZip, async ({ files }) => {
    const found = files.find((each) => each.path === file);
    if (found === undefined) throw new Unreadable(`${file} is no longer there.`);
    return textOfBytes(await found.read());
  });
}

/** The paths of all files of a submission, node files first. */
export function pathsIn(path: string, isZip: boolean): Promise<readonly string[]> {
  return listed(path, isZip, ({ files }) => {
    const isOfNode = (file: HeldFile) => nodeOf(nameOf(file)) !== null;
    const inOrder = files.toSorted((one, other) => (one.path < other.path ? -1 : 1));
    return [...inOrder.filter(isOfNode), ...inOrder.filter((file) => !isOfNode(file))].map(
      (file) => file.path,
    );
  });
}

async function readFiles(
  { files, problems }: Listing,
  { signal, needsRun = () => true, forms = [] }: ReadOptions,
): Promise<ReadSubmission> {
  const ofNodes = foldersWithNodes(files);
  // Students who write their own Raft program may give its logs any name.
  const folders = ofNodes.length > 0 ? ofNodes : foldersBy(files, isLog);
  const [chosen] = folders;
  const runs = files.filter(({ path }) => /\.rafttrace$/i.test(path));
  if (chosen === undefined && runs.length === 0) {
    throw new Unreadable(problems[0] ?? whyNothing(files));
  }
  const remarks = [...problems];
  if (chosen !== undefined && folders.length > 1) {
    const place = chosen.path === "" ? "those outside any folder" : `those in ${chosen.path}`;
    const hint = folders.length < severalSubmissions ? "" : ` ${ifSubmissions}`;
    remarks.push(`${folders.length} folders hold node files. Only ${place} were judged.${hint}`);
  }
  const lab =
    chosen === undefined
      ? null
      : await readLab(chosen.files, remarks, await formsFor(chosen, files, forms));
  signal?.throwIfAborted();
  const isKnown = lab !== null && lab.judged.length > 0;
  const evidence = { lab: isKnown ? lab : null, folder: chosen?.path ?? "", run: null };
  const run = isKnown && !needsRun(evidence) ? null : await readRun(runs, remarks, signal);
  if (!isKnown && run === null) {
    if (chosen === undefined) throw new Unreadable(remarks.join(" "));
    if (ofNodes.length === 0) throw new Unreadable(problems[0] ?? whyNothing(files));
    const names = someOf(chosen.files.map(({ path }) => path));
    throw new Unreadable(
      `The name says that a node wrote this file, but Raft Lab can read none of its lines: ${names}.`,
    );
  }
  return { ...evidence, run, remarks };
}

/**
 * One person hardly has this many folders with node files. The teacher has probably chosen a folder that
 * contains the whole class.
 */
const severalSubmissions = 8;
const ifSubmissions = "If each of them is a submission, mark the folder in which they are.";

interface NodeFolder {
  readonly path: string;
  readonly files: readonly HeldFile[];
}

/**
 * The folders that hold node files. The folder with the most node files comes first. If numbers are equal,
 * the folder that lies less deep comes first, and then the larger one.
 */
function foldersWithNodes(files: readonly HeldFile[]): readonly NodeFolder[] {
  const isOfNode = (name: string) => nodeOf(name) !== null;
  const found = foldersBy(files, (name) => isOfNode(name) || isMembersFile(name));
  return found.filter((folder) => folder.files.some((file) => isOfNode(nameOf(file))));
}

function isLog(name: string): boolean {
  return /^[^.].*\.(?:log|out)$/i.test(name);
}

function foldersBy(
  files: readonly HeldFile[],
  isWanted: (name: string) => boolean,
): readonly NodeFolder[] {
  const folders = new Map<string, HeldFile[]>();
  for (const file of files) {
    const name = nameOf(file);
    if (!isWanted(name)) continue;
    const folder = folderOf(file);
    folders.set(folder, [...(folders.get(folder) ?? []), file]);
  }
  const countOf = (folder: NodeFolder) =>
    folder.files.filter((file) => nodeOf(nameOf(file)) !== null).length;
  const bytesOf = (folder: NodeFolder) => folder.files.reduce((sum, { bytes }) => sum + bytes, 0);
  const depthOf = (folder: NodeFolder) => folder.path.split("/").length;
  return Array.from(folders, ([path, held]) => ({ path, files: held })).toSorted(
    (one, other) =>
      countOf(other) - countOf(one) ||
      depthOf(one) - depthOf(other) ||
      bytesOf(other) - bytesOf(one),
  );
}

/**
 * The known forms of log lines: first the teacher's, then those in the nearest `raft-lines.json`. That file
 * may lie in the folder itself, or above it in the submission.
 */
async function formsFor(
  { path }: NodeFolder,
  files: readonly HeldFile[],
  ofTeacher: readonly LineForm[],
): Promise<readonly LineForm[]> {
  const [nearest] = files
    .filter((file) => nameOf(file) === linesFileName && isAbove(folderOf(file), path))
    .toSorted((one, other) => other.path.length - one.path.length);
  if (nearest === undefined) return ofTeacher;
  try {
    return [...ofTeacher, ...readLines(textOfBytes(await nearest.read())).forms];
  } catch (error) {
    if (error instanceof Unreadable) return ofTeacher;
    throw error;
  }
}

function isAbove(folder: string, path: string): boolean {
  return folder === "" || path === folder || path.startsWith(`${folder}/`);
}

/** The same limit as in the language server. */
const mostNodeFiles = 400;

async function readLab(
  files: readonly HeldFile[],
  remarks: string[],
  forms: readonly LineForm[],
): Promise<LabFolder> {
  const copies = copiesAmong(files.map(nameOf));
  const lab = new LabFolder();
  lab.forms = forms;
  let problem: Unreadable | undefined;
  for (const file of files.slice(0, mostNodeFiles)) {
    const name = nameOf(file);
    if (copies.has(name)) continue;
    try {
      lab.set(name, textOfBytes(await file.read()));
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      problem = error;
      remarks.push(error.message);
    }
  }
  if (problem !== undefined && lab.files.length === 0) throw problem;
  return lab;
}

/** Reads the largest saved run, because it usually tells the most. */
async function readRun(
  files: readonly HeldFile[],
  remarks: string[],
  signal: AbortSignal | undefined,
): Promise<{ readonly file: string; readonly opened: OpenedRun } | null> {
  const [file] = files.toSorted((one, other) => other.bytes - one.bytes);
  if (file === undefined) return null;
  try {
    const opened = await openRunIn(await file.read(), signal === undefined ? {} : { signal });
    if (opened.kind === "run") return { file: file.path, opened };
    remarks.push(`${file.path} holds no run that can be read. ${opened.problem.text}`);
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    remarks.push(error.message);
  }
  return null;
}

/** Says why the submission contains nothing that can be judged. */
function whyNothing(files: readonly HeldFile[]): string {
  if (files.length === 0) return "The submission is empty.";
  const archive = files.find(({ path }) => unreadArchives.test(path));
  if (archive !== undefined) return archiveProblem(archive.path);
  const [example] = exampleNames;
  return `No file of a node is here, such as ${example}. The submission holds ${someOf(files.map(({ path }) => path))}.`;
}

/** Archives that Raft Lab recognises but cannot open. */
export const unreadArchives = /\.(?:rar|7z|tar|tgz|gz|bz2|xz|zst)$/i;

export function archiveProblem(name: string): string {
  const ending = name.slice(name.lastIndexOf(".")).toLowerCase();
  return `${name} cannot be read, because it is a ${ending} file. Unpack it here, or ask for a zip.`;
}

function someOf(names: readonly string[]): string {
  const shown = names.slice(0, 3).join(", ");
  return names.length <= 3 ? shown : `${shown} and ${names.length - 3} more`;
}

function folderOf(file: HeldFile): string {
  return file.path.slice(0, Math.max(0, file.path.length - nameOf(file).length - 1));
}

function nameOf({ path }: HeldFile): string {
  return path.slice(path.lastIndexOf("/") + 1);
}
