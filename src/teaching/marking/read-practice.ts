import type { Node } from "jsonc-parser";
import { isOwnPuzzle, ownPuzzleId, type PracticeTask } from "../answers/index.ts";
import { isPuzzleId, puzzleIds } from "../puzzles/index.ts";
import { questionKinds } from "../questions/index.ts";
import { membersOf, mostPoints, quotedIds, wholeIn, type TaskComplaint } from "./task-values.ts";

const mostPuzzles = 50;
const mostRightAnswers = 20;

/** Reads the part `practice` of a task file. */
export function practiceIn(value: Node, wrong: TaskComplaint): PracticeTask {
  let practice: PracticeTask = { puzzles: [], questions: [] };
  const members = value.type === "object" ? membersOf(value) : [];
  for (const { name, at, value: part } of members) {
    if (name !== "puzzles" && name !== "questions") {
      wrong(at, `"${name}" is unknown. "practice" may have "puzzles" and "questions".`);
    } else if (part.type !== "object") wrong(at, shapes[name]);
    else if (name === "puzzles") practice = { ...practice, puzzles: puzzlesIn(part, wrong) };
    else practice = { ...practice, questions: questionsIn(part, wrong) };
  }
  if (members.every(({ value: part }) => part.type === "object" && membersOf(part).length === 0)) {
    wrong(
      value.offset,
      `"practice" must name "puzzles" or "questions", as in {"questions": {"election": 3}}.`,
    );
  }
  return practice;
}

const shapes = {
  puzzles: `"puzzles" must give the points for each puzzle, as in {"./own.raft": 2}.`,
  questions: `"questions" in "practice" must give a number of right answers for each kind, as in {"election": 3}.`,
};

function puzzlesIn(value: Node, wrong: TaskComplaint): PracticeTask["puzzles"] {
  const puzzles = new Map<string, number>();
  for (const { name, at, value: given } of membersOf(value)) {
    const id = puzzleIdOf(name);
    const points = wholeIn(given, 0, mostPoints);
    const mistake = mistakeInId(id);
    if (mistake !== undefined) wrong(at, mistake);
    else if (puzzles.has(id)) wrong(at, `"${name}" is named twice.`);
    else if (points === undefined) {
      wrong(at, `The points for "${name}" must be a whole number from 0 to ${mostPoints}.`);
    } else puzzles.set(id, points);
  }
  if (puzzles.size > mostPuzzles) wrong(value.offset, `A task may have ${mostPuzzles} puzzles.`);
  return Array.from(puzzles, ([id, points]) => ({ id, points }));
}

/** The id for a name in the task. A teacher may leave out the `./` before a file. */
function puzzleIdOf(name: string): string {
  return isOwnPuzzle(name) || name.endsWith(".raft") ? ownPuzzleId(name) : name;
}

function mistakeInId(id: string): string | undefined {
  if (!isOwnPuzzle(id)) {
    if (isPuzzleId(id)) return undefined;
    return `"${id}" is not a puzzle. The puzzles are ${quotedIds(puzzleIds)}. Name your own by its path, such as "./own.raft".`;
  }
  // Students get the task and its puzzles as one folder.
  return id.endsWith(".raft") && !id.split("/").includes("..")
    ? undefined
    : `"${id}" must be a .raft file in the folder of the task, or below it.`;
}

function questionsIn(value: Node, wrong: TaskComplaint): PracticeTask["questions"] {
  const questions: PracticeTask["questions"][number][] = [];
  for (const { name, at, value: given } of membersOf(value)) {
    const kind = questionKinds.find((each) => each === name);
    const count = wholeIn(given, 1, mostRightAnswers);
    if (kind === undefined) {
      wrong(at, `"${name}" is not a kind of question. The kinds are ${quotedIds(questionKinds)}.`);
    } else if (questions.some((each) => each.kind === kind)) wrong(at, `"${name}" is named twice.`);
    else if (count === undefined) {
      wrong(
        at,
        `The right answers for "${name}" must be a whole number from 1 to ${mostRightAnswers}.`,
      );
    } else questions.push({ kind, count });
  }
  return questions;
}
