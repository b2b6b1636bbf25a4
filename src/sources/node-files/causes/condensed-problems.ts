import { resultOf } from "../../../cluster/index.ts";
import { byStart, type Problem } from "../../file-text/index.ts";
import type { LabFolder } from "../lab-folder.ts";
import type { FolderAnalysis } from "../rules/folder-analysis.ts";
import { mergeProblemsOfGroups } from "../groups/merged-problems.ts";
import { weakenIfFormIsDoubtful } from "../rules/doubtful-forms.ts";
import { isError, isErrorOrWarning } from "./cause.ts";
import { blameEditedFiles } from "./edited-files.ts";
import { condenseForkProblems } from "./forks.ts";
import { blameOutlierLogLines } from "./outlier-log-lines.ts";
import { blameOutlierOutputLines } from "./outlier-output-lines.ts";
import { blameOutlierStates } from "./outlier-states.ts";
import { blameOutlierVotes } from "./outlier-votes.ts";

export type ProblemsByFile = ReadonlyMap<string, readonly Problem[]>;

/**
 * The errors and warnings that the editor shows, in its order: errors first, then by file and line. `check`, the
 * report and the marks name these first, so that they all point at the same line.
 */
export function findRootCauses(folder: LabFolder): readonly Problem[] {
  const byFile = condensedProblems(folder);
  const all = [...byFile.keys()].toSorted().flatMap((file) => byFile.get(file) ?? []);
  return all
    .filter(isErrorOrWarning)
    .toSorted((one, other) => Number(isError(other)) - Number(isError(one)));
}

/**
 * The problems of a folder as the editor shows them. One wrong line breaks several rules in several files. Here it
 * gets one problem, and the others become its related locations. A folder with an error always keeps an error.
 */
export function condensedProblems(folder: LabFolder): ProblemsByFile {
  return resultOf(condenseInSteps(folder));
}

/** Does the same in steps of some milliseconds. The result is about the files as they were at the first step. */
export function* condenseInSteps(folder: LabFolder): Generator<void, ProblemsByFile> {
  const analysis = folder.analysis();
  const { groups } = analysis;
  if (groups === undefined) return yield* condenseRun(analysis);
  const others: ProblemsByFile[] = [];
  for (const other of groups.others) others.push(yield* condenseRun(other));
  return mergeProblemsOfGroups({ ...groups, main: yield* condenseRun(groups.main), others });
}

function* condenseRun(analysis: FolderAnalysis): Generator<void, ProblemsByFile> {
  const printed = new Set(analysis.view.labLogs.map(({ file }) => file));
  const files = [...analysis.problems.keys()].filter((file) => !printed.has(file));
  const found = files.flatMap((file) => analysis.problems.get(file) ?? []);
  if (!found.some(isErrorOrWarning)) return analysis.problems;

  const condensed = yield* blameEditedFiles(found, analysis, blameByMajority);
  const inOrder = weakenIfFormIsDoubtful(condensed, analysis.view).toSorted((one, other) =>
    byStart(one.at.range, other.at.range),
  );
  const byFile = new Map(analysis.problems);
  for (const file of files) {
    byFile.set(
      file,
      inOrder.filter(({ at }) => at.file === file),
    );
    yield;
  }
  return byFile;
}

function blameByMajority(
  found: readonly Problem[],
  analysis: FolderAnalysis,
): Generator<void, readonly Problem[]> {
  return blameOutlierLogLines(found, analysis, function* (left, { view }) {
    const ofLogs = blameOutlierStates(yield* condenseForkProblems(left, view), view);
    return blameOutlierVotes(yield* blameOutlierOutputLines(ofLogs, view), view);
  });
}
