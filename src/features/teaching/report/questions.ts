import { visible } from "../../../cluster/index.ts";
import type { Section } from "./model.ts";

/**
 * The questions of the lab, by the step at which the list asks them. The report and the lab's README ask the
 * same. An answer is found by the text of its question, so a change here moves it to the earlier answers.
 */
export function labQuestions(): Readonly<Record<string, string>> {
  return {
    leader: "Which node becomes the first leader, and why that one?",
    crash: "How long does it take to replace a crashed leader? What happens to the term?",
    majority: "Why can one node of three not become leader? What could go wrong if it did?",
    entries: "Why can an entry be committed with one node down? How does that node get it?",
    agree: "Why does each node store its term and its vote?",
  };
}

/** Three questions of the lab are about Raft itself. The answer to any other one may be true of one cluster only. */
export function isAboutOwnCluster(question: string): boolean {
  const { majority, entries, agree } = labQuestions();
  return ![majority, entries, agree].includes(question);
}

/** Asks these questions, or those of the lab if there are none. */
export function questionsSection(questions: readonly string[]): Section {
  const asked =
    questions.length > 0 ? questions.map(normalizeQuestion) : Object.values(labQuestions());
  return {
    kind: "questions",
    heading: "Questions",
    blocks: [{ kind: "questions", questions: asked }],
  };
}

/** A teacher's question as a report asks it: in one line, and with control characters spelt out. */
export function normalizeQuestion(question: string): string {
  return visible(question.trim().replace(/\s+/g, " "));
}
