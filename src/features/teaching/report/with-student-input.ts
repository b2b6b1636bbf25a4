import type { Translate } from "../../../views/wording/index.ts";
import type { Block, Report, Section } from "./model.ts";
import { inReadingOrder } from "./outline.ts";
import { isAnswerField, type ReportField, type StudentAnswer } from "./page/fields.ts";
import { escapeHtmlText } from "./page/escape-html.ts";

/**
 * Carries the fields of earlier reports over into a new one. An answer goes only under the very question that
 * it was typed under. If the new report does not ask that question, the answer is kept in a section of its own.
 */
export function withStudentInput(
  report: Report,
  fields: readonly ReportField[],
  t: Translate,
): Report {
  const filled = fields.filter(({ text }) => text !== "");
  const left = filled
    .filter(isAnswerField)
    .map(({ label, text }): StudentAnswer => ({ question: label, answer: text }));
  const take = (question: string): string => {
    const at = left.findIndex((each) => escapeHtmlText(each.question) === escapeHtmlText(question));
    return at === -1 ? "" : (left.splice(at, 1)[0]?.answer ?? "");
  };
  const answered = (block: Block): Block =>
    block.kind === "questions" ? { ...block, answers: block.questions.map(take) } : block;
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
    sections: left.length === 0 ? sections : inReadingOrder([...sections, earlierSection(left, t)]),
  };
}

function earlierSection(answers: readonly StudentAnswer[], t: Translate): Section {
  return {
    heading: earlierAnswersHeading(t),
    blocks: [
      { kind: "paragraph", text: earlierAnswersNote(t) },
      {
        kind: "questions",
        isEarlier: true,
        questions: answers.map(({ question }) => question),
        answers: answers.map(({ answer }) => answer),
      },
    ],
  };
}

export function earlierAnswersHeading(t: Translate): string {
  return t("Answers to earlier questions");
}

export function earlierAnswersNote(t: Translate): string {
  return t("An earlier version of this report asked these questions.");
}
