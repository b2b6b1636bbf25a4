import type { FolderView } from "../../../sources/node-files/index.ts";
import { taskNumberOfOutputFile } from "../../../sources/file-text/index.ts";
import { leaderLinesInFiles, nodeOutputColumns } from "./file-output.ts";
import type { Section } from "./model.ts";
import { appendixSection } from "./outline.ts";
import { paragraph, type ReportContext } from "./run-sections.ts";

/** The text files of a student's scripts, by task. Those whose lines are in the run's node output are left out. */
export function scriptSections(
  files: FolderView,
  { nodeOutputs, format }: ReportContext,
): readonly Section[] {
  const { t } = format;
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
      ? [paragraph(t("These files are from another run, which the figures do not show."))]
      : [];
    const leaders = leaderLinesInFiles(view, format);
    return [
      {
        kind: "nodeOutput",
        heading: task === Infinity ? t("The leaders") : t("The leaders in task {0}", task),
        blocks: leaders.length === 0 ? [] : [...note, ...leaders],
      },
      appendixSection(
        "nodeOutput",
        task === Infinity
          ? t("What the scripts wrote")
          : t("What the scripts of task {0} wrote", task),
        [...note, ...nodeOutputColumns(view, format)],
      ),
    ];
  });
}
