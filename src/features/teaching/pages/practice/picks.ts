import type { AnswerOption, QuestionPart, ShownQuestionPart } from "./protocol.ts";

/** The picks after a click on an option. A text option, such as "None", is picked alone. */
export function picksAfter(
  part: QuestionPart,
  picked: readonly string[],
  { id, at }: AnswerOption,
): readonly string[] {
  if (part.picks === "one") return [id];
  if (picked.includes(id)) return picked.filter((each) => each !== id);
  if (at === null) return [id];
  return part.options
    .filter((each) => each.id === id || (each.at !== null && picked.includes(each.id)))
    .map((each) => each.id);
}

/** `open` and `picked` come before the answer is checked. `left` is an option that was rightly left alone. */
export type OptionState = "open" | "picked" | "right" | "wrong" | "missed" | "left";

export function optionState(
  { outcome }: ShownQuestionPart,
  picked: readonly string[],
  id: string,
): OptionState {
  if (outcome === null) return picked.includes(id) ? "picked" : "open";
  if (outcome.picked.includes(id)) return outcome.right.includes(id) ? "right" : "wrong";
  return outcome.right.includes(id) ? "missed" : "left";
}
