import { checkNodeOutput } from "./node-output-rule.ts";
import { analyseCommits, type AppliedCountsByFile, type CommitAnalysis } from "./commitment.ts";
import { checkCommittedEntries } from "./committed-rule.ts";
import { compareLogs, type LogDifference, type LogFilesComparison } from "./log-comparison.ts";
import { checkLabLogs, clustersInSteps, type LabLogs } from "../../other-logs/index.ts";
import type { Document } from "../documents/documents.ts";
import {
  isAllowedDivergence,
  ProblemCollector,
  type Problem,
  type TextLocation,
} from "../../file-text/index.ts";
import { createFolderView, nodeNameOfFile, type FolderView } from "../documents/folder-view.ts";
import { tallyFields, withSharedContent } from "./entry-fields.ts";
import { checkOtherFields, type FieldComparison } from "./fields-rule.ts";
import { checkLogLines } from "./log-lines-rule.ts";
import { checkLogsAgree } from "./logs-rule.ts";
import { checkMembersFile } from "./members-rule.ts";
import { checkOutputForm } from "./output-form-rule.ts";
import { compareWithWals, withWalWarnings, type WalDifferences } from "./wal-rule.ts";
import {
  checkStatedTerm,
  checkStateMachineFile,
  checkStorageFile,
  computeAppliedCounts,
} from "./state-rule.ts";
import { groupFiles, type FileGroups } from "../groups/file-groups.ts";
import { mergeProblemsOfGroups } from "../groups/merged-problems.ts";
import { undecidedNoteOf } from "../groups/undecided-note.ts";
import { weakenIfFormIsDoubtful } from "./doubtful-forms.ts";

/** All that the present files of a folder show. */
export interface FolderAnalysis {
  /** The files as they were read, before any was cut into parts. */
  readonly files: readonly Document[];
  readonly view: FolderView;
  readonly labLogs: LabLogs;
  readonly comparison: LogFilesComparison;
  readonly differences: ReadonlyMap<number, LogDifference>;
  readonly fields: FieldComparison;
  readonly appliedCounts: AppliedCountsByFile;
  readonly commitment: CommitAnalysis;
  readonly walDifferences: WalDifferences;
  readonly problems: ReadonlyMap<string, readonly Problem[]>;
  /** If the folder has several groups, `problems` has those of all, and the other fields are about the main one. */
  readonly groups?: FileGroups<FolderAnalysis> & {
    /** The analysis of each possible run, as if it were one. Only a note rests on it. */
    readonly together: readonly FolderAnalysis[];
  };
}

/**
 * Checks the files of a folder. Each step takes some milliseconds. `before` is the last analysis: its
 * results are used again for files that have not changed.
 */
export function* analyseFolder(
  documents: readonly Document[],
  before: FolderAnalysis | undefined,
): Generator<void, FolderAnalysis> {
  const groups = groupFiles(documents);
  const main = yield* checkRun(groups.main, before);
  if (groups.others.length + groups.parts.size + groups.possibleRuns.length === 0)
    return { ...main, files: documents };
  const others: FolderAnalysis[] = [];
  for (const [at, other] of groups.others.entries())
    others.push(yield* checkRun(other, before?.groups?.others[at]));
  const reported = new Set(
    [main, ...others]
      .flatMap(problemsIn)
      .filter(isConflict)
      .map(({ at }) => lineKeyOf(at)),
  );
  const [together, notes] = [new Array<FolderAnalysis>(), [...groups.notes]];
  for (const run of groups.possibleRuns) {
    const analysis = yield* checkRun(run.flat(), undefined);
    const note = undecidedNoteOf(run, problemsIn(analysis), (at) => reported.has(lineKeyOf(at)));
    together.push(analysis);
    if (note === undefined) continue;
    notes.push(note);
    reported.add(lineKeyOf(note.at));
  }
  const problems = mergeProblemsOfGroups({
    ...groups,
    notes,
    main: main.problems,
    others: others.map((each) => each.problems),
  });
  return {
    ...main,
    files: documents,
    problems,
    groups: { ...groups, notes, main, others, together },
  };
}

function problemsIn({ problems }: FolderAnalysis): readonly Problem[] {
  return [...problems.values()].flat();
}

function isConflict(problem: Problem): boolean {
  const { severity, section } = problem;
  return severity !== "information" && section !== "" && !isAllowedDivergence(problem);
}

function lineKeyOf({ file, range }: TextLocation): string {
  return `${range.start.line} ${file}`;
}

/** The analysis of each group, the main one first. */
export function groupsOfAnalysis(whole: FolderAnalysis): readonly FolderAnalysis[] {
  return [whole, ...(whole.groups?.others ?? [])];
}

/** Checks files that belong to one run of one cluster. */
export function* checkRun(
  documents: readonly Document[],
  before: FolderAnalysis | undefined,
): Generator<void, FolderAnalysis> {
  const logs = documents.filter((each) => each.kind === "log");
  const tallies = yield* tallyFields(logs);
  const others = documents.filter((each) => each.kind !== "log");
  const view = createFolderView([...withSharedContent(logs, tallies), ...others]);
  const collector = new ProblemCollector(ownersIn(view));
  for (const log of view.logs) {
    checkLogLines(log, view, collector);
    checkStatedTerm(log, collector);
    yield;
  }
  const comparison = yield* compareLogs(view.logs);
  const appliedCounts = yield* computeAppliedCounts(view, before);
  const commitment = analyseCommits(view, appliedCounts);
  yield;
  const known = { appliedCounts, commitment };
  yield* checkLogsAgree(comparison, { view, commitment }, collector);
  yield;
  const fields = yield* checkOtherFields(view, tallies, collector);
  checkCommittedEntries(view, commitment, collector);
  yield;
  for (const storage of view.storages) checkStorageFile(storage, view, collector);
  for (const state of view.states) yield* checkStateMachineFile(state, view, known, collector);
  checkMembersFile(view, collector);
  checkNodeOutput(view, collector);
  yield;
  for (const output of view.nodeOutputs) checkOutputForm(output, view, collector);
  yield;
  const walDifferences = yield* compareWithWals(view);
  const clusters = yield* clustersInSteps(view.labLogs);
  yield* checkLabLogs(view.labLogs, clusters, collector);
  const problemsOf = (file: string) =>
    withWalWarnings(weakenIfFormIsDoubtful(collector.of(file), view), walDifferences.get(file));
  return {
    files: documents,
    view,
    labLogs: { logs: view.labLogs, clusters },
    comparison,
    differences: new Map(comparison.differences.map((each) => [each.index, each])),
    fields,
    appliedCounts,
    commitment,
    walDifferences,
    problems: new Map(documents.map(({ file }) => [file, problemsOf(file)])),
  };
}

/** The name of the node behind each file that is named after an address, if `cluster.json` gives it. */
function ownersIn(view: FolderView): ReadonlyMap<string, string> {
  return new Map(
    [...view.logs, ...view.storages, ...view.states].flatMap((document) => {
      const owner = nodeNameOfFile(view, document);
      return owner === undefined ? [] : [[document.file, owner]];
    }),
  );
}

/** The files that hold only what another program has printed. */
export function printedFilesOf({ files }: FolderAnalysis): ReadonlySet<string> {
  return new Set(files.flatMap(({ kind, file }) => (kind === "labLog" ? file : [])));
}
