import { wholeNumberSchema, type Setting } from "../../../sources/settings/index.ts";
import { customPuzzleId, isCustomPuzzle, type PracticeTask } from "../answers/index.ts";
import { isPuzzleId, puzzleIds } from "../puzzles/index.ts";
import { questionKinds } from "../questions/index.ts";

const maxPoints = 1_000;
const maxPuzzles = 50;
const maxRightAnswers = 20;

/** Reads the part `practice` of a task file. */
export function parsePracticeTask(setting: Setting): PracticeTask {
  if (setting.members.every((part) => part.isObject && part.members.length === 0)) {
    setting.refuse(
      `"practice" must name "puzzles" or "questions", as in {"questions": {"election": 3}}.`,
    );
    return { puzzles: [], questions: [] };
  }
  const practice = setting.object(["puzzles", "questions"]);
  return { puzzles: puzzlesIn(practice("puzzles")), questions: questionsIn(practice("questions")) };
}

/** The points for a puzzle or a requirement. */
export function parsePoints(setting: Setting): number | undefined {
  const expected = `a whole number from 0 to ${maxPoints}`;
  return setting.read(wholeNumberSchema(0, maxPoints), expected, `The points for "${setting.key}"`);
}

export function quotedIds(ids: readonly string[]): string {
  return ids.map((id) => `"${id}"`).join(", ");
}

function puzzlesIn(setting: Setting): PracticeTask["puzzles"] {
  const puzzles = new Map<string, number>();
  const shape = `"puzzles" must give the points for each puzzle, as in {"./own.raft": 2}.`;
  for (const each of setting.requireMembers(shape)) {
    const id = puzzleIdOf(each.key);
    const mistake = puzzles.has(id) ? `"${each.key}" is named twice.` : mistakeInId(id);
    const points = mistake === undefined ? parsePoints(each) : each.refuse(mistake);
    if (points !== undefined) puzzles.set(id, points);
  }
  if (puzzles.size > maxPuzzles) setting.refuse(`A task may have ${maxPuzzles} puzzles.`);
  return Array.from(puzzles, ([id, points]) => ({ id, points }));
}

/** The id for a name in the task. A teacher may leave out the `./` before a file. */
function puzzleIdOf(name: string): string {
  return isCustomPuzzle(name) || name.endsWith(".raft") ? customPuzzleId(name) : name;
}

function mistakeInId(id: string): string | undefined {
  if (!isCustomPuzzle(id)) {
    if (isPuzzleId(id)) return undefined;
    return `"${id}" is not a puzzle. The puzzles are ${quotedIds(puzzleIds)}. Name your own by its path, such as "./own.raft".`;
  }
  // Students get the task and its puzzles as one folder.
  return id.endsWith(".raft") && !id.split("/").includes("..")
    ? undefined
    : `"${id}" must be a .raft file in the folder of the task, or below it.`;
}

function questionsIn(setting: Setting): PracticeTask["questions"] {
  const counts = new Map<(typeof questionKinds)[number], number>();
  const shape = `"questions" in "practice" must give a number of right answers for each kind, as in {"election": 3}.`;
  for (const each of setting.requireMembers(shape)) {
    const kind = questionKinds.find((known) => known === each.key);
    if (kind === undefined) {
      each.refuse(
        `"${each.key}" is not a kind of question. The kinds are ${quotedIds(questionKinds)}.`,
      );
    } else if (counts.has(kind)) each.refuse(`"${kind}" is named twice.`);
    else {
      const expected = `a whole number from 1 to ${maxRightAnswers}`;
      const count = each.read(
        wholeNumberSchema(1, maxRightAnswers),
        expected,
        `The right answers for "${kind}"`,
      );
      if (count !== undefined) counts.set(kind, count);
    }
  }
  return Array.from(counts, ([kind, count]) => ({ kind, count }));
}
