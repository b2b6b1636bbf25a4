import {
  findRootCauses,
  isBlankLastLine,
  type LabFolder,
} from "../../../sources/node-files/index.ts";
import type { OpenedRun } from "../../../sources/saved/index.ts";
import type { Problem } from "../../../sources/file-text/index.ts";
import { checkReplicatedEntries } from "./evidence/entries.ts";
import {
  checkFilesAgree,
  checkRulesInFiles,
  listUnpenalizedProblems,
} from "./evidence/findings.ts";
import {
  betterEvidence,
  requirementUnchecked,
  type RequirementEvidence,
} from "./evidence/requirement-evidence.ts";
import { checkLeaderElected, checkLeaderFailover } from "./evidence/leaders.ts";
import { isRunOfOwnNodes, RunEvidence, type RunInFile } from "./evidence/run.ts";
import type { MarkedRequirement, MarkedSubmission } from "./marked-submission.ts";
import { requirementIds, type ClusterRequirementId, type Task } from "./task.ts";

/** The contents of a submission, ready to be checked. */
export interface SubmissionEvidence {
  /** The node files of one folder; null if there are none. */
  readonly lab: LabFolder | null;
  /** The path of that folder inside the submission; "" if it is the submission's own folder. */
  readonly folder: string;
  readonly run: { readonly file: string; readonly opened: OpenedRun } | null;
  /** The runs that the cluster has kept with its node files, oldest first. */
  readonly clusterHistory?: readonly RunInFile[];
  /** In the raftos lab: the runs of the tasks before that of `run`. Each had a new cluster. */
  readonly earlierTasks?: readonly RunInFile[];
  /** Files that are known to be edited. If two logs contradict each other, the reason names such a file. */
  readonly edited?: readonly string[];
}

export type CheckedSubmission = Pick<MarkedSubmission, "requirements" | "uncounted">;

/** What the files and the single runs of a submission show about one requirement. */
interface FoundEvidence {
  readonly ofFiles: RequirementEvidence | undefined;
  readonly ofRun: RequirementEvidence | undefined;
}

/** All evidence but that of a cluster's history. It is plain data, so a thread can send it. */
export interface CollectedEvidence {
  readonly found: ReadonlyMap<ClusterRequirementId, FoundEvidence>;
  /** True if a student's own nodes wrote the files in the run. */
  readonly isOfOwnFiles: boolean;
  readonly uncounted: readonly string[];
}

/** Compares a submission with what the task asks of a cluster. */
export function checkSubmission(submission: SubmissionEvidence, task: Task): CheckedSubmission {
  const collected = collectEvidence(submission, task);
  const history = RunEvidence.of(submission.clusterHistory ?? []);
  return { requirements: markEvidence(collected, history, task), uncounted: collected.uncounted };
}

export function collectEvidence(
  { lab, folder, run, earlierTasks = [], edited = [] }: Omit<SubmissionEvidence, "clusterHistory">,
  task: Task,
): CollectedEvidence {
  const inFiles = lab === null ? undefined : checkRequirementsInFiles(lab, task, edited);
  const saved = run?.opened.kind === "run" ? [{ file: run.file, opened: run.opened }] : [];
  const inRun = RunEvidence.of(saved);
  const inTasks = earlierTasks.map((each) => RunEvidence.of([each]));
  const found = requirementIds.map((id) => {
    const ofRun = inTasks.reduce(
      (later, each) => withEarlierTask(id, later, each.about(id, task)),
      inRun.about(id, task),
    );
    return [id, { ofFiles: placed(inFiles?.found[id], folder), ofRun }] as const;
  });
  const isOfOwnFiles =
    saved.some(({ opened }) => isRunOfOwnNodes(opened)) && lab !== null && !lab.view().isOfRaftLab;
  return { found: new Map(found), isOfOwnFiles, uncounted: inFiles?.uncounted ?? [] };
}

