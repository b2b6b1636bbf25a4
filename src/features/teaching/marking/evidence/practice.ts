import { addToGroup } from "../../../../platform/index.ts";
import {
  answersFileName,
  isAnsweredRight,
  isGarbledName,
  nameKey,
  replayPuzzle,
  type PracticeAnswers,
  type PracticeTask,
} from "../../answers/index.ts";
import type { MarkedItem, MarkedRequirement } from "../marked-submission.ts";

/** A file with answers that could be read. */
export interface AnswersEvidence {
  /** Its path inside the submission. */
  readonly file: string;
  readonly answers: PracticeAnswers;
  /** True if a part of the file was lost. Then we cannot know that something missing was not done. */
  readonly isDamaged: boolean;
}

/** Plays the moves again, and makes the questions again. Nothing else in the file counts. */
export function markPracticeEvidence(
  evidence: AnswersEvidence,
  task: PracticeTask,
): MarkedRequirement {
  const { file, answers } = evidence;
  const items = [
    ...task.puzzles.map((puzzle) => markedPuzzle(puzzle, evidence)),
    ...task.questions.map((asked) => markedQuestions(asked, evidence)),
  ];
  const missing = missingIn(items);
  const isMissed = items.some(({ verdict }) => verdict === "missed");
  return {
    id: "practice",
    verdict: missing.length === 0 ? "met" : isMissed ? "missed" : "notJudged",
    points: sumOf(items, "points"),
    most: sumOf(items, "most"),
    reason: missing.length === 0 ? "All of the practice is done." : missing.join(" "),
    place: { file, line: null },
    practice: { items, missing, names: namesIn(answers, task) },
  };
}

/** The result if there is no file with answers, or it cannot be read. */
export function missingPracticeResult(reason: string, task: PracticeTask): MarkedRequirement {
  const items = listPracticeItems(task).map((item): MarkedItem => ({
    ...item,
    verdict: "notJudged",
    points: 0,
    reason,
  }));
  const practice = { items, missing: [reason], names: [] };
  const most = sumOf(items, "most");
  return { id: "practice", verdict: "notJudged", points: 0, most, reason, place: null, practice };
}

/** Each puzzle and each kind of question of a task, in the order in which the results list them. */
export function listPracticeItems(
  task: PracticeTask,
): readonly Pick<MarkedItem, "kind" | "id" | "most">[] {
  return [
    ...task.puzzles.map(({ id, points: most }) => ({ kind: "puzzle", id, most }) as const),
    ...task.questions.map(
      ({ kind: id, count: most }) => ({ kind: "questions", id, most }) as const,
    ),
  ];
}

function markedPuzzle(
  puzzle: PracticeTask["puzzles"][number],
  { answers, isDamaged }: AnswersEvidence,
): MarkedItem {
  const { id, points: most } = puzzle;
  const item = { kind: "puzzle", id, verdict: "missed", points: 0, most } as const;
  const moves = answers.puzzles.get(id);
  if (moves === undefined) {
    return isDamaged
      ? { ...item, verdict: "notJudged", reason: "No moves could be read." }
      : { ...item, reason: "No moves were handed in." };
  }
  const { isWon, result: reason } = replayPuzzle(puzzle, moves);
  return isWon ? { ...item, verdict: "met", points: most, reason } : { ...item, reason };
}

function markedQuestions(
  { kind, count }: PracticeTask["questions"][number],
  { answers, isDamaged }: AnswersEvidence,
): MarkedItem {
  const given = answers.questions.get(kind) ?? [];
  const wrong = given.filter((answer) => !isAnsweredRight(kind, answer));
  const right = given.length - wrong.length;
  const item = {
    kind: "questions",
    id: kind,
    points: Math.min(right, count),
    most: count,
  } as const;
  if (given.length === 0) {
    return isDamaged
      ? { ...item, verdict: "notJudged", reason: "No answer could be read." }
      : { ...item, verdict: "missed", reason: "No question is answered." };
  }
  const garbled = wrong.find(({ name }) => isGarbledName(name));
  if (right < count && garbled !== undefined) {
    const reason = `The name "${garbled.name}" seems damaged. The questions are generated from the name, so correct it in ${answersFileName}, or ask for the original file.`;
    return { ...item, verdict: "notJudged", reason };
  }
  const tally = `${right} right of ${given.length} answered`;
  return right >= count
    ? { ...item, verdict: "met", reason: `${tally}.` }
    : { ...item, verdict: "missed", reason: `${tally}; the task asks for ${count}.` };
}

/** Items with the same reason share a sentence. */
function missingIn(items: readonly MarkedItem[]): readonly string[] {
  const idsBy = new Map<string, string[]>();
  for (const { id, verdict, reason } of items) {
    if (verdict !== "met") addToGroup(idsBy, reason, id);
  }
  return Array.from(idsBy, ([reason, ids]) => `${ids.join(", ")}: ${reason}`);
}

function namesIn({ name, questions }: PracticeAnswers, task: PracticeTask): readonly string[] {
  const names = new Map([[nameKey(name), name]]);
  for (const answer of task.questions.flatMap(({ kind }) => questions.get(kind) ?? [])) {
    if (!names.has(nameKey(answer.name))) names.set(nameKey(answer.name), answer.name);
  }
  return [...names.values()];
}

function sumOf(items: readonly MarkedItem[], field: "points" | "most"): number {
  return items.reduce((sum, item) => sum + item[field], 0);
}
