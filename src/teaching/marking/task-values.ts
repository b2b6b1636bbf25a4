import type { Node } from "jsonc-parser";

/** Notes a mistake at this offset of the task file. */
export type TaskComplaint = (offset: number, sentence: string) => undefined;

export const mostPoints = 1_000;

interface Member {
  readonly name: string;
  readonly at: number;
  readonly value: Node;
}

export function membersOf({ children = [] }: Node): readonly Member[] {
  return children.flatMap(({ offset, children: [key, value] = [] }) =>
    key === undefined || value === undefined
      ? []
      : [{ name: String(key.value), at: offset, value }],
  );
}

export function wholeIn({ type, value }: Node, least: number, most: number): number | undefined {
  const number: unknown = type === "number" ? value : undefined;
  if (typeof number !== "number" || !Number.isInteger(number)) return undefined;
  return number >= least && number <= most ? number : undefined;
}

export function textsIn({ type, children = [] }: Node): readonly string[] | undefined {
  if (type !== "array") return undefined;
  const texts = children.map((child): unknown => (child.type === "string" ? child.value : null));
  return texts.every((text) => typeof text === "string" && text !== "")
    ? texts.map(String)
    : undefined;
}

export function quotedIds(ids: readonly string[]): string {
  return ids.map((id) => `"${id}"`).join(", ");
}