/** Gives each requirement its points. `history` has the runs of the cluster that wrote the files. */
export function markEvidence(
  { found, isOfOwnFiles }: CollectedEvidence,
  history: RunEvidence | undefined,
  task: Task,
): readonly MarkedRequirement[] {
  return task.requirements.flatMap(({ id, points: most }): MarkedRequirement | [] => {
    if (id === "practice") return [];
    const { ofFiles, ofRun } = found.get(id) ?? {};
    // Counting the entries of a run takes as long as its logs are, and adds nothing to files that have enough.
    const ofHistory = ofFiles?.share === 1 ? undefined : history?.about(id, task);
    const ofCluster = ofFiles === undefined ? ofHistory : together(id, ofFiles, ofHistory);
    const { share, reason, place, shortfall } =
      isOfOwnFiles && ofRun !== undefined && outweighsFiles(id, ofRun, ofCluster)
        ? ofRun
        : together(id, ofCluster, ofRun);
    return {
      id,
      verdict: share === null ? "notJudged" : share >= 1 ? "met" : "missed",
      // Points are rounded down. So a requirement that is met only in part never gets all of its points.
      points: share === null ? 0 : share >= 1 ? most : Math.floor(most * share),
      most,
      reason,
      place,
      ...(shortfall && { shortfall }),
    };
  });
}

/**
 * Combines what the node files and the saved run show. For something that must have happened once, the better
 * of the two counts. The requirements `agree` and `rules` must always hold: there the files decide, and the
 * run counts only if the files do not tell.
 */
function together(
  id: ClusterRequirementId,
  files: RequirementEvidence | undefined,
  run: RequirementEvidence | undefined,
): RequirementEvidence {
  const first = files ?? run ?? requirementUnchecked("Nothing in this submission shows it.");
  if (run === undefined) return first;
  if (id === "agree" || id === "rules") return first.share === null ? run : first;
  return betterEvidence(first, run);
}

/** A step may be done in any task, and a rule must hold in each. What is still missing is said of the later task. */
function withEarlierTask(
  id: ClusterRequirementId,
  later: RequirementEvidence | undefined,
  earlier: RequirementEvidence | undefined,
): RequirementEvidence | undefined {
  const decidingShare = id === "agree" || id === "rules" ? 0 : 1;
  return earlier?.share === decidingShare ? earlier : later;
}

/** The files of own nodes cannot excuse their messages. In a tie, only the run knows which nodes are down. */
function outweighsFiles(
  id: ClusterRequirementId,
  run: RequirementEvidence,
  files: RequirementEvidence | undefined,
): boolean {
  if (id === "agree" || id === "rules")
    return run.share === 0 || (id === "rules" && run.share === files?.share);
  return (run.share ?? 0) >= (files?.share ?? 0);
}

function checkRequirementsInFiles(
  lab: LabFolder,
  task: Task,
  edited: readonly string[],
): {
  readonly found: Readonly<Record<ClusterRequirementId, RequirementEvidence>>;
  readonly uncounted: readonly string[];
} {
  const view = lab.view();
  const rank = ({ at }: Problem) => (edited.includes(at.file) ? 0 : 1);
  const problems = {
    findings: [...lab.allProblems().values()].flat(),
    causes: findRootCauses(lab)
      .filter((each) => !isBlankLastLine(each))
      .toSorted((a, b) => rank(a) - rank(b)),
  };
  return {
    found: {
      leader: checkLeaderElected(view),
      crash: checkLeaderFailover(view),
      majority: requirementUnchecked(
        "Raft Lab needs a report or a saved run to check for a lost majority.",
      ),
      partition: requirementUnchecked(
        "The nodes' files do not show a partition: only a report or a saved run does.",
      ),
      entries: checkReplicatedEntries(view, task),
      agree: checkFilesAgree(view, problems),
      rules: checkRulesInFiles(view, problems),
    },
    uncounted: listUnpenalizedProblems(view, problems),
  };
}

function placed(
  found: RequirementEvidence | undefined,
  folder: string,
): RequirementEvidence | undefined {
  if (found === undefined || found.place === null || folder === "") return found;
  return { ...found, place: { ...found.place, file: `${folder}/${found.place.file}` } };
}
