import {
  anyMatches,
  changesVariable,
  statementsBefore,
  goStatementsIn,
} from "../lab/statements.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { GoStatement } from "../lab/student-function.ts";

/** Whether the text of a panic shows an index below 0. */
export function showsLowIndex(text: string): boolean {
  return /[[: =]-\d/.test(text);
}

/** More lines than this would be a list, and no diagnosis. */
const mostOrigins = 3;

/**
 * The lines from which a bad index in these lines of a stack probably comes: those that change the variable
 * of Figure 2 that it was computed from. Empty if there is no such variable, or if too many lines change it.
 */
export function indexOriginsOf(
  stack: readonly GoStatement[],
  isTooLow: boolean,
  code: StudentCode,
): readonly GoStatement[] {
  // No list has a place at its length, whatever the other variables hold.
  if (anyMatches(stack, /\[len\([\w.]{1,40}\)\]/)) return [];
  const sources = stack.flatMap((read) => [read, ...definitionsOf(read, 2)]);
  const variable = sources
    .map((each) => (stack.includes(each) ? each.words : each.value))
    .map((words) => /\.(nextindex|matchindex|lastapplied|commitindex)\b/.exec(words)?.[1])
    .find((name) => name !== undefined);
  if (variable === undefined) return [];
  // lastApplied follows commitIndex, so it is too high only if commitIndex is.
  const name = variable === "lastapplied" && !isTooLow ? "commitindex" : variable;
  const changes = goStatementsIn(code).filter((each) => {
    if (!changesVariable(each, `.${name}`) || each.value.startsWith("make(")) return false;
    const lowers = /--|-=/.test(each.words);
    const raises = /\+\+|\+=/.test(each.words);
    return isTooLow
      ? !raises && !/len\(|last\w{0,8}\(/.test(each.value)
      : !lowers && each.owner !== code.make;
  });
  return changes.length <= mostOrigins ? changes : [];
}

/** The last assignments to the local variables that the statement reads. */
function definitionsOf(read: GoStatement, depth: number): readonly GoStatement[] {
  if (depth === 0) return [];
  const before = statementsBefore(read);
  const names = (read.value || read.words).match(/(?<![\w.])[a-z]\w*/g) ?? [];
  const found = names.flatMap((name) => before.findLast(({ target }) => target === name) ?? []);
  return [...found, ...found.flatMap((each) => definitionsOf(each, depth - 1))];
}
