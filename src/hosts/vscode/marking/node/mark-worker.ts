/** Entry of the thread that marks a class: reading and judging it takes longer than an editor may wait. */
import { parentPort, workerData } from "node:worker_threads";
import {
  findTask,
  markClass,
  readTask,
  usualTask,
  type MarkedClass,
  type TaskProblem,
} from "../../../../teaching/marking/index.ts";

/** The data with which the thread starts. */
export interface MarkingTask {
  readonly folder: string;
}

export type MarkingWord =
  | { readonly kind: "progress"; readonly done: number; readonly all: number }
  /** `task` is the path of its file; null for the usual task. */
  | { readonly kind: "marked"; readonly marked: MarkedClass; readonly task: string | null }
  | {
      readonly kind: "wrongTask";
      readonly task: string;
      readonly problems: readonly TaskProblem[];
    };

async function mark({ folder }: MarkingTask): Promise<void> {
  const file = await findTask(folder);
  const read = file === undefined ? undefined : readTask(file.text);
  if (file !== undefined && read?.kind === "problems") {
    return say({ kind: "wrongTask", task: file.path, problems: read.problems });
  }
  const task = read?.kind === "task" ? read.task : usualTask;
  const progress = (done: number, all: number) => say({ kind: "progress", done, all });
  const marked = await markClass(folder, task, { progress });
  say({ kind: "marked", marked, task: file?.path ?? null });
}

function say(word: MarkingWord): void {
  parentPort?.postMessage(word);
}

if (parentPort !== null) void mark(workerData);
