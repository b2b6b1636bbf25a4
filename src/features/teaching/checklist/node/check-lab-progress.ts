import { stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { isNotFoundError } from "../../../../platform/node/index.ts";
import { hasRaftosViolation } from "../../../../rules/index.ts";
import {
  condensedProblems,
  isBlankLastLine,
  type FolderView,
  type LabFolder,
} from "../../../../sources/node-files/index.ts";
import { findEditedFiles } from "../../../../sources/live/index.ts";
import {
  listClusterHistoryFiles,
  openClusterHistory,
  openRun,
  readClusterId,
} from "../../../../sources/saved/index.ts";
import { answersFileName, noAnswers } from "../../answers/index.ts";
import { readAnswersFile } from "../../answers/node/index.ts";
import {
  checkSubmission,
  showsRuleViolation,
  type MarkedRequirement,
  type Task,
} from "../../marking/index.ts";
import { checkPracticeAnswers, findTask, openTask } from "../../marking/node/index.ts";
import { logLagsIn, nameOfNode, withNamesOfRun } from "../../report/index.ts";
import { readReportSource } from "../../report/node/index.ts";
import { asksAboutCatchUp, catchUpInRuns, isStillTrue, type KnownCatchUp } from "../catch-up.ts";
import { isFindingInFiles } from "../files-step-status.ts";
import type { FileError, LabProgress } from "../progress.ts";
import { defaultLabTask } from "../steps.ts";
import { readReportProgress } from "./report-progress.ts";

/** The paths of a student's work. None of them has to exist. */
export interface LabWorkPaths {
  /** The folder in which the teacher's task may lie. */
  readonly workspace: string | null;
  /** The folder of the nodes. */
  readonly folder: string;
  /** The newest run in this workspace. It counts only if the folder has kept no runs of its own. */
  readonly run: string;
  /** True if `run` is known to be of another cluster than `folder`. Then it does not count. */
  readonly isRunOfOtherCluster?: boolean;
  readonly report: string;
  /** True if the run is one of a student's own nodes. Then `folder` counts only with `hasOwnFiles`. */
  readonly isOwnProgram?: boolean;
  /** True if `folder` has what the student's own nodes wrote in that run. */
  readonly hasOwnFiles?: boolean;
  /** In the raftos lab: the runs of the tasks before that of `run`. */
  readonly earlierRuns?: readonly string[];
  /** From the last check. Each check has a new thread, which remembers nothing. */
  readonly knownCatchUp?: KnownCatchUp | undefined;
}

/** Checks a lab as `raft-lab mark` would. It reads whole files, so call it in a thread. */
export async function checkLabProgress(paths: LabWorkPaths): Promise<LabProgress> {
  const { task, taskFile } = await taskIn(paths.workspace);
  const { isOwnProgram = false } = paths;
  const lab = isOwnProgram && paths.hasOwnFiles !== true ? null : await labIn(paths.folder);
  const ofFiles = checkSubmission({ lab, folder: "", run: null }, task).requirements;
  // As in the marking, the runs are read only if they can add something, because that takes longer.
  const needsRuns = lab !== null && ofFiles.some(({ verdict }) => verdict !== "met");
  const needsCatchUp = lab !== null && !isOwnProgram && asksAboutCatchUp(task);
  const kept = needsRuns || needsCatchUp ? await listClusterHistoryFiles(paths.folder) : [];
  const files = kept.map(({ name, bytes, cluster }) => ({ name, bytes, cluster }));
  const { knownCatchUp: last } = paths;
  const known = last !== undefined && isStillTrue(last, files) ? last : undefined;
  const { parts } = await openClusterHistory(needsRuns || known === undefined ? kept : []);
  const clusterHistory = needsRuns
    ? parts.map(({ file, opened }) => ({ file: file.name, opened }))
    : [];
  // The files show everything but a partition and a lost majority.
  const needsLast =
    needsRuns &&
    clusterHistory.length === 0 &&
    paths.isRunOfOtherCluster !== true &&
    task.requirements.some(({ id }) => id === "partition" || id === "majority");
  const opened = needsLast || isOwnProgram ? await openRun(paths.run).catch(unlessAbsent) : null;
  const run = opened && { file: basename(paths.run), opened };
  const earlierTasks = await runsAt(paths.earlierRuns ?? []);
  const isRaftosAtFault = [opened, ...earlierTasks.map((each) => each.opened)].some(
    (each) => each?.kind === "run" && hasRaftosViolation(each.about?.run, each.history.findings),
  );
  const edited = ofFiles.some(showsRuleViolation) ? await findEditedFiles(paths.folder) : [];
  const requirements = [
    ...checkSubmission({ lab, folder: "", run, clusterHistory, earlierTasks, edited }, task)
      .requirements,
    ...(await practiceIn(paths.workspace, task)),
  ];
  // raftos rewrites its files in place, so our copies may seem to contradict each other while it runs.
  const doErrorsCount = !isOwnProgram || requirements.some(isFindingInFiles);
  const runs = parts.length > 0 ? parts : [{ opened, isAfterGap: false }];
  const knownCatchUp = needsCatchUp
    ? (known ?? { catchUp: catchUpInRuns(runs), files })
    : undefined;
  const cluster = isOwnProgram ? undefined : await readClusterId(paths.folder);
  const written = await readReportProgress(paths.report, task, cluster);
  const members = opened?.kind === "run" && isOwnProgram ? opened.members : [];
  const view = lab && withNamesOfRun(lab.view(), members);
  return {
    task,
    taskFile,
    hasBegun: lab !== null || run !== null,
    requirements: view === null ? requirements : requirements.map((each) => withNames(each, view)),
    cluster,
    logs: lab?.view().logs.map(({ file }) => file) ?? [],
    lags: view === null ? [] : logLagsIn(view),
    catchUp: knownCatchUp?.catchUp,
    knownCatchUp,
    fileError: lab !== null && doErrorsCount ? fileErrorIn(lab, edited) : undefined,
    isRaftosAtFault,
    ...written,
  };
}

/** The marking names a node as its files do. A finding quotes the files, so it stays as it is. */
function withNames(requirement: MarkedRequirement, view: FolderView): MarkedRequirement {
  if (showsRuleViolation(requirement)) return requirement;
  const { shortfall } = requirement;
  const words = requirement.reason.split(/(\.? |,|\.$)/);
  const reason = words.map((word) => view.names.get(word) ?? word).join("");
  if (shortfall === undefined || !("node" in shortfall)) return { ...requirement, reason };
  const node = nameOfNode(shortfall.node, view);
  return { ...requirement, reason, shortfall: { ...shortfall, node } };
}

async function runsAt(paths: readonly string[]) {
  const runs = [];
  for (const path of paths) {
    const opened = await openRun(path).catch(unlessAbsent);
    if (opened?.kind === "run") runs.push({ file: basename(path), opened });
  }
  return runs;
}

/** The error that the editor would show. If several files have one, an edited file comes first. */
function fileErrorIn(lab: LabFolder, edited: readonly string[]): FileError | undefined {
  const problems = [...condensedProblems(lab).values()].flat();
  const errors = problems.filter((each) => each.severity === "error" && !isBlankLastLine(each));
  const error = errors.find(({ at }) => edited.includes(at.file)) ?? errors[0];
  return error && { file: error.at.file, line: error.at.range.start.line + 1, text: error.fact };
}

async function practiceIn(
  workspace: string | null,
  { practice }: Task,
): Promise<readonly MarkedRequirement[]> {
  if (workspace === null || practice === undefined) return [];
  const file = await readAnswersFile(join(workspace, answersFileName));
  const read = file?.read ?? { kind: "answers", answers: noAnswers, problems: [] };
  return [checkPracticeAnswers(read, practice)];
}

/** Reads the same files that a report would carry; null if there are none. */
async function labIn(folder: string): Promise<LabFolder | null> {
  if ((await stat(folder).catch(unlessAbsent))?.isDirectory() !== true) return null;
  const found = await readReportSource(folder, null, {});
  if (found.kind === "unreadable") throw new Error(found.reason);
  return found.kind === "source" && found.lab.checked.length > 0 ? found.lab : null;
}

async function taskIn(workspace: string | null): Promise<Pick<LabProgress, "task" | "taskFile">> {
  const file = workspace === null ? undefined : await findTask(workspace);
  if (file === undefined) return { task: defaultLabTask, taskFile: null };
  const { path } = file;
  const name = basename(path);
  const withDefaultTask = (problem: string) => ({
    task: defaultLabTask,
    taskFile: { path, name, problem },
  });
  if (file.problem !== null) return withDefaultTask(`${file.problem.replace(path, name)}.`);
  const read = await openTask(file);
  if (read.kind === "task") return { task: read.task, taskFile: { path, name, problem: null } };
  const [first] = read.problems;
  return withDefaultTask(`${name}, line ${first?.line}: ${first?.text}`);
}

function unlessAbsent(error: unknown): null {
  if (isNotFoundError(error)) return null;
  throw error;
}
