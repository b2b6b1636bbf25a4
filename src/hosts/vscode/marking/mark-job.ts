import type { Job } from "../../../platform/node/index.ts";
import {
  findTask,
  markClass,
  readTask,
  usualTask,
  type MarkedClass,
  type TaskProblem,
} from "../../../teaching/marking/index.ts";

/** How many submissions are marked, of how many. */
export type MarkingProgress = readonly [done: number, all: number];

export type Marking =
  /** `task` is the path of its file; null for the usual task. */
  | { readonly kind: "marked"; readonly marked: MarkedClass; readonly task: string | null }
  | {
      readonly kind: "wrongTask";
      readonly task: string;
      readonly problems: readonly TaskProblem[];
    };

/** Marks the class in a folder, by the task that the folder has. */
export const markJob: Job<string, MarkingProgress, Marking> = async (folder, link) => {
  const file = await findTask(folder);
  const read = file === undefined ? undefined : readTask(file.text);
  if (file !== undefined && read?.kind === "problems") {
    return { kind: "wrongTask", task: file.path, problems: read.problems };
  }
  const task = read?.kind === "task" ? read.task : usualTask;
  const progress = (...told: MarkingProgress) => link.say(told);
  const marked = await markClass(folder, task, { progress });
  return { kind: "marked", marked, task: file?.path ?? null };
};
