import type { PartOutcome } from "../pages/practice/index.ts";
import type { PartWithAnswer, Question } from "./question.ts";

/** Checks the ids that were picked for a part. Their order does not matter. */
export function checkPartAnswer(part: PartWithAnswer, picked: readonly string[]): PartOutcome {
  const isRight = isSamePick(picked, part.right);
  const mistake = isRight
    ? undefined
    : part.mistakes.find((each) => isSamePick(picked, each.picked));
  const why = mistake === undefined ? part.why : [{ text: mistake.text, section: "" }, ...part.why];
  return { picked, right: part.right, isRight, why };
}

/** Whether every part is answered rightly. `picks` has one list of option ids for each part. */
export function isRightAnswer({ parts }: Question, picks: readonly (readonly string[])[]): boolean {
  return (
    picks.length === parts.length &&
    parts.every(({ right }, at) => isSamePick(picks[at] ?? [], right))
  );
}

/** Whether two lists have the same ids. `known` must have no id twice. */
export function isSamePick(picked: readonly string[], known: readonly string[]): boolean {
  return picked.length === known.length && known.every((id) => picked.includes(id));
}
