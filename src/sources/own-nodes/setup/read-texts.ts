import type { Node } from "jsonc-parser";
import { jsonMembersOf, type TellMistake } from "../../translation/index.ts";
import { placeholderMistakeIn } from "./placeholders.ts";

/** A text in the file. A number counts as its digits. `what` begins the sentence about a mistake. */
export function plainTextIn(
  node: Node | undefined,
  what: string,
  wrong: TellMistake,
): string | undefined {
  if (node === undefined) return undefined;
  const text = node.type === "string" || node.type === "number" ? String(node.value) : undefined;
  if (text !== undefined && !text.includes("\0")) return text;
  wrong(node, `${what} must be a text in quotes.`);
  return undefined;
}

/** A text that may have placeholders. */
export function filledTextIn(
  node: Node | undefined,
  what: string,
  wrong: TellMistake,
): string | undefined {
  const text = plainTextIn(node, what, wrong);
  const mistake = placeholderMistakeIn(text ?? "");
  if (node === undefined || mistake === undefined) return text;
  wrong(node, mistake);
  return undefined;
}

/** An object whose values are texts that may have placeholders. */
export function filledTextsIn(
  node: Node | undefined,
  wrong: TellMistake,
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Array.from(jsonMembersOf(node, wrong), ([name, value]) => [
      name,
      filledTextIn(value, `"${name}"`, wrong) ?? "",
    ]),
  );
}
