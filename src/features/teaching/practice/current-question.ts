import type { QuestionScreen, ShownQuestionPart } from "../pages/practice/index.ts";
import {
  nameKey,
  nextQuestionNumber,
  noAnswers,
  questionSeed,
  withAnswer,
  type GivenAnswer,
  type PracticeAnswers,
} from "../answers/index.ts";
import {
  checkPartAnswer,
  generateQuestion,
  isRightAnswer,
  questionTitleOf,
  type Question,
  type QuestionKind,
} from "../questions/index.ts";
import { mergedAnswers } from "./merged-answers.ts";
import type { CourseStatus } from "./course-status.ts";

/** One numbered question. Its picks are only in the stored answers, so the page explains nothing that is not stored. */
export class CurrentQuestion {
  readonly kind: QuestionKind;
  readonly question: Question;
  readonly #number: number;
  readonly #name: string;

  /** The question that the student has left half answered, or else the next one. */
  static of(kind: QuestionKind, answers: PracticeAnswers): CurrentQuestion {
    const last = answers.questions.get(kind)?.at(-1);
    const begun = last && new CurrentQuestion(kind, last);
    if (begun !== undefined && !begun.isAnsweredIn(answers)) return begun;
    const number = nextQuestionNumber(answers, kind);
    return new CurrentQuestion(kind, { number, name: answers.name });
  }

  private constructor(kind: QuestionKind, { number, name }: Omit<GivenAnswer, "picks">) {
    this.kind = kind;
    this.question = generateQuestion(kind, questionSeed(name, kind, number));
    this.#number = number;
    this.#name = name;
  }

  isAnsweredIn(answers: PracticeAnswers): boolean {
    return this.#picksIn(answers).length >= this.question.parts.length;
  }

  /** False if these answers lead to another question, for example because the name was corrected. */
  fits(answers: PracticeAnswers): boolean {
    const given = this.#givenIn(answers);
    if (given !== undefined) return nameKey(given.name) === nameKey(this.#name);
    const isNext = nextQuestionNumber(answers, this.kind) === this.#number;
    return isNext && nameKey(answers.name) === nameKey(this.#name);
  }

  /**
   * Adds the answer to the part that is open in `shown`. If another window has answered that part
   * meanwhile, its answer stays.
   */
  withPicked(
    answers: PracticeAnswers,
    shown: PracticeAnswers,
    picked: readonly string[],
  ): PracticeAnswers {
    const before = this.#picksIn(shown);
    const part = this.question.parts[before.length];
    const ids = part?.options.map(({ id }) => id).filter((id) => picked.includes(id)) ?? [];
    if (ids.length === 0) return answers;
    const answer = { number: this.#number, name: this.#name, picks: [...before, ids] };
    if (this.#givenIn(answers) === undefined) return withAnswer(answers, this.kind, answer);
    return mergedAnswers(answers, withAnswer(noAnswers, this.kind, answer));
  }

  screen(status: CourseStatus): QuestionScreen {
    const { answers } = status;
    const { situation, board, parts } = this.question;
    const picks = this.#picksIn(answers);
    // Only these fields go to the page. The others would give away the answer.
    const shown = parts.slice(0, picks.length + 1).map((part, at): ShownQuestionPart => {
      const { prompt, picks: howMany, options, marked } = part;
      const picked = picks[at];
      const outcome = picked === undefined ? null : checkPartAnswer(part, picked);
      return { prompt, picks: howMany, options, marked, outcome };
    });
    const isRight = this.isAnsweredIn(answers) ? isRightAnswer(this.question, picks) : null;
    const title = questionTitleOf(this.kind);
    const progress = status.progressIn(this.kind);
    const partCount = picks.length === 0 ? null : parts.length;
    return {
      kind: "question",
      title,
      progress,
      situation,
      board,
      parts: shown,
      partCount,
      isRight,
    };
  }

  #givenIn({ questions }: PracticeAnswers): GivenAnswer | undefined {
    return questions.get(this.kind)?.find(({ number }) => number === this.#number);
  }

  #picksIn(answers: PracticeAnswers): GivenAnswer["picks"] {
    return this.#givenIn(answers)?.picks ?? [];
  }
}
