import {
  generateQuestion,
  type Question,
  type QuestionKind,
} from "../../../../../src/features/teaching/questions/index.ts";

const generated = new Map<QuestionKind, Question[]>();

/** The questions of the first seeds. Generating them takes seconds, so the test files share them. */
export function firstQuestions(kind: QuestionKind, count = 1000): readonly Question[] {
  const known = generated.get(kind) ?? [];
  generated.set(kind, known);
  while (known.length < count) {
    known.push(generateQuestion(kind, known.length));
  }
  return known.slice(0, count);
}
