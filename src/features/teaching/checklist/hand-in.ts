import { joinWithAnd } from "../../../views/wording/index.ts";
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
export function handInStatus(progress: LabProgress, steps: readonly ListedStep[]): HandIn {
  const { report } = progress;
  if (report === null) return { kind: "noReport", text: "" };
  const stale = staleText(progress, report);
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
    ...(lacked.length + missing.length === 0 ? [] : missingStepTexts(progress, report, missing)),
    ...inputTexts(report),
  ];
  if (lacks.length > 0) {
    const earlier = report.isOfEarlierCluster
      ? ["Your saved report is about an earlier cluster."]
      : [];
    const text = [...earlier, ...lacks].join(" ");
    return { kind: "incomplete", text, ...(missing[0] && { missingStep: missing[0].id }) };
  }
  if (!report.isOfEarlierCluster) return { kind: "ready", text: readyText(progress, report) };
  const text =
    "Your saved report is complete, but it is about an earlier cluster. You can still hand it in.";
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
function staleText(progress: LabProgress, report: ReportProgress): string | undefined {
  const { requirements, catchUp } = progress;
  const earnsLess = report.points < sumOf(requirements, "points");
  if (earnsLess && hasTeachersTask(progress)) {
    const maxPoints = sumOf(requirements, "most");
    return `The report is out of date: it earns ${report.points} of ${maxPoints} points.`;
  }
  const lacksWork =
    report.lacksEdits === true ||
    requirements.some(({ id, verdict }) => verdict === "met" && !report.met.includes(id)) ||
    (report.lacksCatchUp && catchUp === "caughtUp");
  if (earnsLess || lacksWork) return "The report is out of date: it lacks work that you have done.";
  return report.hasQuestions
    ? undefined
    : "Your task has a question that is not in the report yet.";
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
): readonly string[] {
  const maxPoints = sumOf(progress.requirements, "most");
  const points = hasTeachersTask(progress)
    ? [`So far the report earns ${report.points} of ${maxPoints} points.`]
    : [];
  if (first === undefined) return [...points, "The report does not show every step yet."];
  return [
    others.length === 0
      ? `The report lacks the step “${first.title}”.`
      : `The report lacks ${others.length + 1} steps, starting with “${first.title}”.`,
    ...points,
  ];
}

/** What the student still has to type or to confirm. */
function inputTexts({ hasName, unanswered, unconfirmed }: ReportProgress): readonly string[] {
  const numbers = joinWithAnd(unconfirmed.map(({ number }) => String(number)));
  return [
    ...(hasName ? [] : ["Your name is missing."]),
    ...(unanswered === 1 ? ["1 question has no answer."] : []),
    ...(unanswered > 1 ? [`${unanswered} questions have no answer.`] : []),
    ...(unconfirmed.length === 1
      ? [`You wrote answer ${numbers} about another cluster: change it, or keep it.`]
      : []),
    ...(unconfirmed.length > 1
      ? [`You wrote answers ${numbers} about another cluster: change them, or keep them.`]
      : []),
  ];
}

function readyText(progress: LabProgress, { name }: ReportProgress): string {
  if (!hasTeachersTask(progress)) return `Hand in ${name}.`;
  const maxPoints = sumOf(progress.requirements, "most");
  return progress.task.practice === undefined
    ? `Hand in ${name}. It earns all ${maxPoints} points for the run.`
    : `Hand in ${name}. It earns all ${maxPoints} points of this list.`;
}
