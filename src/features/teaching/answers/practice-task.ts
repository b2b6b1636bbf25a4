import type { QuestionKind } from "../questions/index.ts";

/** The puzzles and questions that a teacher asks for, in the order of the task file. */
export interface PracticeTask {
  readonly puzzles: readonly (AssignedPuzzle & { readonly points: number })[];
  /** Each of `count` right answers gives one point. */
  readonly questions: readonly { readonly kind: QuestionKind; readonly count: number }[];
}

export interface AssignedPuzzle {
  /** One of our puzzles, or the teacher's own by its path from the task file: `./own.raft`. */
  readonly id: string;
  /** The text of the teacher's own puzzle, once `openTask` has read it. */
  readonly text?: string;
}

export function isCustomPuzzle(id: string): boolean {
  return id.startsWith("./");
}

/** The id of a teacher's puzzle, from its path relative to the folder of the task. */
export function customPuzzleId(path: string): string {
  const steps = path.normalize("NFC").split(/[\\/]/);
  return `./${steps.filter((step) => step !== "" && step !== ".").join("/")}`;
}
