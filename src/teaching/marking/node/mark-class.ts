import type { Dirent } from "node:fs";
import { readdir, readFile, stat } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { textOfBytes } from "../../../cluster/index.ts";
import { LabFolder, nodeOf, type LineForm } from "../../../sources/files/index.ts";
import { taughtLines } from "../../../sources/files/node/index.ts";
import { judgeEvidence, type Evidence } from "../judge.ts";
import { likenessesIn, traitsOf, type Traits } from "../likeness.ts";
import type { MarkedClass, MarkedSubmission } from "../marked.ts";
import { peopleIn, peopleListed } from "../person.ts";
import { isPassedOver } from "./folder-files.ts";
import { Unreadable } from "../reading/held-file.ts";
import { archiveProblem, readSubmission, unreadArchives } from "../reading/submission.ts";
import type { Task } from "../task.ts";

export interface MarkOptions {
  /** The paths of the hand-out are relative to this folder. */
  readonly taskFolder?: string;
  readonly signal?: AbortSignal;
  /** Called with the number of submissions that are marked, and the number of all submissions. */
  readonly progress?: (done: number, all: number) => void;
}

/**
 * Marks each folder and each zip that lies directly in the folder of a class.
 *
 * @throws the error of the file system if that folder cannot be read
 */
export async function markClass(
  folder: string,
  task: Task,
  options: MarkOptions = {},
): Promise<MarkedClass> {
  const { signal, progress = () => {} } = options;
  const handout = task.handout.map((path) => resolve(options.taskFolder ?? folder, path));
  const entries = (await readdir(folder, { withFileTypes: true })).filter(
    ({ name }) => !isPassedOver(name) && !handout.includes(resolve(folder, name)),
  );
  const names = submissionsAmong(entries);
  const people = peopleIn(names, await listedPeople(folder));
  const forms = (await taughtLines(folder))?.forms ?? [];
  const submissions: MarkedSubmission[] = [];
  const traits = new Map<string, Traits>();
  for (const [done, name] of names.entries()) {
    signal?.throwIfAborted();
    progress(done, names.length);
    const marked = await markOne(join(folder, name), task, forms, signal);
    if (marked.traits !== null) traits.set(name, marked.traits);
    submissions.push({ ...marked.submission, name: people.get(name) ?? name });
  }
  progress(names.length, names.length);
  const known = await Promise.all(handout.map((path) => traitsOfHandout(path)));
  const missing = handout.filter((_, at) => known[at] === undefined);
  const loose = looseFiles(entries, names);
  return {
    task,
    submissions,
    likenesses: likenessesIn(
      traits,
      known.flatMap((each) => each ?? []),
    ),
    notes: [
      ...missing.map((path) => `The task names a hand-out that cannot be read: ${path}.`),
      ...(loose.length === 0 ? [] : [looseText(loose)]),
    ],
  };
}

/** Marks one submission: a folder or a zip. */
export async function markSubmission(path: string, task: Task): Promise<MarkedSubmission> {
  const forms = (await taughtLines(dirname(resolve(path))))?.forms ?? [];
  return (await markOne(path, task, forms)).submission;
}

interface MarkedOne {
  readonly submission: MarkedSubmission;
  readonly traits: Traits | null;
}

async function markOne(
  path: string,
  task: Task,
  forms: readonly LineForm[],
  signal?: AbortSignal,
): Promise<MarkedOne> {
  const folder = basename(path);
  const most = task.requirements.reduce((sum, { points }) => sum + points, 0);
  const about = { name: folder, folder, most };
  try {
    if (unreadArchives.test(folder)) throw new Unreadable(archiveProblem(folder));
    const needsRun = (files: Evidence) =>
      judgeEvidence(files, task).requirements.some(({ verdict }) => verdict !== "met");
    const options = { needsRun, forms, ...(signal && { signal }) };
    const read = await readSubmission(path, isZip(folder), options);
    const { requirements, uncounted } = judgeEvidence(read, task);
    return {
      submission: {
        ...about,
        points: requirements.reduce((sum, { points }) => sum + points, 0),
        requirements,
        problem: null,
        remarks: read.remarks,
        uncounted,
      },
      traits: read.lab === null ? null : traitsOf(read.lab),
    };
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    const problem = error.message;
    return {
      submission: { ...about, points: 0, requirements: [], problem, remarks: [], uncounted: [] },
      traits: null,
    };
  }
}

export function isZip(name: string): boolean {
  return /\.zip$/i.test(name);
}

/** The names of all submissions: folders, zips, and archives that Raft Lab recognises but cannot open. */
function submissionsAmong(entries: readonly Dirent[]): readonly string[] {
  return entries
    .filter((entry) => {
      const isArchive = isZip(entry.name) || unreadArchives.test(entry.name);
      return entry.isDirectory() || (entry.isFile() && isArchive);
    })
    .map(({ name }) => name)
    .toSorted(new Intl.Collator(undefined, { numeric: true }).compare);
}

/**
 * Files that somebody handed in without a folder or a zip. Canvas puts such files beside the zips of other
 * students, and writes the name of the student before the name of the file.
 */
function looseFiles(entries: readonly Dirent[], submissions: readonly string[]): readonly string[] {
  const personIn = (name: string) => /^[^_]{1,200}_(?:LATE_)?\d+_(?=\d+_)/.exec(name)?.[0];
  const people = new Set(submissions.map(personIn));
  return entries
    .filter((entry) => entry.isFile() && !submissions.includes(entry.name))
    .map(({ name }) => name)
    .filter((name) => {
      const person = personIn(name);
      return person === undefined ? nodeOf(name) !== null : !people.has(person);
    });
}

function looseText(files: readonly string[]): string {
  const [first = ""] = files;
  const these =
    files.length === 1 ? `${first} lies` : `${first} and ${files.length - 1} more files lie`;
  return `${these} outside any submission. Put the files of each person into a folder.`;
}

async function listedPeople(folder: string): Promise<ReadonlyMap<string, string>> {
  const list = join(folder, "submission_metadata.yml");
  const { size } = await stat(list).catch(() => ({ size: 0 }));
  return size === 0 || size > mostListBytes
    ? new Map()
    : peopleListed(await readFile(list, "utf8"));
}

const mostListBytes = 20 * 1024 * 1024;

/**
 * Reads what was given to everybody, so that it does not count as a copy; undefined if `path` does not exist.
 */
async function traitsOfHandout(path: string): Promise<readonly Traits[] | undefined> {
  const found = await stat(path).catch(() => undefined);
  if (found === undefined) return undefined;
  try {
    if (found.isDirectory() || isZip(path)) {
      const { lab } = await readSubmission(path, isZip(path));
      return lab === null ? [] : [traitsOf(lab)];
    }
    const lab = new LabFolder();
    lab.set(basename(path), textOfBytes(await readFile(path)));
    return [traitsOf(lab)];
  } catch (error) {
    // A hand-out without node files cannot be the reason why submissions are alike.
    if (error instanceof Unreadable) return [];
    throw error;
  }
}
