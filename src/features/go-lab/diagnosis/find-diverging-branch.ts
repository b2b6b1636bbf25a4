import { goStatementsIn, statementsBefore } from "../lab/statements.ts";
import type { GoStatement } from "../lab/student-function.ts";
import type { NodeExecutionHistory } from "./node-execution-history.ts";
import type { Witness } from "./witnesses.ts";

/**
 * Where the program has turned away from the statements that would have done what is missing. Undefined if one of
 * them has run, or if no function on the way to them has.
 */
export function findDivergingBranch(
  history: NodeExecutionHistory,
  isGoal: (statement: GoStatement) => boolean,
): Witness | undefined {
  const goals = new Set(goStatementsIn(history.code).filter(isGoal));
  if ([...goals].some((each) => history.ranSiteOf(each) !== undefined)) return undefined;
  const turns = [];
  // The loop also visits the calls that it adds.
  for (const goal of goals) {
    const [site, unreached] = [turnBefore(goal, history), history.siteOf(goal)];
    if (unreached === undefined || history.lines.hasRun(unreached)) continue;
    if (site !== undefined) turns.push({ kind: "reached", site, unreached } as const);
    else for (const call of history.code.callsOf(goal.owner)) goals.add(call);
  }
  // Sites are numbered in the order of the text.
  return turns.toSorted(
    (one, other) => one.unreached - one.site - (other.unreached - other.site),
  )[0];
}

/** The last statement that has run in the blocks around the goal. It is mostly a condition, or a wait. */
function turnBefore(goal: GoStatement, history: NodeExecutionHistory): number | undefined {
  return statementsBefore(goal)
    .filter(
      ({ heads, words }) => words !== "else{" && heads.every((head) => goal.heads.includes(head)),
    )
    .flatMap((each) => history.ranSiteOf(each) ?? [])
    .at(-1);
}
