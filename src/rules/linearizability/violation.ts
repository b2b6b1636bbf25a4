import { visible } from "../../cluster/index.ts";
import { unreachable } from "../../raft/index.ts";
import type { Operation } from "./operation.ts";
import type { StepBudget } from "./step-budget.ts";
import { isLinearizable, type WriteSpan } from "./one-key.ts";

/**
 * Reduces operations that are not linearizable to a few that still are not, in the order of their
 * calls. If any one of these few is left out, the others are linearizable, unless the step budget ran
 * out early.
 */
export function shrinkViolation(
  operations: readonly Operation[],
  stepBudget: StepBudget,
): readonly Operation[] {
  const spans = writeSpansOf(operations);
  const allBut = (kept: readonly Operation[]): ReadonlyMap<Operation, WriteSpan> => {
    const leftOut = new Map(spans);
    for (const operation of kept) leftOut.delete(operation);
    return leftOut;
  };
  const isWrong = (kept: readonly Operation[]): boolean =>
    isLinearizable(operations, stepBudget, allBut(kept)) === false;

  const part: Operation[] = [];
  let rest = operations.toSorted(byUse);
  while (rest.length > 0 && !isWrong(part)) {
    // Finds how many operations of `rest` are enough to show the violation. The last of these is
    // needed: without it the others are linearizable.
    let [few, many] = [1, rest.length];
    while (few < many) {
      const middle = (few + many) >>> 1;
      if (isWrong([...part, ...rest.slice(0, middle)])) many = middle;
      else few = middle + 1;
    }
    if (stepBudget.isUsedUp) {
      part.push(...rest);
      break;
    }
    part.push(...rest.slice(few - 1, few));
    rest = rest.slice(0, few - 1);
  }
  const others = allBut(part);
  return operations
    .filter((operation) => !others.has(operation))
    .toSorted((one, other) => one.call - other.call);
}

/**
 * For each operation, the time in which it may have written its value if it is left out.
 *
 * This is any time if no other operation writes the same value. Otherwise it is the time from its
 * call to its return. With more time, a single left-out operation could explain every read of the
 * value, so all operations that write it would have to be kept.
 */
export function writeSpansOf(operations: readonly Operation[]): ReadonlyMap<Operation, WriteSpan> {
  const spans = new Map<Operation, WriteSpan>();
  for (const same of Map.groupBy(operations, writtenBy).values()) {
    for (const operation of same) {
      const isAlone = same.length === 1;
      const from = isAlone ? Number.NEGATIVE_INFINITY : operation.call;
      const until = isAlone ? null : operation.ret;
      spans.set(operation, { from, until: until ?? Number.POSITIVE_INFINITY });
    }
  }
  return spans;
}

function writtenBy({ op, value }: Operation): string | null {
  return op === "cas" ? value.to : value;
}

/**
 * Puts the operations that returned first in front, so that the explanation starts at the beginning.
 * Failed cas operations come last: they are seldom needed and make the search longest.
 */
function byUse(one: Operation, other: Operation): number {
  const failures = Number(one.result === false) - Number(other.result === false);
  return failures || (one.ret ?? Number.MAX_VALUE) - (other.ret ?? Number.MAX_VALUE);
}

/** The maximum number of operations in an explanation. */
const maxListedOperations = 8;

/** Tells in one sentence what happened. The operations must be in the order of their calls. */
export function violationText(key: string, operations: readonly Operation[]): string {
  const descriptions = operations.slice(0, maxListedOperations).map((operation, i) => {
    const before = operations[i - 1];
    if (before === undefined) return describeOperation(operation);
    const isAfter = before.ret === null || before.ret < operation.call;
    return `${isAfter ? "then" : "meanwhile"} ${describeOperation(operation)}`;
  });
  const more = operations.length - descriptions.length;
  if (more > 0) descriptions.push(`and ${more} more`);
  const what = operations.length === 1 ? "Nothing that had been written" : "No order";
  return `${what} explains the replies to clients about ${truncateMiddle(key)}: ${descriptions.join(", ")}.`;
}

function describeOperation(operation: Operation): string {
  const { client, op, value, ret, result } = operation;
  const unknown = ret === null ? ", without a reply" : "";
  switch (op) {
    case "get":
      return `${client} read ${truncateMiddle(result)}`;
    case "put":
      return `${client} put ${truncateMiddle(value)}${unknown}`;
    case "append":
      return `${client} appended ${truncateMiddle(value)}${unknown}`;
    case "cas": {
      const change = `${truncateMiddle(value.from)} to ${truncateMiddle(value.to)}`;
      if (result === false) return `${client} could not change ${change}`;
      return `${client} ${result === null ? "tried to change" : "changed"} ${change}${unknown}`;
    }
    default:
      return unreachable(op);
  }
}

/**
 * Shortens a long text in the middle, because texts differ at their end as often as at their
 * beginning.
 */
export function truncateMiddle(text: string | null): string {
  if (text === null) return "no value";
  if (text === "") return '""';
  const shown = visible(text);
  return shown.length <= 40 ? shown : `${shown.slice(0, 20)}…${shown.slice(-19)}`;
}
