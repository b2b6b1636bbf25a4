import type { Member } from "../../../cluster/index.ts";
import { lastIndex } from "../../../raft/index.ts";
import type { History } from "../../../run/history/index.ts";
import type { LabFolder } from "../../../sources/node-files/index.ts";
import type { OpenedClusterHistory } from "../../../sources/saved/index.ts";
import type { Report } from "./model.ts";
import { contradictionsSection, hasContradictions, reportOfFiles } from "./report-of-files.ts";
import { reportOfRun, type ReportOptions } from "./report-of-run.ts";

/** Makes the report of a cluster's folder: of all runs that it has saved, or else of its node files alone. */
export function reportOfClusterHistory(
  clusterHistory: OpenedClusterHistory,
  lab: LabFolder,
  options: ReportOptions,
): Report {
  const last = clusterHistory.parts.at(-1)?.opened;
  if (last === undefined) return reportOfFiles(lab, options);
  const { history, members, about, verdicts } = last;
  const parts = clusterHistory.parts.map(({ file, opened, isAfterGap }) => {
    return { history: opened.history, members: opened.members, run: file.run, isAfterGap };
  });
  const saved = {
    parts,
    lacksEnd:
      clusterHistory.lacksEnd ||
      goesFurther(lab, history, history.membersAt(history.count, members)),
  };
  const contradictions = hasContradictions(lab) ? [contradictionsSection(lab)] : [];
  const run = { history, members, about, verdicts, files: lab.view(), problem: null, saved };
  return reportOfRun({ ...run, contradictions }, options);
}

/** Whether the node files have a term or an entry that the last run lacks. Then a later run is missing. */
function goesFurther(lab: LabFolder, { view }: History, members: readonly Member[]): boolean {
  const nodes = [...view.nodes.values()];
  const term = Math.max(...nodes.map(({ currentTerm }) => currentTerm));
  const index = Math.max(...nodes.map(({ log }) => lastIndex(log)));
  // A node that has left keeps its files, and may have been ahead.
  const isMember = (node: string) =>
    members.some(({ address }) => address === node.replace("_", ":"));
  return (
    lab
      .view()
      .storages.some(({ node, storage }) => isMember(node) && (storage?.term ?? 0) > term) ||
    lab.logs().some(({ node, log }) => isMember(node) && lastIndex(log) > index)
  );
}
