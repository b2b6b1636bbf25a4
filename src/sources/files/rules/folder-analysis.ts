import { checkNodeOutput } from "./node-output-rule.ts";
import { commitmentOf, type Commitment, type Explanations } from "./commitment.ts";
import { checkCommittedEntries } from "./committed-rule.ts";
import { compareLogs, type Comparison, type LogDifference } from "./comparison.ts";
import { checkLabLogs, clustersInSteps, type LabLogs } from "../../logs/index.ts";
import type { Document } from "../documents/documents.ts";
import { Findings, type Problem } from "../../text/index.ts";
import { ownerOf, viewOf, type FolderView } from "../documents/folder-view.ts";
import { checkLogLines } from "./log-lines-rule.ts";
import { checkLogsAgree } from "./logs-rule.ts";
import { checkMembersFile } from "./members-rule.ts";
import { checkOutputForm } from "./output-form-rule.ts";
import { checkAddedEntries } from "./added-entry-rule.ts";
import { checkStateMachineFile, checkStorageFile, explainStates } from "./state-rule.ts";
import { problemsOfBoth, twoRunsIn, type TwoRuns } from "./two-runs.ts";

/** All that the present files of a folder show. */
export interface FolderAnalysis {
  readonly view: FolderView;
  readonly labLogs: LabLogs;
  readonly comparison: Comparison;
  readonly differences: ReadonlyMap<number, LogDifference>;
  readonly explanations: Explanations;
  readonly commitment: Commitment;
  readonly problems: ReadonlyMap<string, readonly Problem[]>;
  /** If the folder has two runs, `problems` has those of both, and the other fields are about the main one. */
  readonly twoRuns?: TwoRuns<FolderAnalysis>;
}

/**
 * Checks the files of a folder. Each step takes some milliseconds. `before` is the last analysis: its
 * results are used again for files that have not changed.
 */
export function* analyseFolder(
  documents: readonly Document[],
  before: FolderAnalysis | undefined,
): Generator<void, FolderAnalysis> {
  const runs = twoRunsIn(documents);
  if (runs === undefined) return yield* checkRun(documents, before);
  const { note } = runs;
  const main = yield* checkRun(runs.main, before);
  const other = yield* checkRun(runs.other, before?.twoRuns?.other);
  const problems = problemsOfBoth({ main: main.problems, other: other.problems, note });
  return { ...main, problems, twoRuns: { main, other, note } };
}

function* checkRun(
  documents: readonly Document[],
  before: FolderAnalysis | undefined,
): Generator<void, FolderAnalysis> {
  const view = viewOf(documents);
  const collector = new Findings(ownersIn(view));
  for (const log of view.logs) {
    checkLogLines(log, view, collector);
    yield;
  }
  const comparison = yield* compareLogs(view.logs);
  const explanations = yield* explainStates(view, before);
  const commitment = commitmentOf(view, explanations);
  yield;
  const known = { explanations, commitment };
  yield* checkLogsAgree(comparison, { view, commitment }, collector);
  yield;
  checkCommittedEntries(view, commitment, collector);
  yield;
  for (const storage of view.storages) checkStorageFile(storage, view, collector);
  for (const state of view.states) yield* checkStateMachineFile(state, view, known, collector);
  checkMembersFile(view, collector);
  checkNodeOutput(view, collector);
  yield;
  for (const output of view.nodeOutputs) checkOutputForm(output, view, collector);
  checkAddedEntries(view, collector);
  yield;
  const clusters = yield* clustersInSteps(view.labLogs);
  yield* checkLabLogs(view.labLogs, clusters, collector);
  return {
    view,
    labLogs: { logs: view.labLogs, clusters },
    comparison,
    differences: new Map(comparison.differences.map((each) => [each.index, each])),
    explanations,
    commitment,
    problems: new Map(documents.map(({ file }) => [file, collector.of(file)])),
  };
}

/** The name of the node behind each file that is named after an address, if `cluster.json` gives it. */
function ownersIn(view: FolderView): ReadonlyMap<string, string> {
  return new Map(
    [...view.logs, ...view.storages, ...view.states].flatMap((document) => {
      const owner = ownerOf(view, document);
      return owner === undefined ? [] : [[document.file, owner]];
    }),
  );
}
