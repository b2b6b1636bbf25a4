import { realpath, stat } from "node:fs/promises";
import { basename, dirname, resolve } from "node:path";
import type { ThreadSpec } from "../../../../platform/node/index.ts";
import { invariant } from "../../../../raft/index.ts";
import type { LineForm } from "../../../../sources/other-logs/index.ts";
import { findLinesFile, findProjectLinesFile } from "../../../../sources/node-files/disk/index.ts";
import { isCustomPuzzle } from "../../answers/index.ts";
import { isZip } from "../file-types.ts";
import { commonRunNotes, findDuplicateRuns, type RunFingerprint } from "../duplicate-runs.ts";
import {
  markOneSubmission,
  unassignedPracticeNote,
  type MarkingConfig,
  type MarkingResult,
  type StoredSubmissionInput,
} from "../mark-one-submission.ts";
import type { MarkedClass, MarkedSubmission } from "../marked-submission.ts";
import { remarksOnNames, withNameRemarks } from "../name-remarks.ts";
import { duplicateReportNotes } from "../duplicate-reports.ts";
import type { SubmissionInput } from "../group-submissions.ts";
import { formatTruncatedList } from "../reading/unmarkable-reason.ts";
import { possibleCopiesIn } from "../results/summary.ts";
import { separateStudents } from "../separate-students.ts";
import { defaultTask, type Task } from "../task.ts";
import { readClassFolder } from "./class-folder.ts";
import { markInWorker } from "./mark-in-worker.ts";

export interface MarkOptions {
  /** The folder of the task file. A `raft-lines.json` may lie there, and the paths of the hand-out start there. */
  readonly taskFolder?: string | undefined;
  /** Files in the class's folder that are no submissions, such as the task and the results. */
  readonly ownFiles?: readonly string[];
  /** A thread that does `markSubmissionsJob`. Without it, one submission could use up the caller's memory. */
  readonly thread?: ThreadSpec | undefined;
  readonly signal?: AbortSignal;
  /** Called with the number of submissions that are marked, and the number of all submissions. */
  readonly progress?: (done: number, all: number) => void;
}

/**
 * Marks everybody who has a folder or a file directly in the folder of a class.
 *
 * @throws the error of the file system if that folder cannot be read
 */
export async function markClass(
  folder: string,
  task: Task,
  options: MarkOptions = {},
): Promise<MarkedClass> {
  const { taskFolder, ownFiles = [], progress = () => {} } = options;
  const handout = task.handout.map((path) => resolve(taskFolder ?? folder, path));
  const own = [
    ...handout,
    ...customPuzzlesOf(task, taskFolder ?? folder),
    ...ownFiles.map((path) => resolve(path)),
  ];
  const { notes, strays, ...found } = await readClassFolder(folder, own);
  const { forms, problems } = await teacherLines(folder, taskFolder);
  const inFolder = (inputs: readonly SubmissionInput[]) =>
    inputs.map((input) => ({ ...input, root: folder }));
  const config = { task, forms };
  const given = await readHandout(handout, config, options);
  const stored = inFolder(
    await separateStudents(found, given.fingerprints, (inputs) =>
      markEach(inFolder(inputs), config, options),
    ),
  );
  progress(0, stored.length);
  const marked = await markEach(
    stored,
    { ...config, handout: given.fingerprints },
    options,
    (done) => {
      progress(done, stored.length);
    },
  );
  const fingerprints = new Map(marked.map((each) => [each.submission.folder, each.fingerprints]));
  const lacksTask =
    task === defaultTask &&
    marked.some(({ submission }) => submission.remarks.includes(unassignedPracticeNote));
  const rows = withNameRemarks(marked.map(({ submission }) => submission));
  const likenesses = findDuplicateRuns(fingerprints, given.fingerprints);
  const copies = possibleCopiesIn({ submissions: rows, likenesses });
  const submissions = rows.map((row) => {
    const others = copies.get(row.folder);
    if (others === undefined) return row;
    const remark = `Possible copy: the same run as ${formatTruncatedList(others)}.`;
    return { ...row, remarks: [remark, ...row.remarks] };
  });
  return {
    task,
    submissions,
    ...(strays.length > 0 && { strays }),
    likenesses,
    notes: [
      ...(lacksTask ? [noTask] : []),
      ...problems,
      ...given.problems,
      ...commonRunNotes(fingerprints, given.fingerprints),
      ...duplicateReportNotes(submissions),
      ...notes,
    ],
  };
}

