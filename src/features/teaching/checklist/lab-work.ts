import { hasRaftosViolation } from "../../../rules/index.ts";
import {
  condensedProblems,
  isBlankLastLine,
  type LabFolder,
} from "../../../sources/node-files/index.ts";
import {
  collectEvidence,
  markEvidence,
  showsRuleViolation,
  type CollectedEvidence,
  type MarkedRequirement,
  type SubmissionEvidence,
  type Task,
} from "../marking/index.ts";
import { logLagsIn, nameOfNode, withNamesOfRun } from "../report/index.ts";
import { asksAboutCatchUp, type CatchUp } from "./catch-up.ts";
import { ClusterRuns } from "./cluster-runs.ts";
import { isFindingInFiles } from "./files-step-status.ts";
import type { FileError, LabProgress } from "./progress.ts";

/** What a student's files show. It is plain data, so a thread can send it. */
export interface LabWork
  extends NodeWork, Pick<LabProgress, "task" | "taskFile" | "cluster" | "report" | "answers"> {
  readonly practice: MarkedRequirement | undefined;
  readonly isOwnProgram: boolean;
}

/** What the nodes' files show, and the runs that are not in a cluster's history. */
export interface NodeWork extends Pick<
  LabProgress,
  "hasBegun" | "logs" | "lags" | "fileError" | "isRaftosAtFault"
> {
  readonly evidence: CollectedEvidence;
  /** The names of the nodes, by their addresses. Undefined without node files. */
  readonly names: ReadonlyMap<string, string> | undefined;
  readonly catchUp: CatchUp | undefined;
}

export function nodeWorkOf(
  sources: Omit<SubmissionEvidence, "clusterHistory" | "folder">,
  task: Task,
  isOwnProgram: boolean,
): NodeWork {
  const { lab, run, earlierTasks = [], edited = [] } = sources;
  const saved = run?.opened.kind === "run" ? [{ file: run.file, opened: run.opened }] : [];
  const members = isOwnProgram ? (saved[0]?.opened.members ?? []) : [];
  const view = lab && withNamesOfRun(lab.view(), members);
  return {
    evidence: collectEvidence({ ...sources, folder: "" }, task),
    hasBegun: lab !== null || run !== null,
    names: view?.names,
    logs: view?.logs.map(({ file }) => file) ?? [],
    lags: view === null ? [] : logLagsIn(view),
    fileError: lab === null ? undefined : fileErrorIn(lab, edited),
    catchUp: isOwnProgram ? undefined : ClusterRuns.of(saved).catchUp,
    isRaftosAtFault: [...saved, ...earlierTasks].some(({ opened }) =>
      hasRaftosViolation(opened.about?.run, opened.history.findings),
    ),
  };
}

/** Marks a lab as `raft-lab mark` would. `runs` are those of the cluster that wrote the files. */
export function labProgressOf(work: LabWork, runs: ClusterRuns | undefined): LabProgress {
  const { evidence, names, practice, isOwnProgram, ...shown } = work;
  const { task } = work;
  const kept = names === undefined || runs?.isEmpty !== false ? undefined : runs;
  const requirements = [
    ...markEvidence(evidence, kept?.evidence, task),
    ...(practice ? [practice] : []),
  ];
  // raftos rewrites its files in place, so our copies may seem to contradict each other while it runs.
  const doErrorsCount = !isOwnProgram || requirements.some(isFindingInFiles);
  return {
    ...shown,
    requirements: names ? requirements.map((each) => withNames(each, names)) : requirements,
    catchUp: asksAboutCatchUp(task) ? (kept ?? work).catchUp : undefined,
    facts: kept?.facts,
    fileError: doErrorsCount ? work.fileError : undefined,
  };
}

/** The marking names a node as its files do. A finding quotes the files, so it stays as it is. */
function withNames(
  requirement: MarkedRequirement,
  names: ReadonlyMap<string, string>,
): MarkedRequirement {
  if (showsRuleViolation(requirement)) return requirement;
  const { shortfall } = requirement;
  const words = requirement.reason.split(/(\.? |,|\.$)/);
  const reason = words.map((word) => names.get(word) ?? word).join("");
  if (shortfall === undefined || !("node" in shortfall)) return { ...requirement, reason };
  const node = nameOfNode(shortfall.node, { names });
  return { ...requirement, reason, shortfall: { ...shortfall, node } };
}

/** The error that the editor would show. If several files have one, an edited file comes first. */
function fileErrorIn(lab: LabFolder, edited: readonly string[]): FileError | undefined {
  const problems = [...condensedProblems(lab).values()].flat();
  const errors = problems.filter((each) => each.severity === "error" && !isBlankLastLine(each));
  const error = errors.find(({ at }) => edited.includes(at.file)) ?? errors[0];
  return error && { file: error.at.file, line: error.at.range.start.line + 1, text: error.fact };
}
