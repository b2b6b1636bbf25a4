import type { QuestionKind } from "../questions/index.ts";
import { tidyName } from "./names.ts";

export const answersFileName = "raft-practice.json";

/** Course sites and browsers add to the name of a file, as in `raft-practice (1).json`. */
export function isAnswersFile(name: string): boolean {
  const lower = name.toLowerCase();
  return lower.includes("raft-practice") && lower.endsWith(".json");
}

/** What a student has done. It holds no result: whoever needs one plays the moves and asks the questions again. */
export interface PracticeAnswers {
  /** Empty if nobody has asked for it. */
  readonly name: string;
  /** The winning moves, by the id of the puzzle. */
  readonly puzzles: ReadonlyMap<string, readonly string[]>;
  /** By the kind of question, in the order of their numbers. A kind that we do not know is kept. */
  readonly questions: ReadonlyMap<string, readonly GivenAnswer[]>;
  /** The ids of the lessons that were watched. */
  readonly lessons: readonly string[];
}

export interface GivenAnswer {
  /** Counted from 1. A kind has each number once, whatever the names are. */
  readonly number: number;
  /** The name from which the question was made. It stays when the student corrects their name. */
  readonly name: string;
  /** The ids of the picked options, for each part of the question. */
  readonly picks: readonly (readonly string[])[];
}

/** These limits keep one file from stalling the marking of a class. docs/formats.md lists them, too. */
export const answerLimits = {
  fileBytes: 1024 * 1024,
  /** The characters of a name. */
  name: 200,
  /** The answers to one kind of question. */
  answers: 200,
} as const;

export const noAnswers: PracticeAnswers = {
  name: "",
  puzzles: new Map(),
  questions: new Map(),
  lessons: [],
};

/** Later questions are made from this name. The answers so far keep the name under which they were given. */
export function withStudentName(answers: PracticeAnswers, name: string): PracticeAnswers {
  return { ...answers, name: tidyName(name).slice(0, answerLimits.name) };
}

/** The new moves replace earlier ones, even shorter ones: the teacher may have changed the puzzle since. */
export function withSolution(
  answers: PracticeAnswers,
  puzzle: string,
  moves: readonly string[],
): PracticeAnswers {
  return { ...answers, puzzles: new Map(answers.puzzles).set(puzzle, moves) };
}

/** The number of the question of this kind that the student gets next. */
export function nextQuestionNumber({ questions }: PracticeAnswers, kind: QuestionKind): number {
  return (questions.get(kind)?.at(-1)?.number ?? 0) + 1;
}

/**
 * Only the first answer to a number counts, so a second one changes nothing. At the limit, the new answer
 * replaces the last one, and the numbers go on.
 */
export function withAnswer(
  answers: PracticeAnswers,
  kind: QuestionKind,
  answer: GivenAnswer,
): PracticeAnswers {
  const before = answers.questions.get(kind) ?? [];
  if (before.some(({ number }) => number === answer.number)) return answers;
  const all = [...before.slice(0, answerLimits.answers - 1), answer].toSorted(
    (one, other) => one.number - other.number,
  );
  return { ...answers, questions: new Map(answers.questions).set(kind, all) };
}

export function withLesson(answers: PracticeAnswers, lesson: string): PracticeAnswers {
  if (answers.lessons.includes(lesson)) return answers;
  return { ...answers, lessons: [...answers.lessons, lesson] };
}

/** Whether `later` has moves for each puzzle, and each answer, that `earlier` has. */
export function holdsAllOf(later: PracticeAnswers, earlier: PracticeAnswers): boolean {
  const keysOf = ({ puzzles, questions }: PracticeAnswers) => [
    ...puzzles.keys(),
    ...[...questions].flatMap(([kind, given]) =>
      given.map(({ number, picks }) => JSON.stringify([kind, number, picks])),
    ),
  ];
  const kept = new Set(keysOf(later));
  return keysOf(earlier).every((key) => kept.has(key));
}
