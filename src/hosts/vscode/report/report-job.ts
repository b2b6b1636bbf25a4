import type { Job } from "../../../platform/node/index.ts";
import { findTask, readTask } from "../../../teaching/marking/index.ts";
import {
  writeReport,
  type ReportOutcome,
  type ReportRequest,
} from "../../../teaching/report/index.ts";

export interface ReportTask extends ReportRequest {
  /** The folder in which the teacher's task may lie. */
  readonly taskFolder?: string;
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
export const reportJob: Job<ReportTask, number, ReportResult> = async (request, link) => {
  const options = { progress: (share: number) => link.say(share), signal: link.signal };
  const file = request.taskFolder === undefined ? undefined : await findTask(request.taskFolder);
  if (file === undefined) return await writeReport(request, options);
  if (file.problem !== null) return { kind: "unreadTask", problem: file.problem };
  const read = readTask(file.text);
  if (read.kind === "task") {
    return await writeReport({ ...request, questions: read.task.questions }, options);
  }
  const [{ line, text } = { line: 1, text: "" }] = read.problems;
  return { kind: "wrongTask", task: file.path, line, text };
};
