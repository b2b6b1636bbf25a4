import { joinWithAnd, type Translate } from "../../../views/wording/index.ts";
import type { RequirementId } from "../marking/index.ts";
import { lacksCatchUp } from "./catch-up.ts";
import { areLogsWorthSeeing } from "./files-step-status.ts";
import { hasTeachersTask, sumOf, type LabProgress, type ReportProgress } from "./progress.ts";
import type { StepStatus } from "./step-status.ts";
import type { LabStepId } from "./steps.ts";

/** Whether the lab's report can be handed in. The list and the bar above the report both show exactly this. */
export interface HandIn {
  /** `earlier`: the report is complete, but the student has started over since. */
  readonly kind: "noReport" | "stale" | "incomplete" | "earlier" | "ready";
  readonly text: string;
  /** The first step that the report lacks, and that the student still has to do. */
  readonly missingStep?: LabStepId;
}

interface ListedStep {
  readonly id: LabStepId;
  readonly title: string;
  readonly state: StepStatus["state"];
}

/** `steps` are those of the list before the report, in its order. */
export function handInStatus(
  progress: LabProgress,
  steps: readonly ListedStep[],
  t: Translate,
): HandIn {
  const { report } = progress;
  if (report === null) return { kind: "noReport", text: "" };
  const stale = staleText(progress, report, t);
  if (stale !== undefined) return { kind: "stale", text: stale };
  const lacked = lackedRequirements(progress, report);
  // A broken rule that has no step of its own is shown at the step with the files.
  const isRulesListed = steps.some(({ id }) => id === "rules");
  const isOnlyRules = lacked.join() === "rules" && !isRulesListed;
  const missing = steps.filter(
    (step) =>
      (isOnlyRules ? step.id === "agree" : lacked.some((id) => id === step.id)) ||
      isStillToDo(step, progress, report),
  );
  const lacks = [
    ...(lacked.length + missing.length === 0 ? [] : missingStepTexts(progress, report, missing, t)),
    ...inputTexts(report, t),
  ];
  if (lacks.length > 0) {
    const earlier = report.isOfEarlierCluster
      ? [t("Your saved report is about an earlier cluster.")]
      : [];
    const text = [...earlier, ...lacks].join(" ");
    return { kind: "incomplete", text, ...(missing[0] && { missingStep: missing[0].id }) };
  }
  if (!report.isOfEarlierCluster) return { kind: "ready", text: readyText(progress, report, t) };
  const text = t(
    "Your saved report is complete, but it is about an earlier cluster. You can still hand it in.",
  );
  return { kind: "earlier", text };
}

/** Whether a step is missing although it may cost no points. The list counts it, so the report does, too. */
function isStillToDo(
  { id, state }: ListedStep,
  progress: LabProgress,
  { met, isOfEarlierCluster }: ReportProgress,
): boolean {
  if (id === "tour" || id === "report") return false;
  const isOpen = state === "open" && !isOfEarlierCluster && progress.hasBegun;
  if (id !== "agree") return isOpen && !met.includes(id);
  // If a student's own nodes have no log files, the list ticks this step before any entry is stored.
  if (state === "done" && !isOfEarlierCluster) return false;
  const requirements = progress.requirements.map((each) => {
    return { ...each, verdict: met.includes(each.id) ? "met" : "missed" } as const;
  });
  // No report shows whether the student has looked at the logs.
  return !areLogsWorthSeeing({ requirements }) || (isOpen && areLogsWorthSeeing(progress));
}

/** Says that the report lacks work that the student has done. */
function staleText(
  progress: LabProgress,
  report: ReportProgress,
  t: Translate,
): string | undefined {
  const { requirements, catchUp } = progress;
  const earnsLess = report.points < sumOf(requirements, "points");
  if (earnsLess && hasTeachersTask(progress)) {
    const maxPoints = sumOf(requirements, "most");
    return t("The report is out of date: it earns {0} of {1} points.", report.points, maxPoints);
  }
  const lacksWork =
    requirements.some(({ id, verdict }) => verdict === "met" && !report.met.includes(id)) ||
    (report.lacksCatchUp && catchUp === "caughtUp");
  if (earnsLess || lacksWork)
    return t("The report is out of date: it lacks work that you have done.");
  return report.hasQuestions
    ? undefined
    : t("Your task has a question that is not in the report yet.");
}

function lackedRequirements(
  progress: LabProgress,
  report: ReportProgress,
): readonly RequirementId[] {
  const { requirements, catchUp } = progress;
  const lacksPoints = report.points < sumOf(requirements, "most");
  return requirements.flatMap(({ id, verdict, most }) => {
    // If the runs have a gap by now, the list ticks the step, and the student could not open it again.
    if (report.met.includes(id)) return report.lacksCatchUp && lacksCatchUp(id, catchUp) ? id : [];
    // A step that earns no points here may earn some under the teacher's task.
    const isWanted = most > 0 ? lacksPoints : !hasTeachersTask(progress) && verdict === "missed";
    return isWanted ? id : [];
  });
}

function missingStepTexts(
  progress: LabProgress,
  report: ReportProgress,
  [first, ...others]: readonly ListedStep[],
  t: Translate,
): readonly string[] {
  const maxPoints = sumOf(progress.requirements, "most");
  const points = hasTeachersTask(progress)
    ? [t("So far the report earns {0} of {1} points.", report.points, maxPoints)]
    : [];
  if (first === undefined) return [...points, t("The report does not show every step yet.")];
  return [
    others.length === 0
      ? t("The report lacks the step “{0}”.", first.title)
      : t("The report lacks {0} steps, starting with “{1}”.", others.length + 1, first.title),
    ...points,
  ];
}

/** What the student still has to type or to confirm. */
function inputTexts(
  { hasName, unanswered, unconfirmed }: ReportProgress,
  t: Translate,
): readonly string[] {
  const numbers = joinWithAnd(
    unconfirmed.map(({ number }) => String(number)),
    t,
  );
  return [
    ...(hasName ? [] : [t("Your name is missing.")]),
    ...(unanswered === 1 ? [t("1 question has no answer.")] : []),
    ...(unanswered > 1 ? [t("{0} questions have no answer.", unanswered)] : []),
    ...(unconfirmed.length === 1
      ? [t("You wrote answer {0} about another cluster: change it, or keep it.", numbers)]
      : []),
    ...(unconfirmed.length > 1
      ? [t("You wrote answers {0} about another cluster: change them, or keep them.", numbers)]
      : []),
  ];
}

function readyText(progress: LabProgress, { name }: ReportProgress, t: Translate): string {
  if (!hasTeachersTask(progress)) return t("Hand in {0}.", name);
  const maxPoints = sumOf(progress.requirements, "most");
  return progress.task.practice === undefined
    ? t("Hand in {0}. It earns all {1} points for the run.", name, maxPoints)
    : t("Hand in {0}. It earns all {1} points of this list.", name, maxPoints);
}
