import type { FilledInReport, MarkedClass } from "../marked-submission.ts";
import { possibleCopiesIn, uniqueSubmissionNames } from "./summary.ts";

/** The answers of a class as a table. */
export interface AnswerSheet {
  /** Every question that a report has, in the order in which they are first met. */
  readonly questions: readonly string[];
  /** A row for each report, and an empty one for each submission without a report. */
  readonly rows: readonly AnswerRow[];
}

interface AnswerRow extends Omit<FilledInReport, "answers"> {
  /** The name of the submission. `name` is the one that the student has typed. */
  readonly person: string;
  readonly folder: string;
  /** The points of the submission; null if a person must mark it. */
  readonly points: number | null;
  readonly most: number;
  /** The people who have handed in the same run. */
  readonly sameRunAs: readonly string[];
  /** One for each question; "" if there is none. */
  readonly answers: readonly string[];
}

const noReport: FilledInReport = {
  file: "",
  name: "",
  studentNumber: "",
  answers: [],
  asked: 0,
  answered: 0,
  summary: "",
};

export function answerSheetOf(
  marked: Pick<MarkedClass, "submissions" | "likenesses">,
): AnswerSheet {
  const { submissions } = marked;
  const copies = possibleCopiesIn(marked);
  const people = uniqueSubmissionNames(submissions);
  const all = submissions.flatMap(({ reports }) => reports).flatMap(({ answers }) => answers);
  const questions = [...new Set(all.map(({ question }) => question))];
  const rows = submissions.flatMap(({ folder, reports, points, most, byHand }) =>
    (reports.length === 0 ? [noReport] : reports).map((report) => ({
      ...report,
      person: people.get(folder) ?? folder,
      folder,
      points: byHand ? null : points,
      most,
      sameRunAs: copies.get(folder) ?? [],
      answers: questions.map((question) => answerTo(question, report)),
    })),
  );
  return { questions, rows };
}

/** A report may also keep an earlier answer to the same question. */
function answerTo(question: string, { answers }: FilledInReport): string {
  return answers
    .flatMap((each) => (each.question === question && each.answer !== "" ? each.answer : []))
    .join("\n");
}
