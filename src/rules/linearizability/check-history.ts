import type { Operation } from "./operation.ts";
import { StepBudget } from "./step-budget.ts";
import { isLinearizable } from "./one-key.ts";
import { shrinkViolation, violationText } from "./violation.ts";

/** The result of checking a history. */
export type HistoryVerdict =
  | { readonly kind: "linearizable" }
  | LinearizabilityViolation
  /** The budget ran out at this key, and no other key has a violation. */
  | { readonly kind: "unknown"; readonly key: string };

/** No single copy of the data could have given these responses. */
export interface LinearizabilityViolation {
  readonly kind: "violation";
  readonly key: string;
  /**
   * A few operations that show the violation, in the order of their calls. Each of them is needed.
   */
  readonly operations: readonly Operation[];
  /** The violation in one sentence. */
  readonly text: string;
}

/** The limit for checking a history. */
export interface SearchBudget {
  /**
   * The most steps of one search; a step takes some microseconds. A key needs three searches at
   * most.
   */
  readonly steps: number;
  /** Returns true when the time is over. The search calls this now and then. */
  readonly isOver?: () => boolean;
}

/**
 * Checks whether every operation can have taken effect at one moment between its call and its
 * return, so that a single copy of the data would give the same responses (linearizability, Herlihy
 * and Wing).
 *
 * Each key is checked by itself: a history is linearizable if the history of every key is. An
 * operation of unknown outcome may take effect at any time after its call, or never. If one
 * operation was called at the moment at which another returned, either may have come first. The
 * clock does not tell which, so both orders are allowed.
 */
export function checkHistory(history: readonly Operation[], budget: SearchBudget): HistoryVerdict {
  let verdict: HistoryVerdict = { kind: "linearizable" };
  for (const [key, operations] of Map.groupBy(history, (operation) => operation.key)) {
    const found = checkKey(operations, budget);
    if (found === undefined) verdict = { kind: "unknown", key };
    if (found !== false) continue;
    const part = shrinkViolation(operations, stepBudgetOf(budget));
    return { kind: "violation", key, operations: part, text: violationText(key, part) };
  }
  return verdict;
}

/**
 * Whether the operations on one key are linearizable; undefined if the budget ran out.
 *
 * First checks them without the failed cas operations. These changed nothing, so a violation
 * without them is also one with them. This search is much faster and finds most violations.
 */
function checkKey(operations: readonly Operation[], budget: SearchBudget): boolean | undefined {
  const others = operations.filter(({ result }) => result !== false);
  if (others.length < operations.length) {
    if (isLinearizable(others, stepBudgetOf(budget)) === false) return false;
  }
  return isLinearizable(operations, stepBudgetOf(budget));
}

function stepBudgetOf({ steps, isOver }: SearchBudget): StepBudget {
  return new StepBudget(steps, isOver);
}
