import { getOrInsert } from "../../../platform/index.ts";
import {
  generateQuestion,
  isRightAnswer,
  questionKinds,
  type QuestionKind,
} from "../questions/index.ts";
import { normalizeName, questionSeed } from "./student-names.ts";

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
  return { ...answers, name: normalizeName(name).slice(0, answerLimits.name) };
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

/** Makes the question again from the name, the kind and the number, and checks the picks. */
export function isAnsweredRight(kind: QuestionKind, { name, number, picks }: GivenAnswer): boolean {
  if (verdicts.size > 2 * answerLimits.answers * questionKinds.length) verdicts.clear();
  return getOrInsert(verdicts, JSON.stringify([kind, name, number, picks]), () =>
    isRightAnswer(generateQuestion(kind, questionSeed(name, kind, number)), picks),
  );
}

/** Making a question takes milliseconds, and `answersToKeep` may ask about 200 of them without a pause. */
const verdicts = new Map<string, boolean>();

/** Only the first answer to a number counts, so a second one changes nothing. At the limit, the numbers go on. */
export function withAnswer(
  answers: PracticeAnswers,
  kind: QuestionKind,
  answer: GivenAnswer,
): PracticeAnswers {
  const before = answers.questions.get(kind) ?? [];
  if (before.some(({ number }) => number === answer.number)) return answers;
  const all = answersToKeep(kind, [...before, answer]);
  return { ...answers, questions: new Map(answers.questions).set(kind, all) };
}

/**
 * The answers of one kind in the order of their numbers, and within the limit. The newest one stays: its
 * question may be open, and the next number follows from it. Of the others the wrong ones go first, from the
 * end on, so that an earlier copy of the file differs as little as possible.
 */
export function answersToKeep(kind: string, given: readonly GivenAnswer[]): readonly GivenAnswer[] {
  const sorted = given.toSorted((one, other) => one.number - other.number);
  const known = questionKinds.find((each) => each === kind);
  const kept = new Set(sorted);
  for (const answer of sorted.slice(0, -1).toReversed()) {
    if (kept.size <= answerLimits.answers) break;
    if (known === undefined || !isAnsweredRight(known, answer)) kept.delete(answer);
  }
  return [...[...kept].slice(0, -1).slice(0, answerLimits.answers - 1), ...sorted.slice(-1)];
}

export function withLesson(answers: PracticeAnswers, lesson: string): PracticeAnswers {
  if (answers.lessons.includes(lesson)) return answers;
  return { ...answers, lessons: [...answers.lessons, lesson] };
}

/** Whether `later` has moves for each puzzle, and each answer, that `earlier` has. */
export function includesAllAnswers(later: PracticeAnswers, earlier: PracticeAnswers): boolean {
  const keysOf = ({ puzzles, questions }: PracticeAnswers) => [
    ...puzzles.keys(),
    ...[...questions].flatMap(([kind, given]) =>
      given.map(({ number, picks }) => JSON.stringify([kind, number, picks])),
    ),
  ];
  const kept = new Set(keysOf(later));
  return keysOf(earlier).every((key) => kept.has(key));
}
