import type { LineScanner } from "./line-scanner.ts";
import { parseWholeNumber } from "./line-scanner.ts";
import { nodeSets, type NodeSelection, type NodeSelector, type NodeSet } from "./scenario.ts";

/** The maximum number of nodes that a scenario may have. */
export const maxScenarioNodes = 9;

/**
 * The names of nodes that are known at this position of the text: `n1` and so on, and those that `let` has
 * defined.
 */
export type KnownNodeNames = ReadonlySet<string>;

/** `n1`, `old n2`, `any 3 followers`, `all except leader n4`. */
export function readNodes(line: LineScanner, names: KnownNodeNames): NodeSelection | undefined {
  const of = readChoices(line, names);
  if (of === undefined) return undefined;
  if (!line.has("except")) return { of, except: [] };
  const except = readChoices(line, names);
  return except && { of, except };
}

function readChoices(
  line: LineScanner,
  names: KnownNodeNames,
): readonly NodeSelector[] | undefined {
  const choices: NodeSelector[] = [];
  do {
    const choice = readChoice(line, names);
    if (choice === undefined) return undefined;
    choices.push(choice);
  } while (isChoice(line.peek(), names));
  return choices;
}

function readChoice(line: LineScanner, names: KnownNodeNames): NodeSelector | undefined {
  if (line.has("any")) {
    const isCounted = parseWholeNumber(line.peek() ?? "") !== undefined;
    const count = isCounted
      ? line.whole("a number of nodes", { min: 1, max: maxScenarioNodes })
      : 1;
    const set = line.oneOf(nodeSets);
    return count === undefined || set === undefined ? undefined : { kind: "any", count, set };
  }
  const word = line.peek();
  const set = nodeSetOf(word);
  if (word === undefined || (set === undefined && !names.has(word))) {
    return line.expected(
      `a node (${[...names].join(", ")}, ${nodeSets.join(", ")}, or any of them)`,
    );
  }
  line.has(word);
  return set === undefined ? { kind: "name", name: word } : { kind: "set", set };
}

function isChoice(word: string | undefined, names: KnownNodeNames): boolean {
  if (word === undefined) return false;
  return word === "any" || names.has(word) || nodeSetOf(word) !== undefined;
}

function nodeSetOf(word: string | undefined): NodeSet | undefined {
  return nodeSets.find((set) => set === word);
}
