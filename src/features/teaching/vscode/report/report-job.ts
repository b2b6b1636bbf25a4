import { pathExists, type Job } from "../../../../platform/node/index.ts";
import { reportScorer } from "../../checklist/node/index.ts";
import { isPracticeOnly } from "../../marking/index.ts";
import { findTask, openTask } from "../../marking/node/index.ts";
import { writeReport, type ReportOutcome, type ReportRequest } from "../../report/node/index.ts";

export interface ReportTask extends ReportRequest {
  /** The folder in which the teacher's task may lie. */
  readonly taskFolder?: string;
  /** True if nobody has chosen the source: it is the report that the student hands in. */
  readonly isOfLab?: boolean;
  /** True if the student does the lab with nodes of their own program. */
  readonly isOwnProgram?: boolean;
}

/** If the task cannot be used, nothing is written, because the teacher's questions are not known. */
export type ReportResult =
  | ReportOutcome
  | { readonly kind: "unreadTask"; readonly problem: string }
  | {
      readonly kind: "wrongTask";
      readonly task: string;
      readonly line: number;
      readonly text: string;
    };

/** Writes a report with the teacher's questions, and says which share of it is done. */
export const reportJob: Job<ReportTask, number, ReportResult> = async (request, channel) => {
  const options = { progress: (share: number) => channel.send(share), signal: channel.signal };
  const file = request.taskFolder === undefined ? undefined : await findTask(request.taskFolder);
  if (file === undefined) {
    const outcome = await writeReport(request, {
      ...options,
      score: reportScorer(undefined, request.isOwnProgram),
    });
    // The default task's points show a loss, but the student has never seen them.
    const loss = outcome.kind === "exists" && outcome.loss;
    return loss ? { ...outcome, loss: { ...loss, points: null } } : outcome;
  }
  if (file.problem !== null) return { kind: "unreadTask", problem: file.problem };
  const read = await openTask(file);
  if (read.kind === "task") {
    const { questions, practice } = read.task;
    const { answers } = request;
    // The student may have played with a cluster, too. But the task does not ask for that.
    const isAlone = isPracticeOnly(read.task) && request.isOfLab === true;
    const source =
      isAlone && answers !== undefined && (await pathExists(answers)) ? answers : request.source;
    const score = reportScorer(read.task, request.isOwnProgram);
    return await writeReport({ ...request, source, questions, practice }, { ...options, score });
  }
  const [{ line, text } = { line: 1, text: "" }] = read.problems;
  return { kind: "wrongTask", task: file.path, line, text };
};
