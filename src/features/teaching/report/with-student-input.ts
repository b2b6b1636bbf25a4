import type { Block, Report, Section } from "./model.ts";
import { inReadingOrder } from "./outline.ts";
import { isAnswerField, type ReportField } from "./page/fields.ts";
import { escapeHtmlText } from "./page/escape-html.ts";

export type TypedField = Pick<ReportField, "kind" | "label" | "text" | "cluster">;

/**
 * Carries the fields of earlier reports over into a new one. An answer goes only under the very question that
 * it was typed under. If the new report does not ask that question, the answer is kept in a section of its own.
 */
export function withStudentInput(report: Report, fields: readonly TypedField[]): Report {
  const filled = fields.filter(({ text }) => text !== "");
  const left = filled.filter(isAnswerField);
  const take = (question: string): TypedField | undefined => {
    const at = left.findIndex(({ label }) => escapeHtmlText(label) === escapeHtmlText(question));
    return at === -1 ? undefined : left.splice(at, 1)[0];
  };
  const answered = (block: Block): Block =>
    block.kind === "questions" ? { ...block, ...answersIn(block.questions.map(take)) } : block;
  const sections = report.sections.map((each) => ({ ...each, blocks: each.blocks.map(answered) }));
  const date = filled.find(({ kind }) => kind === "date")?.text;
  // A date in our own form is that of the earlier run. Any other one was typed.
  const isDateTyped = date !== undefined && !/^\d{4}-\d\d-\d\d$/.test(date);
  return {
    ...report,
    name:
      report.name ?? filled.find(({ kind }) => kind === "name")?.text ?? report.likelyName ?? null,
    studentNumber: filled.find(({ kind }) => kind === "studentNumber")?.text ?? "",
    date: isDateTyped ? date : (report.date ?? date ?? null),
    sections: left.length === 0 ? sections : inReadingOrder([...sections, earlierSection(left)]),
  };
}

function answersIn(fields: readonly (TypedField | undefined)[]) {
  return {
    answers: fields.map((field) => field?.text ?? ""),
    clusters: fields.map((field) => field?.cluster),
  };
}

function earlierSection(answers: readonly TypedField[]): Section {
  return {
    kind: "questions",
    heading: earlierAnswersHeading(),
    blocks: [
      { kind: "paragraph", text: earlierAnswersNote() },
      {
        kind: "questions",
        isEarlier: true,
        questions: answers.map(({ label }) => label),
        ...answersIn(answers),
      },
    ],
  };
}

export function earlierAnswersHeading(): string {
  return "Answers to earlier questions";
}

export function earlierAnswersNote(): string {
  return "An earlier version of this report asked these questions.";
}
