import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { parseScenario } from "../../../../src/sources/scenario/index.ts";
import {
  nextQuestionNumber,
  noAnswers,
  questionSeed,
  serializeAnswers,
  withAnswer,
  withSolution,
  withStudentName,
  type PracticeAnswers,
} from "../../../../src/features/teaching/answers/index.ts";
import { generateQuestion } from "../../../../src/features/teaching/questions/index.ts";

/** A teacher's puzzle. The player may wake nodes and deliver messages, and nothing else. */
export const customPuzzle = `title A first leader
goal Make n1 the leader.
nodes 3
allow wake deliver
win when role leader on n1
`;

export const customMoves = ["wake n1", "deliver n1 to n2", "deliver n2 to n1"];

const parsed = parseScenario(
  await readFile(
    join(import.meta.dirname, "../../../../scenarios/puzzles/two-leaders.raft"),
    "utf8",
  ),
);

/** Our solution of the puzzle `two-leaders`. */
export const ourMoves =
  parsed.kind === "scenario"
    ? (parsed.scenario.puzzle?.solution.map(({ text }) => text) ?? [])
    : [];

const practice = {
  puzzles: { "two-leaders": 2, "./puzzles/own.raft": 3 },
  questions: { election: 3 },
};

/** The files of a task with 8 points for practice, and with these points for a cluster. */
export function practiceTask(points?: object): Readonly<Record<string, string>> {
  return {
    "lab.jsonc": JSON.stringify({ points, practice }, undefined, 2),
    "puzzles/own.raft": customPuzzle,
  };
}

/** Answers the next questions of the kind `election`: `+` rightly, and `-` wrongly. */
export function withElectionAnswers(before: PracticeAnswers, results: string): PracticeAnswers {
  return results.split("").reduce((answers, result) => {
    const { name } = answers;
    const number = nextQuestionNumber(answers, "election");
    const { parts } = generateQuestion("election", questionSeed(name, "election", number));
    const picks = parts.map(({ right, options }) => {
      if (result === "+") return right;
      return [options.find(({ id }) => !right.includes(id))?.id ?? "none"];
    });
    return withAnswer(answers, "election", { number, name, picks });
  }, before);
}

export interface PracticeOverrides {
  readonly ours?: readonly string[];
  readonly own?: readonly string[];
  readonly results?: string;
}

/** What a student has who has done everything, except for what `done` says. */
export function answersOf(name: string, done: PracticeOverrides = {}): PracticeAnswers {
  const { ours = ourMoves, own = customMoves, results = "+++" } = done;
  let answers = withStudentName(noAnswers, name);
  if (ours.length > 0) answers = withSolution(answers, "two-leaders", ours);
  if (own.length > 0) answers = withSolution(answers, "./puzzles/own.raft", own);
  return withElectionAnswers(answers, results);
}

export function answersFileText(name: string, done: PracticeOverrides = {}): string {
  return serializeAnswers(answersOf(name, done));
}
