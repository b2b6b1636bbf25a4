import type { GivenAnswer, PracticeAnswers } from "./answers.ts";
import { nameKey } from "./student-names.ts";

export const answersVersion = 1;

/** The text of `raft-practice.json`. Each move and each answer has its own line, in an order that stays. */
export function serializeAnswers({ name, puzzles, questions, lessons }: PracticeAnswers): string {
  const answerText = ({ number, picks, name: then }: GivenAnswer) => {
    const parts = picks.map((part) => `[${part.map(quoted).join(", ")}]`).join(", ");
    const earlier =
      then === name || nameKey(then) === nameKey(name) ? "" : `, "name": ${quoted(then)}`;
    return `{ "number": ${number}, "picks": [${parts}]${earlier} }`;
  };
  const members = [
    `"version": ${answersVersion}`,
    `"name": ${quoted(name)}`,
    `"puzzles": ${listsText(puzzles, quoted)}`,
    `"questions": ${listsText(questions, answerText)}`,
    `"lessons": ${block("[", lessons.toSorted().map(quoted), "]")}`,
  ];
  return `${block("{", members, "}")}\n`;
}

function listsText<Item>(
  lists: ReadonlyMap<string, readonly Item[]>,
  textOf: (item: Item) => string,
): string {
  const members = [...lists]
    .toSorted(([one], [other]) => (one < other ? -1 : 1))
    .map(([key, items]) => `${quoted(key)}: ${block("[", items.map(textOf), "]")}`);
  return block("{", members, "}");
}

function block(open: string, items: readonly string[], close: string): string {
  if (items.length === 0) return open + close;
  return `${open}\n  ${items.join(",\n").replaceAll("\n", "\n  ")}\n${close}`;
}

function quoted(text: string): string {
  return JSON.stringify(text);
}
