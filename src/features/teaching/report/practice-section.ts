import { visible } from "../../../cluster/index.ts";
import {
  answersFileName,
  isGarbledName,
  questionSeed,
  replayPuzzle,
  type AssignedPuzzle,
  type GivenAnswer,
  type PracticeAnswers,
  type PracticeTask,
  type ReadAnswersResult,
} from "../answers/index.ts";
import { puzzleIds } from "../puzzles/index.ts";
import {
  checkPartAnswer,
  generateQuestion,
  isRightAnswer,
  questionKinds,
  questionTitleOf,
  type Question,
  type QuestionKind,
} from "../questions/index.ts";
import type { Block, Section, Table } from "./model.ts";
import { paragraph } from "./run-sections.ts";

/** A student's practice, ready for a report. */
export interface PracticeSection {
  readonly section: Section;
  /** The name in the file with the answers; empty if it has none. */
  readonly name: string;
}

/**
 * Shows the moves and the answers in words, with their results. Without a task, it shows all that the
 * student has done.
 */
export function practiceSection(
  read: ReadAnswersResult,
  task: PracticeTask | undefined,
): PracticeSection {
  const heading = "Puzzles and practice questions";
  if (read.kind === "unreadable") {
    return { section: { kind: "practice", heading, blocks: [paragraph(read.problem)] }, name: "" };
  }
  const { answers, problems } = read;
  const puzzles =
    task?.puzzles ?? puzzleIds.filter((id) => answers.puzzles.has(id)).map((id) => ({ id }));
  const kinds =
    task?.questions.map(({ kind }) => kind) ??
    questionKinds.filter((kind) => answers.questions.has(kind));
  const blocks = [
    ...problems.map(paragraph),
    ...puzzles.flatMap((puzzle) => puzzleBlocks(puzzle, answers)),
    ...kinds.flatMap((kind) => questionBlocks(kind, answers)),
  ];
  return { section: { kind: "practice", heading, blocks }, name: answers.name };
}

function puzzleBlocks(puzzle: AssignedPuzzle, answers: PracticeAnswers): readonly Block[] {
  const moves = answers.puzzles.get(puzzle.id);
  const { title, goal, made, result } = replayPuzzle(puzzle, moves ?? []);
  const heading = { kind: "heading", text: title } as const;
  if (moves === undefined) return [heading, paragraph("This puzzle is not solved yet.")];
  const list = { kind: "list", items: made, isNumbered: true } as const;
  return [
    heading,
    paragraph(`Goal: ${goal}`),
    ...(made.length === 0 ? [] : [list]),
    paragraph(result),
  ];
}

const maxShown = 20;

function questionBlocks(kind: QuestionKind, answers: PracticeAnswers): readonly Block[] {
  const heading = { kind: "heading", text: questionTitleOf(kind) } as const;
  const given = answers.questions.get(kind) ?? [];
  if (given.length === 0) return [heading, paragraph("No question is answered yet.")];
  const checked = given.map((answer) => {
    const question = generateQuestion(kind, questionSeed(answer.name, kind, answer.number));
    return { isRight: isRightAnswer(question, answer.picks), rows: rowsOf(question, answer) };
  });
  const garbled = given.find(
    ({ name }, at) => isGarbledName(name) && checked[at]?.isRight !== true,
  );
  if (garbled !== undefined) {
    const text = `The name “${visible(garbled.name)}” seems damaged, so these answers cannot be marked. The questions are generated from the name: correct it in ${answersFileName}.`;
    return [heading, paragraph(text)];
  }
  const right = checked.filter(({ isRight }) => isRight).length;
  const tally = `${right} right of ${given.length} answered`;
  const columns = [
    { title: "Number", looks: "number" },
    { title: "Question" },
    { title: "Answer" },
    { title: "Result" },
  ] as const;
  const caption = given.length > maxShown ? `${tally}; the last ${maxShown}` : tally;
  const rows = checked.slice(-maxShown).flatMap((each) => each.rows);
  return [heading, { kind: "table", caption, columns, rows }];
}

/** One row for each part of the question. */
function rowsOf({ parts }: Question, { number, picks }: GivenAnswer): Table["rows"] {
  return parts.map((part, at) => {
    const picked = picks[at] ?? [];
    // An edited file may pick anything, and any number of times.
    const labels = picked.slice(0, part.options.length).map((id) => {
      return part.options.find((option) => option.id === id)?.label ?? visible(id.slice(0, 20));
    });
    const verdict = checkPartAnswer(part, picked).isRight ? "right" : "wrong";
    const result = at < picks.length ? verdict : "not answered";
    return [at === 0 ? String(number) : "", part.prompt, labels.join(", "), result];
  });
}
