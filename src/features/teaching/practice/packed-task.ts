import * as v from "valibot";
import { wholeNumberSchema } from "../../../sources/settings/index.ts";
import type { PracticeTask } from "../answers/index.ts";
import { isPuzzleId, readLevel } from "../puzzles/index.ts";
import { questionKinds } from "../questions/index.ts";

/** A teacher's task as a web page embeds it. docs/formats.md describes its files. */
export interface PackedTask {
  /** The same for the same task, and another one for any other. */
  readonly id: string;
  /** Null if the task has no puzzles and no practice questions. */
  readonly task: PracticeTask | null;
  /** The steps and the written questions, as JSON. Missing if the task has neither. */
  readonly lab?: string | undefined;
}

const listName = "task.json";
const labName = "lab.json";

const listSchema = v.object({
  id: v.pipe(v.string(), v.maxLength(64)),
  puzzles: v.pipe(
    v.array(v.object({ id: v.string(), points: wholeNumberSchema(0, 1000) })),
    v.maxLength(50),
  ),
  questions: v.pipe(
    v.array(v.object({ kind: v.picklist(questionKinds), count: wholeNumberSchema(1, 20) })),
    v.maxLength(questionKinds.length),
  ),
});

/** The list of the exercises, and the text of each of the teacher's own puzzles under its id. */
export function packTask({ id, task, lab }: PackedTask): ReadonlyMap<string, string> {
  const { puzzles = [], questions = [] } = task ?? {};
  const list = {
    id,
    puzzles: puzzles.map((each) => ({ id: each.id, points: each.points })),
    questions,
  };
  const own = puzzles.flatMap((each) =>
    each.text === undefined ? [] : [[each.id, each.text] as const],
  );
  return new Map([
    [listName, JSON.stringify(list)],
    ...own,
    ...(lab === undefined ? [] : [[labName, lab] as const]),
  ]);
}

/** Undefined if a file is missing or damaged. */
export function unpackTask(files: ReadonlyMap<string, string>): PackedTask | undefined {
  const list = v.safeParse(v.pipe(v.string(), v.parseJson(), listSchema), files.get(listName));
  if (!list.success) return undefined;
  const { id, questions } = list.output;
  const puzzles = [];
  for (const puzzle of list.output.puzzles) {
    const text = files.get(puzzle.id) ?? "";
    if (isPuzzleId(puzzle.id)) puzzles.push(puzzle);
    else if (readLevel(text).kind === "level") puzzles.push({ ...puzzle, text });
    else return undefined;
  }
  const lab = files.get(labName);
  const task = puzzles.length + questions.length === 0 ? null : { puzzles, questions };
  return { id, task, ...(lab !== undefined && { lab }) };
}
