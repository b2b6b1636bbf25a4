import { getOrInsert } from "../../../platform/index.ts";
import { blockOf, headsAround } from "./code-blocks.ts";
import type { StudentCode, StudentFunction, StudentLine } from "./student-code.ts";

/** A line of the student's code, written so that one pattern fits many spellings. */
export interface GoStatement {
  readonly owner: StudentFunction;
  readonly line: StudentLine;
  /** The line as `plainCode` writes it. The receiver of its method is always `rf`. */
  readonly words: string;
  /** The two sides of an assignment, or of a field in a literal; both are empty in other lines. */
  readonly target: string;
  readonly value: string;
}

/**
 * Writes the usual spellings of a name in the same way: `next_idx` and `NextIndex` become `nextindex`.
 * Only spaces after a word and before another are kept, so that `go ` finds a goroutine.
 */
export function plainCode(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/\s/g, " ")
    .replaceAll(/_|\B | (?=\W)/g, "")
    .replaceAll("idx", "index")
    .replaceAll(/previous|pre(?=log)/g, "prev")
    .replaceAll(/committed|commited/g, "commit")
    .replaceAll("voted", "vote")
    .replaceAll("included", "include");
}

const known = new WeakMap<StudentFunction, readonly GoStatement[]>();

/** The lines of a function, the first with its name. */
export function statementsOf(owner: StudentFunction): readonly GoStatement[] {
  return getOrInsert(known, owner, () => owner.lines.map((line) => statementOf(owner, line)));
}

export function goStatementsIn(code: StudentCode): readonly GoStatement[] {
  return code.functions.flatMap(statementsOf);
}

function statementOf(owner: StudentFunction, line: StudentLine): GoStatement {
  const named = line.code.replaceAll(/\b\w+/g, (word) => (word === owner.self ? "rf" : word));
  const words = plainCode(named)
    .trim()
    .replaceAll(/\brf\.(?:logs|logentries|entries)\b/g, "rf.log");
  const [sides = "", target = ""] = /^([\w.[\]]+)(?::=|=(?!=)|:)/.exec(words) ?? [];
  const value = target === "" ? "" : words.slice(sides.length).replace(/,$/, "");
  return { owner, line, words, target, value };
}

/** The statements that open the blocks around this one, the innermost first, without the function's own. */
export function conditionsOf({ owner, line }: GoStatement): readonly GoStatement[] {
  const heads = headsAround(owner, line).slice(0, -1);
  return statementsOf(owner)
    .filter((each) => heads.includes(each.line))
    .toReversed();
}

export function statementsInside({ owner, line }: GoStatement): readonly GoStatement[] {
  const lines = blockOf(owner, line);
  return statementsOf(owner).filter((each) => lines.includes(each.line));
}

export function statementsBefore({ owner, line }: GoStatement): readonly GoStatement[] {
  return statementsOf(owner).filter((each) => each.line.number < line.number);
}

export function statementsAfter({ owner, line }: GoStatement): readonly GoStatement[] {
  return statementsOf(owner).filter((each) => each.line.number > line.number);
}

/** These statements, and those of the functions that they call, up to two calls away. */
export function withCalled(
  statements: readonly GoStatement[],
  code: StudentCode,
): readonly GoStatement[] {
  const calledBy = (callers: readonly GoStatement[]) => {
    const text = callers.map(({ line }) => line.code).join("\n");
    return code.functions.filter(({ name }) => text.includes(`${name}(`)).flatMap(statementsOf);
  };
  const near = calledBy(statements);
  return [...new Set([...statements, ...near, ...calledBy(near)])];
}

export function anyMatches(statements: readonly GoStatement[], pattern: RegExp): boolean {
  return statements.some(({ words }) => pattern.test(words));
}

/** Whether the statement changes a variable whose name has this word. */
export function changesVariable({ words }: GoStatement, word: string): boolean {
  if (/^(?:if|for|case|switch|return|func)\b|^\}/.test(words)) return false;
  const change = words.search(/(?<![=!<>:])=(?!=)|\+\+|--/);
  return change !== -1 && words.slice(0, change).includes(word);
}
