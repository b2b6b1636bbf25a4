import type { Report } from "./model.ts";
import { questionsSection } from "./questions.ts";
import { labelsIn, type ReportOptions } from "./report-of-run.ts";

/** Makes the report of a student who has only solved puzzles and answered questions. */
export function reportOfPractice(options: ReportOptions): Report {
  const { title, name, say, practice, questions = [] } = options;
  const own = say("What surprised you most, and which rule of Raft explains it?");
  const sections = [
    questionsSection(questions.length > 0 ? questions : [own], say),
    ...(practice === undefined ? [] : [practice]),
  ];
  return {
    title: title ?? say("Raft lab report"),
    name: name ?? null,
    date: null,
    summary: "",
    labels: labelsIn(say),
    sections: sections.filter(({ blocks }) => blocks.length > 0),
  };
}
