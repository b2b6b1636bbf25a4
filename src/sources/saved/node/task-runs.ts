import { readdir } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import { pathExists, runFolderNumber, runFoldersIn } from "../../../platform/node/index.ts";
import { taskOfNote } from "../../text/index.ts";
import { carriedRun } from "../packed/carried-files.ts";

/** The paths of a run of own nodes, and of the folder with what they wrote. */
interface RunPaths {
  readonly folder: string;
  readonly run: string;
}

/** A run of one task of the raftos lab. The names of the scripts' files show the task. */
export interface TaskRun extends RunPaths {
  readonly task: number;
}

/**
 * The runs that belong into one report with `newest`: the newest earlier run of each other task. `last` is that
 * of the last task, whose node files count. Never rejects.
 */
export async function runsOfLab(
  newest: RunPaths,
): Promise<{ readonly last: RunPaths; readonly earlier: readonly TaskRun[] }> {
  const task = await taskOfFolder(newest.folder);
  if (task === undefined) return { last: newest, earlier: [] };
  const number = runFolderNumber(basename(resolve(newest.folder)));
  const before = await newestTaskRuns(resolve(newest.folder, "../.."), number);
  const all = [...before.filter((each) => each.task !== task), { ...newest, task }].toSorted(
    (one, other) => one.task - other.task,
  );
  return { last: all.at(-1) ?? newest, earlier: all.slice(0, -1) };
}

/** The newest saved run of each task in a project, among the runs with a number below `before`. Never rejects. */
export async function newestTaskRuns(
  project: string,
  before = Infinity,
): Promise<readonly TaskRun[]> {
  const found = new Map<number, TaskRun>();
  for (const folder of await runFoldersIn(project)) {
    if (runFolderNumber(basename(folder)) >= before) continue;
    const [task, run] = [await taskOfFolder(folder), join(folder, carriedRun)];
    if (task !== undefined && !found.has(task) && (await pathExists(run)))
      found.set(task, { task, folder, run });
  }
  return [...found.values()];
}

async function taskOfFolder(folder: string): Promise<number | undefined> {
  const names = await readdir(folder).catch(() => []);
  const [task, other] = new Set(names.flatMap((name) => taskOfNote(name) ?? []));
  return other === undefined ? task : undefined;
}
