import type { Job, ThreadSpec } from "../../../../platform/node/index.ts";
import { defaultTask, type MarkedClass, type TaskProblem } from "../../marking/index.ts";
import { findTask, markClass, openTask } from "../../marking/node/index.ts";

export interface ClassToMark {
  readonly folder: string;
  /** The submissions are read in a further thread, so that none of them can end this one. */
  readonly thread: ThreadSpec;
}

/** How many submissions are marked, of how many. */
export type MarkingProgress = readonly [done: number, all: number];

export type MarkJobResult =
  /** `task` is the path of its file; null for the default task. */
  | { readonly kind: "marked"; readonly marked: MarkedClass; readonly task: string | null }
  | { readonly kind: "unreadTask"; readonly problem: string }
  | {
      readonly kind: "wrongTask";
      readonly task: string;
      readonly problems: readonly TaskProblem[];
    };

/** Marks the class in a folder, by the task that the folder has. */
export const markJob: Job<ClassToMark, MarkingProgress, MarkJobResult> = async (
  { folder, thread },
  channel,
) => {
  const file = await findTask(folder);
  if (file?.problem) return { kind: "unreadTask", problem: file.problem };
  const read = file === undefined ? undefined : await openTask(file);
  if (file !== undefined && read?.kind === "problems") {
    return { kind: "wrongTask", task: file.path, problems: read.problems };
  }
  const task = read?.kind === "task" ? read.task : defaultTask;
  const progress = (...counts: MarkingProgress) => channel.send(counts);
  const marked = await markClass(folder, task, { progress, thread });
  return { kind: "marked", marked, task: file?.path ?? null };
};
