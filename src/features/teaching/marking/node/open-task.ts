import { realpath } from "node:fs/promises";
import { dirname, join } from "node:path";
import { errorName } from "../../../../cluster/index.ts";
import { notUtf8, strictTextOfBytes } from "../../../../platform/index.ts";
import { isNotFoundError, NotAFile, readRegular } from "../../../../platform/node/index.ts";
import { isCustomPuzzle } from "../../answers/index.ts";
import { failureOfSolution, readLevel } from "../../puzzles/index.ts";
import { lineOfPuzzle, readTask, type ReadTaskResult, type TaskProblem } from "../read-task.ts";
import type { TaskFile } from "./find-task.ts";

const maxPuzzleBytes = 100 * 1024;
const maxMistakes = 3;

/**
 * Reads a task together with the teacher's own puzzles, which lie beside it. A puzzle that is missing or has a
 * mistake is a mistake of the task: otherwise every student would lose its points.
 */
export async function openTask({ path, text }: Omit<TaskFile, "problem">): Promise<ReadTaskResult> {
  const read = readTask(text);
  if (read.kind === "problems" || read.task.practice === undefined) return read;
  const { practice } = read.task;
  const problems: TaskProblem[] = [];
  const puzzles = [];
  for (const puzzle of practice.puzzles) {
    const { id } = puzzle;
    const own = isCustomPuzzle(id) ? await puzzleAt(join(dirname(path), id)) : undefined;
    if (typeof own !== "string") puzzles.push({ ...puzzle, ...own });
    else problems.push({ line: lineOfPuzzle(text, id), text: `The puzzle ${id} ${own}` });
  }
  if (problems.length > 0) return { kind: "problems", problems };
  return { kind: "task", task: { ...read.task, practice: { ...practice, puzzles } } };
}

/** The text of a puzzle, or the rest of a sentence that says what is wrong with it. */
async function puzzleAt(path: string): Promise<{ readonly text: string } | string> {
  let bytes;
  try {
    bytes = await readRegular(await realpath(path), maxPuzzleBytes);
  } catch (error) {
    if (isNotFoundError(error))
      return "is missing. Its path is relative to the folder of the task.";
    return error instanceof NotAFile ? "is not a file." : `cannot be read (${errorName(error)}).`;
  }
  if (bytes === undefined) return "is larger than 100 KB.";
  const text = strictTextOfBytes(bytes);
  if (text === undefined) return `${notUtf8}.`;
  const read = readLevel(text);
  if (read.kind === "level") {
    const failure = failureOfSolution(read.level);
    if (failure === undefined) return { text };
    return `has a solution that does not win, in line ${failure.line} (${failure.text}).`;
  }
  if (read.kind === "noGoal") return "has no goal, so it is a scenario, not a puzzle.";
  const mistakes = read.problems.slice(0, maxMistakes).map((each) => {
    return `in line ${each.line} (${each.text})`;
  });
  return `has a mistake ${mistakes.join(", and ")}.`;
}
