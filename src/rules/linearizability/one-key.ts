import { unreachable } from "../../raft/index.ts";
import type { Operation } from "./operation.ts";
import type { StepBudget } from "./step-budget.ts";
import { noOpMoveFields, type SearchMove } from "./moves.ts";
import { hasLinearization } from "./order-search.ts";
import { ValueTable } from "./value-table.ts";

/**
 * Whether the operations, all on one key, can have taken effect one after another, each between its
 * call and its return. Undefined if the step budget ran out first.
 *
 * The call, the return and the response of an operation in `leftOut` do not count. It may have
 * written its value any number of times within its span, or never. If each span covers the time
 * from the call to the return, leaving out operations can only allow more orders, never fewer.
 */
export function isLinearizable(
  operations: readonly Operation[],
  stepBudget: StepBudget,
  leftOut: ReadonlyMap<Operation, WriteSpan> = new Map(),
): boolean | undefined {
  const seen: string[] = [];
  for (const operation of operations) {
    const text = leftOut.has(operation) ? null : seenBy(operation);
    if (text !== null) seen.push(text);
  }
  const values = new ValueTable(
    seen,
    operations.some(({ op }) => op === "append"),
  );
  const moves: SearchMove[] = [];
  for (const operation of operations) {
    const span = leftOut.get(operation);
    const move = span === undefined ? moveOf(operation, values) : traceOf(operation, values, span);
    if (move !== undefined) moves.push(move);
  }
  return hasLinearization(moves, values, stepBudget);
}

export interface WriteSpan {
  readonly from: number;
  readonly until: number;
}

/** The value that a get answered or that a cas expected; null for other operations. */
function seenBy(operation: Operation): string | null {
  if (operation.op === "get") return operation.result;
  return operation.op === "cas" ? operation.value.from : null;
}

/** Undefined if the operation neither changes the value nor tells anything about it. */
function moveOf(operation: Operation, values: ValueTable): SearchMove | undefined {
  const { op, call, value, result } = operation;
  const ret = operation.ret ?? Number.POSITIVE_INFINITY;
  const move = { ...noOpMoveFields, call, ret };
  switch (op) {
    case "get":
      return operation.ret === null ? undefined : { ...move, needs: values.of(result) };
    case "put":
      return { ...move, sets: values.of(value) };
    case "append":
      return { ...move, appends: value };
    case "cas": {
      const needs = values.of(value.from);
      if (result === false) return { ...move, avoids: needs };
      if (value.from !== value.to) return { ...move, needs, sets: values.of(value.to) };
      return result === null ? undefined : { ...move, needs };
    }
    default:
      return unreachable(op);
  }
}

/** The move that stands for an operation that is left out. */
function traceOf(
  { op, value }: Operation,
  values: ValueTable,
  { from, until }: WriteSpan,
): SearchMove | undefined {
  const move = {
    ...noOpMoveFields,
    call: from,
    ret: Number.POSITIVE_INFINITY,
    endless: until,
  };
  switch (op) {
    case "get":
      return undefined;
    case "put":
      return { ...move, sets: values.of(value) };
    case "append":
      return { ...move, appends: value };
    case "cas":
      return { ...move, sets: values.of(value.to) };
    default:
      return unreachable(op);
  }
}
