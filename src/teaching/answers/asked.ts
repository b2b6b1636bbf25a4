import { sayIn } from "../../views/wording/index.ts";
import { isRightAnswer, questionOf, type QuestionKind } from "../questions/index.ts";
import type { GivenAnswer } from "./answers.ts";
import { questionSeed } from "./names.ts";

/** Makes the question again from the name, the kind and the number, and judges the picks. */
export function isAnsweredRight(kind: QuestionKind, { name, number, picks }: GivenAnswer): boolean {
  return isRightAnswer(questionOf(kind, questionSeed(name, kind, number), english), picks);
}

const english = sayIn({});
