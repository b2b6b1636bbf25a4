import type { FolderView } from "../../../sources/node-files/index.ts";
import { taskNumberOfOutputFile } from "../../../sources/file-text/index.ts";
import type { Section } from "./model.ts";

/** What a report says about a run. */
export interface RunReportContent {
  readonly sections: readonly Section[];
  readonly summary: string;
  readonly leftOut: readonly string[];
}

interface WithFiles {
  readonly files: FolderView | null;
}

/** Reports the tasks of the raftos lab one after the other, each under its number. Any other run is reported as it is. */
export function reportContentByTask<Run>(
  last: NoInfer<Run> &
    WithFiles & { readonly earlierTasks?: readonly { readonly task: number; readonly run: Run }[] },
  describe: (run: NoInfer<Run> & WithFiles) => RunReportContent,
): RunReportContent {
  const { files, earlierTasks = [] } = last;
  const tasks = files?.nodeOutputs.flatMap(({ file }) => taskNumberOfOutputFile(file) ?? []) ?? [];
  if (files === null || earlierTasks.length === 0 || tasks.length === 0) return describe(last);
  const lastTask = Math.max(...tasks);
  const earlier = earlierTasks.map(({ task }) => task);
  const contents = [...earlierTasks, { task: lastTask, run: last }].map(({ task, run }) => {
    return underNumber(task, describe({ ...run, files: filesOfTask(task, earlier, files) }));
  });
  return {
    sections: contents.flatMap(({ sections }) => sections),
    summary: contents.map(({ summary }) => summary).join(" "),
    leftOut: contents.flatMap(({ leftOut }) => leftOut),
  };
}

/** Each of the `earlier` runs gets its scripts' files, and the last run gets all others. */
function filesOfTask(task: number, earlier: readonly number[], all: FolderView): FolderView {
  if (earlier.includes(task)) {
    const nodeOutputs = all.nodeOutputs.filter(({ file }) => taskNumberOfOutputFile(file) === task);
    return { ...all, nodeOutputs, logs: [], storages: [], states: [] };
  }
  const nodeOutputs = all.nodeOutputs.filter(
    ({ file }) => !earlier.includes(taskNumberOfOutputFile(file) ?? 0),
  );
  return { ...all, nodeOutputs };
}

function underNumber(
  task: number,
  { sections, summary, leftOut }: RunReportContent,
): RunReportContent {
  const numbered = (text: string) => `Task ${task}: ${text}`;
  return {
    sections: sections.map((section) => ({ ...section, heading: numbered(section.heading) })),
    summary: numbered(summary),
    leftOut: leftOut.length === 0 ? [] : [numbered(leftOut.join(" "))],
  };
}
