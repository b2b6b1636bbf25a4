import { checkSubmission, type CheckedSubmission } from "./check-submission.ts";
import { runFingerprint, type RunFingerprint } from "./duplicate-runs.ts";
import { doubtAboutRuns } from "./evidence/findings.ts";
import { showsRuleViolation } from "./marked-submission.ts";
import { folderOf } from "./reading/submission-file.ts";
import type { SubmissionContents } from "./reading/submission.ts";
import type { Task } from "./task.ts";

/** One cluster, saved run or report of a submission, with its marks. */
export interface Work extends CheckedSubmission {
  /** What the teacher reads for it. */
  readonly name: string;
  /** The folder that holds its node files, its run or its report. */
  readonly folder: string;
  /** The paths of its report and of its saved run; null if it has none. */
  readonly report: string | null;
  readonly run: string | null;
  readonly hasNodeFiles: boolean;
  /** True if no node's files are missing. Only then did a step that the work lacks not happen. */
  readonly isComplete: boolean;
  /** True for a report that has lost none of its data. */
  readonly isWholeReport: boolean;
  /** Why a person must decide whether the points count, as `markedByHand` takes it. */
  readonly doubt: string | undefined;
  readonly remarks: readonly string[];
  readonly fingerprint: RunFingerprint;
}

export function workOf(read: SubmissionContents, report: string | null, task: Task): Work {
  const { lab, run, folder } = read;
  const checked = checkSubmission(read, task);
  const kind = kindOfCountedRun(read, checked);
  const ownLines = effectOfOwnLines(read, checked, task);
  const file = report ?? (lab === null ? run?.file : undefined);
  const cluster = folder === "" ? "the files at the top" : folder;
  return {
    ...checked,
    name: file ?? (run === null ? cluster : `${cluster} with ${run.file}`),
    folder: file === undefined ? folder : folderOf({ path: file }),
    report,
    run: run?.file ?? null,
    hasNodeFiles: lab !== null,
    isComplete: lab === null || hasFilesOfEachNode(lab),
    isWholeReport: false,
    doubt:
      kind === "scenario" && pointsOf(checked) > 0
        ? "the marks rest on a lesson or a scenario, which gives everybody the same run. It"
        : (ownLines.doubt ?? (lab === null ? undefined : doubtAboutRuns(lab, task))),
    remarks: [
      // A task may ask for a real cluster. Only the teacher knows, so the points stay.
      ...(kind === "simulation" ? ["The marks rest on a simulation, not on a real cluster."] : []),
      ...read.remarks,
      ...ownLines.remarks,
    ],
    fingerprint: runFingerprint(lab, run?.opened),
  };
}

export function pointsOf({ requirements }: CheckedSubmission): number {
  return requirements.reduce((sum, { points }) => sum + points, 0);
}

const smallestCluster = 3;

function hasFilesOfEachNode(lab: NonNullable<SubmissionContents["lab"]>): boolean {
  const { logs, nodeOutputs, members } = lab.view();
  const outputs = new Set(nodeOutputs.map(({ node }) => node)).size;
  return logs.length === outputs && outputs >= (members?.addresses.size ?? smallestCluster);
}

function kindOfCountedRun({ run, lab }: SubmissionContents, { requirements }: CheckedSubmission) {
  const isCounted = lab === null || requirements.some(({ place }) => place?.file === run?.file);
  return run?.opened.kind === "run" && isCounted ? run.opened.about?.run?.kind : undefined;
}

/** A student's own forms can hide a line, such as that of a second leader. So we say what they change. */
function effectOfOwnLines(
  read: SubmissionContents,
  checked: CheckedSubmission,
  task: Task,
): { readonly remarks: readonly string[]; readonly doubt?: string } {
  if (read.ownLines === null) return { remarks: [] };
  const own = `the submission's own ${read.ownLines.file}`;
  const lab = read.ownLines.without();
  if (lab === null)
    return { remarks: read.lab === null ? [] : [`The logs can be read only with ${own}.`] };
  const changed = checkSubmission({ ...read, lab }, task).requirements.filter((each, at) => {
    const { verdict, points } = checked.requirements[at] ?? each;
    return verdict !== each.verdict || points !== each.points;
  });
  const hidden = changed.find(showsRuleViolation);
  const shown = hidden ?? changed[0];
  return {
    remarks: shown === undefined ? [] : [`The marks depend on ${own}. Without it: ${shown.reason}`],
    ...(hidden !== undefined &&
      hidden.most > 0 && { doubt: `${own} may hide a broken rule. With it, the work` }),
  };
}
