import { shortened } from "../../../cluster/index.ts";
import { htmlOfReport } from "../../../sources/saved/index.ts";
import { fieldsIn, type ReportField } from "../report/index.ts";
import { extractReportSummary, isDraftReport } from "../report/node/index.ts";
import type { FilledInReport } from "./marked-submission.ts";
import type { SubmissionFile } from "./reading/submission-file.ts";
import { findReportCandidates } from "./reading/reports.ts";

/** The answers of a whole class are in memory together. docs/marking-reference.md lists these limits, too. */
const limits = {
  reports: 3,
  answers: 100,
  answerLength: 20_000,
  questionLength: 2_000,
  nameLength: 80,
  summaryLength: 1_000,
};

export const picturePlaceholder = "[A picture is in the report.]";

/** What the student has typed into the largest reports. It changes no points. */
export async function readFilledInReports(
  files: readonly SubmissionFile[],
): Promise<{ readonly reports: readonly FilledInReport[]; readonly remarks: readonly string[] }> {
  const reports: FilledInReport[] = [];
  const remarks: string[] = [];
  for (const { path, read } of findReportCandidates(files)) {
    const html = await read().then(htmlOfReport, () => "");
    const fields = fieldsIn(html);
    if (fields.length === 0) continue;
    if (reports.length === limits.reports) {
      remarks.push(`Only the answers of the ${limits.reports} largest reports were read.`);
      break;
    }
    const isDraft = isDraftReport(html);
    reports.push(reportOf(path, fields, isDraft ? "" : extractReportSummary(html)));
    if (isDraft) remarks.push(`${path} is a draft: it has answers, but no run.`);
  }
  return { reports, remarks };
}

function reportOf(file: string, fields: readonly ReportField[], summary: string): FilledInReport {
  const line = (kind: ReportField["kind"]): string => {
    const text = fields.find((field) => field.kind === kind)?.text ?? "";
    return shortened(text.replaceAll("\n", " "), limits.nameLength);
  };
  const answers = fields
    .filter(
      (field) => field.kind === "answer" || (field.kind === "earlierAnswer" && isFilled(field)),
    )
    .slice(0, limits.answers)
    .map((field) => ({
      question: shortened(field.label, limits.questionLength),
      answer: answerIn(field),
    }));
  const asked = fields.filter(({ kind }) => kind === "answer");
  return {
    file,
    name: line("name"),
    studentNumber: line("studentNumber"),
    answers,
    asked: asked.length,
    answered: asked.filter(isFilled).length,
    summary: shortened(summary, limits.summaryLength),
  };
}

function answerIn({ text, pictures }: ReportField): string {
  return [
    ...(text === "" ? [] : [text.slice(0, limits.answerLength)]),
    ...(text.length > limits.answerLength ? ["[The rest is in the report.]"] : []),
    ...(pictures.length > 0 ? [picturePlaceholder] : []),
  ].join("\n");
}

function isFilled({ text, pictures }: ReportField): boolean {
  return text !== "" || pictures.length > 0;
}
