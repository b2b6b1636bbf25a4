import type { Report } from "./model.ts";
import { inReadingOrder } from "./outline.ts";
import { questionsSection } from "./questions.ts";
import { reportLabels, type ReportOptions } from "./report-of-run.ts";

/** Makes the report of a student who has only solved puzzles and answered questions. */
export function reportOfPractice(options: ReportOptions): Report {
  const { title, name, practice, questions = [] } = options;
  const own = "What surprised you most, and which rule of Raft explains it?";
  const sections = [
    questionsSection(questions.length > 0 ? questions : [own]),
    ...(practice === undefined ? [] : [practice]),
  ];
  return {
    title: title ?? "Raft lab report",
    name: name ?? null,
    date: null,
    summary: "",
    labels: reportLabels(),
    sections: inReadingOrder(sections),
  };
}
