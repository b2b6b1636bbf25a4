import type { StudentCode } from "./student-code.ts";
import type { GoStatement } from "./student-function.ts";

/** The statements of all functions that can run. */
export function goStatementsIn(code: StudentCode): readonly GoStatement[] {
  return code.functions.flatMap(({ statements }) => statements);
}

export function statementsInside(head: GoStatement): readonly GoStatement[] {
  return head.owner.statements.filter(({ heads }) => heads.includes(head));
}

export function statementsBefore(statement: GoStatement): readonly GoStatement[] {
  const { statements } = statement.owner;
  return statements.slice(0, statements.indexOf(statement));
}

export function statementsAfter(statement: GoStatement): readonly GoStatement[] {
  const { statements } = statement.owner;
  return statements.slice(statements.indexOf(statement) + 1);
}

/** The statements after this one, up to the end of the block in which it stands. */
export function restOfBlock(statement: GoStatement): readonly GoStatement[] {
  return statementsAfter(statement).filter((each) => isInBlockOf(statement, each));
}

/** Whether `inner` stands in the same block as the statement, or deeper in that block. */
export function isInBlockOf(statement: GoStatement, inner: GoStatement): boolean {
  return statement.heads.every((head) => inner.heads.includes(head));
}

/** These statements, and those of the functions that they call, up to two calls away. */
export function withCalleeStatements(
  statements: readonly GoStatement[],
  code: StudentCode,
): readonly GoStatement[] {
  const calledBy = (callers: readonly GoStatement[]) =>
    code.calledIn(callers).flatMap((called) => called.statements);
  const near = calledBy(statements);
  return [...new Set([...statements, ...near, ...calledBy(near)])];
}

export function anyMatches(statements: readonly GoStatement[], pattern: RegExp): boolean {
  return statements.some(({ words }) => pattern.test(words));
}

/** Whether the statement changes a variable whose name has this word. */
export function changesVariable({ node, words }: GoStatement, word: string): boolean {
  if (!["assignment_statement", "inc_statement", "dec_statement"].includes(node.type)) return false;
  return words.slice(0, words.search(/=|\+\+|--/)).includes(word);
}

/** Whether the statement stands in a function literal that `go` starts, or starts a goroutine itself. */
export function isInGoroutine(statement: GoStatement): boolean {
  return [statement, ...statement.heads].some(({ node }) => node.type === "go_statement");
}
