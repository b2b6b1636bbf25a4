import { parseTree, type Node, type ParseError } from "jsonc-parser";

/** Takes a mistake in a file of JSON, with its place. */
export type TellMistake = (place: Pick<Node, "offset">, sentence: string) => void;

/** The members of an object. Without `allowed`, they may have any names. */
export function jsonMembersOf(
  node: Node | undefined,
  wrong: TellMistake,
  allowed?: readonly string[],
): ReadonlyMap<string, Node> {
  const members = new Map<string, Node>();
  if (node === undefined) return members;
  if (node.type !== "object") {
    wrong(node, "An object in braces must stand here.");
    return members;
  }
  for (const { children: [key, value] = [] } of node.children ?? []) {
    if (key === undefined || value === undefined) continue;
    const name = String(key.value);
    if (allowed === undefined || allowed.includes(name)) members.set(name, value);
    else wrong(key, `"${name}" is not known here. Use one of ${allowed.join(", ")}.`);
  }
  return members;
}

/** Parses JSON with comments, and adds its mistakes to `errors`. */
export function jsonTreeOf(text: string, errors: ParseError[]): Node | undefined {
  try {
    return parseTree(text.replace(/^\ufeff/, " "), errors, { allowTrailingComma: true });
  } catch {
    // The parser throws if brackets are nested too deeply.
    return undefined;
  }
}
