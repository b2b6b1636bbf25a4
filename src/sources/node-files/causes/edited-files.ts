import type { Problem } from "../../file-text/index.ts";
import { readDocument, type Document } from "../documents/documents.ts";
import type { FolderAnalysis } from "../rules/folder-analysis.ts";
import { writtenStorageText } from "./restored-text.ts";
import type { WalDifference } from "../rules/wal-rule.ts";
import { isError, isSameLine, problemKey, problemLocations, withConsequences } from "./cause.ts";
import {
  checkCorrected,
  compareProblems,
  followsFrom,
  inOriginal,
  type Condense,
} from "./corrections.ts";

/** Gives one problem to each difference between a file and its wal. A problem with another cause goes to `condenseRest`. */
export function* blameEditedFiles(
  found: readonly Problem[],
  analysis: FolderAnalysis,
  condenseRest: Condense,
): Generator<void, readonly Problem[]> {
  const differences = [...analysis.walDifferences.values()].flat();
  if (differences.length === 0) return yield* condenseRest(found, analysis);
  const deviations = differences.flatMap(({ deviation }) => deviation ?? []);
  const corrected = yield* checkCorrected(analysis, deviations, yield* correctedStorages(analysis));
  const { gone, left, ofFormat } = compareProblems(found, corrected, deviations);

  const explains = ({ warning, deviation }: WalDifference, problem: Problem) =>
    deviation === undefined
      ? problemLocations(problem).some(({ file }) => file === warning.at.file)
      : followsFrom(problem, deviation, deviations, analysis.view);
  const byCause = Map.groupBy(gone, (problem) => {
    const possible = differences.filter((each) => explains(each, problem));
    return (
      possible.find(({ warning }) => warning.at.file === problem.at.file) ??
      possible[0] ??
      differences[0]
    );
  });
  const causes = differences.map((each) => causeOf(each.warning, byCause.get(each) ?? []));
  // If a wal is an older copy, the corrected file contradicts others that the real file agrees with.
  const real = new Set(found.map(problemKey));
  for (const { warning } of differences) real.delete(problemKey(warning));
  const rest = yield* condenseRest(
    left.filter((each) => real.has(problemKey(inOriginal(each, deviations)))),
    corrected,
  );
  return [...causes, ...ofFormat, ...rest.map((each) => inOriginal(each, deviations))];
}

function* correctedStorages({
  view,
  walDifferences,
}: FolderAnalysis): Generator<void, readonly Document[]> {
  const storages: Document[] = [];
  for (const storage of view.storages) {
    const text = walDifferences.get(storage.file)?.length ? writtenStorageText(storage) : undefined;
    storages.push(
      text === undefined ? storage : yield* readDocument({ ...storage, text }, storage, []),
    );
  }
  return storages;
}

/** The wal gives the location and the text. The code and the severity are those of the rule that the edit has broken. */
function causeOf(warning: Problem, consequences: readonly Problem[]): Problem {
  const errors = consequences.filter(isError);
  const isHere = ({ at }: Problem) => isSameLine(at, warning.at);
  const broken =
    errors.find(({ rule }) => rule === "log-matching") ??
    errors.find(isHere) ??
    errors[0] ??
    consequences.find(isHere) ??
    warning;
  const { rule, code, section, severity } = broken;
  const because = consequences.find((each) => each.rule === rule && isHere(each))?.because ?? [];
  return withConsequences({ ...warning, rule, code, section, severity, because }, consequences);
}