const noTask =
  "This folder has no lab.jsonc, so no puzzle or question was marked. Put your task and your own puzzles into it.";

/** Marks one submission: a folder, a zip, a report or a saved run. */
export async function markSubmission(
  path: string,
  task: Task,
  options: Pick<MarkOptions, "taskFolder" | "thread"> = {},
): Promise<MarkedSubmission> {
  const { forms, problems } = await teacherLines(dirname(resolve(path)), options.taskFolder);
  const [marked] = await markEach([await submissionInputAt(path)], { task, forms }, options);
  invariant(marked !== undefined, "every submission gets a result");
  const { submission } = marked;
  const remarks = [...submission.remarks, ...remarksOnNames(submission, null), ...problems];
  return { ...submission, remarks };
}

/** The teacher's puzzles beside the task, and the folders there that hold some. They are no submissions. */
function customPuzzlesOf({ practice }: Task, taskFolder: string): readonly string[] {
  const own = practice?.puzzles.filter(({ id }) => isCustomPuzzle(id)) ?? [];
  return own.map(({ id }) => resolve(taskFolder, id.split("/")[1] ?? id));
}

async function markEach(
  inputs: readonly StoredSubmissionInput[],
  config: MarkingConfig,
  { thread, signal }: MarkOptions,
  onProgress: (done: number) => void = () => {},
): Promise<readonly MarkingResult[]> {
  const all: MarkingResult[] = [];
  const onResult = (marked: MarkingResult) => onProgress(all.push(marked));
  if (thread !== undefined) await markInWorker({ inputs, config }, { thread, signal }, onResult);
  else {
    for (const input of inputs) {
      signal?.throwIfAborted();
      onResult(await markOneSubmission(input, config));
    }
  }
  return all;
}

/** The user has named this path. So it may be a link. */
export async function submissionInputAt(path: string): Promise<StoredSubmissionInput> {
  const folder = basename(path);
  const real = await realpath(path).catch(() => resolve(path));
  const isFile = (await stat(real).catch(() => undefined))?.isFile() ?? false;
  const uploads = [{ name: basename(real), at: isFile && !isZip(folder) ? folder : "" }];
  return { name: folder, folder, uploads, isNamed: true, root: dirname(real) };
}

/** The forms in the `raft-lines.json` beside the task, and then those in or above the folder of the class. */
async function teacherLines(
  folder: string,
  taskFolder: string | undefined,
): Promise<{ readonly forms: readonly LineForm[]; readonly problems: readonly string[] }> {
  const ofTask = taskFolder === undefined ? null : await findLinesFile(taskFolder, taskFolder);
  const ofClass = await findProjectLinesFile(folder);
  const found = [ofTask, ofClass?.path === ofTask?.path ? null : ofClass].flatMap(
    (each) => each ?? [],
  );
  return {
    forms: found.flatMap(({ forms }) => forms),
    problems: found.flatMap(({ path, problems: [first] }) =>
      first === undefined ? [] : `${path}:${first.range.start.line + 1}: ${first.message}`,
    ),
  };
}

/** Reads what was given to everybody, so that it does not count as a copy. */
async function readHandout(
  paths: readonly string[],
  config: MarkingConfig,
  options: MarkOptions,
): Promise<{
  readonly fingerprints: readonly RunFingerprint[];
  readonly problems: readonly string[];
}> {
  const found = await Promise.all(paths.map((path) => stat(path).catch(() => undefined)));
  const inputs = await Promise.all(paths.filter((_, at) => found[at]).map(submissionInputAt));
  const marked = await markEach(inputs, config, options);
  return {
    fingerprints: marked.flatMap(({ fingerprints }) => fingerprints),
    problems: paths
      .filter((_, at) => found[at] === undefined)
      .map((path) => `The task names a hand-out that cannot be read: ${path}.`),
  };
}
