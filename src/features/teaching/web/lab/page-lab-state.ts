import type { Lab } from "../../../../commands/index.ts";
import { nameKey } from "../../answers/index.ts";
import {
  createChecklist,
  isOfOtherCluster,
  lacksCatchUp,
  simulatedLabProgress,
  sumOf,
  type LabChecklist,
  type LabProgress,
  type ReportProgress,
} from "../../checklist/index.ts";
import { clusterSituation } from "../../commands/checklist/index.ts";
import type { MarkedRequirement, Task } from "../../marking/index.ts";
import { isAboutOwnCluster, labQuestions, normalizeQuestion } from "../../report/index.ts";
import type { LabCluster } from "./lab-cluster.ts";
import { clusterIdOf, labLimits, type StoredCluster, type StoredLab } from "./stored-lab.ts";

export const reportFileName = "lab-report.html";

/** All that decides how far a student is, apart from their cluster. */
export interface PageLabState {
  readonly task: Task;
  /** The id of the teacher's task; null for the ready-made lab. */
  readonly taskId: string | null;
  readonly stored: StoredLab;
  readonly name: string;
  readonly practice: MarkedRequirement | undefined;
}

export function pageLabProgress(lab: PageLabState, cluster: LabCluster): LabProgress {
  const { task, stored, practice } = lab;
  const work = {
    task,
    taskFile: lab.taskId !== null ? { path: "", name: "this page", problem: null } : null,
    cluster: clusterIdOf(stored.cluster),
    practice,
    answers: stored.answers.map((each) => ({ ...each, answer: each.answer.trim() })),
    report: reportProgressOf(lab),
  };
  return simulatedLabProgress(work, cluster.runs(), cluster.logs());
}

export function pageChecklist(
  progress: LabProgress,
  { actions, hasSeenLogs }: StoredCluster,
  lab: Lab,
  isTourTaken: boolean,
): LabChecklist {
  return createChecklist(progress, {
    ...clusterSituation(lab),
    isTourTaken,
    hasSubmitted: actions.some(({ action }) => action.kind === "submit"),
    seenLogs: hasSeenLogs ? progress.logs : [],
  });
}

/** The questions of the report, with their answers. */
export function askedQuestions({ task, stored }: PageLabState) {
  const asked =
    task.questions.length > 0
      ? task.questions.map(normalizeQuestion)
      : Object.values(labQuestions());
  return asked.map((question) => {
    const found = stored.answers.find((each) => each.question === question);
    const isUnconfirmed =
      found !== undefined && isOfOtherCluster(found, clusterIdOf(stored.cluster));
    return { question, answer: found?.answer ?? "", isUnconfirmed };
  });
}

export function withTypedAnswer(stored: StoredLab, question: string, typed: string): StoredLab {
  const answer = typed.slice(0, labLimits.answerLength);
  const isOfCluster = isAboutOwnCluster(question) && answer.trim() !== "";
  const given = { question, answer, ...(isOfCluster && { cluster: clusterIdOf(stored.cluster) }) };
  return {
    ...stored,
    answers: [...stored.answers.filter((each) => each.question !== question), given],
  };
}

/** What a report holds that is written now. */
export function reportRecordOf(
  lab: PageLabState,
  { requirements, catchUp }: LabProgress,
): StoredLab["report"] {
  return {
    cluster: clusterIdOf(lab.stored.cluster),
    task: taskText(lab),
    points: sumOf(requirements, "points"),
    met: requirements.filter(({ verdict }) => verdict === "met").map(({ id }) => id),
    lacksCatchUp: lacksCatchUp("entries", catchUp),
    typed: typedText(lab),
  };
}

function reportProgressOf(lab: PageLabState): ReportProgress | null {
  const { report, cluster } = lab.stored;
  // The teacher may have changed the task since.
  if (report?.task !== taskText(lab)) return null;
  const isOfEarlierCluster = report.cluster !== clusterIdOf(cluster);
  const asked = askedQuestions(lab);
  return {
    ...report,
    name: reportFileName,
    isOfEarlierCluster,
    lacksEdits: report.typed !== typedText(lab),
    // Unless the report lacks edits, it has what is typed now.
    hasName: lab.name.trim() !== "",
    unanswered: asked.filter(({ answer }) => answer.trim() === "").length,
    hasQuestions: true,
    unconfirmed: asked.flatMap(({ question, isUnconfirmed }, at) =>
      isUnconfirmed && !isOfEarlierCluster ? { number: at + 1, question } : [],
    ),
  };
}

function taskText({ taskId, task }: PageLabState): string {
  return JSON.stringify([taskId, task.nodes, task.entries, task.requirements]);
}

function typedText(lab: PageLabState): string {
  const answers = askedQuestions(lab).map(({ answer }) => answer.trim());
  return JSON.stringify([nameKey(lab.name), lab.stored.studentNumber.trim(), ...answers]);
}
