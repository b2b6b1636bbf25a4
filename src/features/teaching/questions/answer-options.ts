import type { LogIndex, NodeId } from "../../../raft/index.ts";
import type { AnswerOption } from "../pages/practice/index.ts";
import { joinWithAnd } from "../../../views/wording/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import { isSamePick } from "./check-answer.ts";
import type { PartWithAnswer } from "./question.ts";

export function nodeNamesOf(nodes: readonly { readonly id: NodeId }[]): string {
  const names = nodes.map(({ id }) => nodeName(id));
  return joinWithAnd(names);
}

export function nodeOption(node: NodeId): AnswerOption {
  return { id: node, at: { kind: "node", node }, label: nodeName(node) };
}

/** One option for each column of the logs, up to `last`. */
export function indexOptions(last: LogIndex): readonly AnswerOption[] {
  return indexesAfter(0, last).map((index) => {
    return { id: String(index), at: { kind: "index", index }, label: `Index ${index}` };
  });
}

export function noneOption(): AnswerOption {
  return { id: "none", at: null, label: "None" };
}

/** A part never takes an empty answer. */
export function orNone(ids: readonly string[]): readonly string[] {
  return ids.length === 0 ? ["none"] : ids;
}

/** The indexes after `before`, up to `last`. */
export function indexesAfter(before: LogIndex, last: LogIndex): readonly LogIndex[] {
  return Array.from({ length: Math.max(0, last - before) }, (_, at) => before + 1 + at);
}

/** Keeps the mistakes that lead to a wrong answer on this board, and of those with the same answer the first. */
export function distinctWrongAnswers(
  right: readonly string[],
  all: PartWithAnswer["mistakes"],
): PartWithAnswer["mistakes"] {
  return all.filter(
    ({ picked }, at) =>
      picked.length > 0 &&
      !isSamePick(picked, right) &&
      all.findIndex((other) => isSamePick(other.picked, picked)) === at,
  );
}
