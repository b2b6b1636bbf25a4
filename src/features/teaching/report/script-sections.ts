import type { FolderView } from "../../../sources/node-files/index.ts";
import { taskNumberOfOutputFile } from "../../../sources/file-text/index.ts";
import { leaderLinesInFiles, nodeOutputColumns } from "./file-output.ts";
import type { Section } from "./model.ts";
import { appendixSection } from "./outline.ts";
import { paragraph, type ReportContext } from "./run-sections.ts";

/** The text files of a student's scripts, by task. Those whose lines are in the run's node output are left out. */
export function scriptSections(
  files: FolderView,
  { nodeOutputs }: ReportContext,
): readonly Section[] {
  const byTask = Map.groupBy(
    files.nodeOutputs,
    ({ file }) => taskNumberOfOutputFile(file) ?? Infinity,
  );
  const tasks = [...byTask].toSorted(([one], [other]) => one - other);
  return tasks.flatMap(([task, ofTask]) => {
    // An earlier task may have the very same lines.
    const isEarlier = tasks.some(([other]) => other > task && other !== Infinity);
    if (!isEarlier && ofTask.every(({ text }) => nodeOutputs.hasLinesOf(text))) return [];
    const view = { ...files, nodeOutputs: ofTask };
    const note = isEarlier
      ? [paragraph("These files are from another run, which the figures do not show.")]
      : [];
    const leaders = leaderLinesInFiles(view);
    return [
      {
        kind: "nodeOutput",
        heading: task === Infinity ? "The leaders" : `The leaders in task ${task}`,
        blocks: leaders.length === 0 ? [] : [...note, ...leaders],
      },
      appendixSection(
        "nodeOutput",
        task === Infinity ? "What the scripts wrote" : `What the scripts of task ${task} wrote`,
        [...note, ...nodeOutputColumns(view)],
      ),
    ];
  });
}
