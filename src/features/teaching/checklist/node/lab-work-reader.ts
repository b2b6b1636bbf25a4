import { stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { isNotFoundError } from "../../../../platform/node/index.ts";
import { findEditedFiles } from "../../../../sources/live/index.ts";
import type { LabFolder } from "../../../../sources/node-files/index.ts";
import { openRun, readClusterId } from "../../../../sources/saved/index.ts";
import { answersFileName, noAnswers } from "../../answers/index.ts";
import { readAnswersFile } from "../../answers/node/index.ts";
import {
  markEvidence,
  showsRuleViolation,
  type MarkedRequirement,
  type RunInFile,
  type Task,
} from "../../marking/index.ts";
import { checkPracticeAnswers, findTask, openTask } from "../../marking/node/index.ts";
import { readReportSource } from "../../report/node/index.ts";
import { nodeWorkOf, type LabWork, type NodeWork } from "../lab-work.ts";
import type { LabProgress } from "../progress.ts";
import { defaultLabTask } from "../steps.ts";
import { ClusterFilesReader } from "./cluster-files-reader.ts";
import { FileCache } from "./file-cache.ts";
import { readReportProgress } from "./report-progress.ts";

/** The paths of a student's work. None of them has to exist. */
export interface LabWorkPaths {
  /** The folder in which the teacher's task may lie. */
  readonly workspace: string | null;
  /** The folder of the nodes. */
  readonly folder: string;
  /** The newest run in this workspace. It counts only if the folder has kept no runs of its own. */
  readonly run: string;
  readonly hasKeptRuns?: boolean;
  /** True if `run` is known to be of another cluster than `folder`. Then it does not count. */
  readonly isRunOfOtherCluster?: boolean;
  readonly report: string;
  /** True if the run is one of a student's own nodes. Then `folder` counts only with `hasOwnFiles`. */
  readonly isOwnProgram?: boolean;
  /** True if `folder` has what the student's own nodes wrote in that run. */
  readonly hasOwnFiles?: boolean;
  /** In the raftos lab: the runs of the tasks before that of `run`. */
  readonly earlierRuns?: readonly string[];
}

/**
 * Reads a student's files again and again, but each only when it has changed. It checks whole files, so use it in a
 * thread. It does not read the runs that a cluster has kept.
 */
export class LabWorkReader {
  readonly #practice = new FileCache<MarkedRequirement>(({ place }) => place !== null);
  readonly #report = new FileCache<Pick<LabProgress, "report" | "answers">>(
    ({ report }) => report?.met.length !== 0,
  );
  readonly #lastRun = new FileCache<Awaited<ReturnType<typeof runAt>>>();
  readonly #earlierRuns = new FileCache<readonly RunInFile[]>();
  #checked: { readonly inputs: readonly unknown[]; readonly work: NodeWork } | undefined;
  #clusterFiles: ClusterFilesReader | undefined;

  /** Calls must not overlap. */
  async read(paths: LabWorkPaths): Promise<LabWork> {
    const { workspace, folder, report, isOwnProgram = false } = paths;
    const { task, taskFile } = await taskIn(workspace);
    const cluster = isOwnProgram ? undefined : await readClusterId(folder);
    const ofNodes = await this.#readNodeWork(paths, task, cluster !== undefined);
    const practice = await this.#readPractice(workspace, task);
    const written = await this.#report.get([report], [task, cluster], () =>
      readReportProgress(report, task, cluster),
    );
    return { task, taskFile, cluster, isOwnProgram, practice, ...ofNodes, ...written };
  }

  async #readNodeWork(paths: LabWorkPaths, task: Task, isOurs: boolean): Promise<NodeWork> {
    const { isOwnProgram = false, earlierRuns = [] } = paths;
    const hasFiles = !isOwnProgram || paths.hasOwnFiles === true;
    const lab = hasFiles ? await this.#readFiles(paths.folder, isOurs) : null;
    // The files show everything but a partition and a lost majority.
    const needsLast =
      lab !== null &&
      paths.hasKeptRuns !== true &&
      paths.isRunOfOtherCluster !== true &&
      task.requirements.some(({ id }) => id === "partition" || id === "majority");
    const run =
      needsLast || isOwnProgram
        ? await this.#lastRun.get([paths.run], null, () => runAt(paths.run))
        : null;
    const earlierTasks = await this.#earlierRuns.get(earlierRuns, null, () => runsAt(earlierRuns));
    const inputs = [lab?.analysis(), run, earlierTasks, isOwnProgram, JSON.stringify(task)];
    if (this.#checked?.inputs.every((each, at) => each === inputs[at])) return this.#checked.work;
    let work = nodeWorkOf({ lab, run, earlierTasks }, task, isOwnProgram);
    if (lab !== null && markEvidence(work.evidence, undefined, task).some(showsRuleViolation)) {
      const edited = await findEditedFiles(paths.folder);
      work = nodeWorkOf({ lab, run, earlierTasks, edited }, task, isOwnProgram);
    }
    this.#checked = { inputs, work };
    return work;
  }

  /** Reads the same files that a report would carry; null if there are none. */
  async #readFiles(folder: string, isOurs: boolean): Promise<LabFolder | null> {
    if (!isOurs) return labIn(folder);
    if (this.#clusterFiles?.folder !== folder) this.#clusterFiles = new ClusterFilesReader(folder);
    const lab = await this.#clusterFiles.read();
    return lab.checked.length > 0 ? lab : null;
  }

  async #readPractice(
    workspace: string | null,
    { practice }: Task,
  ): Promise<MarkedRequirement | undefined> {
    if (workspace === null || practice === undefined) return undefined;
    const path = join(workspace, answersFileName);
    return this.#practice.get([path], practice, async () => {
      const file = await readAnswersFile(path);
      const read = file?.read ?? { kind: "answers", answers: noAnswers, problems: [] };
      return checkPracticeAnswers(read, practice);
    });
  }
}

async function runAt(path: string) {
  const opened = await openRun(path).catch(unlessAbsent);
  return opened && { file: basename(path), opened };
}

async function runsAt(paths: readonly string[]): Promise<readonly RunInFile[]> {
  const runs = [];
  for (const path of paths) {
    const run = await runAt(path);
    if (run?.opened.kind === "run") runs.push({ file: run.file, opened: run.opened });
  }
  return runs;
}

/** The files of another program may have other names, or lie in a folder below this one. */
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
