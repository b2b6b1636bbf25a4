import { getOrInsert } from "../../../platform/index.ts";
import { textOfLine, type LogDocument } from "../documents/documents.ts";
import type { Hash } from "../documents/hash.ts";
import {
  findField,
  isProgressField,
  valueOf,
  visitSharedEntries,
  type EntryOfNode,
  type FieldTally,
} from "./entry-fields.ts";

/**
 * How a field differs between the nodes:
 *
 * - `own`: it is a time or a mark of progress, or each node has one value for it.
 * - `laggingFlag`: each log has first one truth value and then the other, so it may be the node's own.
 * - `outlier`: it varies, and most nodes always agree on it. Only the same other nodes ever differ.
 * - `other`: neither.
 */
export type FieldPattern = "own" | "laggingFlag" | "outlier" | "other";

export function* fieldPatternOf(
  logs: readonly LogDocument[],
  key: Hash,
  tally: FieldTally,
): Generator<void, FieldPattern> {
  if (isProgressField(tally.name) || timeKey.test(tally.name)) return "own";
  type Value = Hash | undefined;
  /** The first values, each with its text, and the first values of each log without repetitions. */
  const [examples, phases] = [new Map<Value, string>(), new Map<LogDocument, Value[]>()];
  const outliers = new Set<LogDocument>();
  yield* visitSharedEntries(logs, (copies) => {
    const values = copies.map(({ entry }) => valueOf(entry, key));
    const common = values.filter((value) => 2 * countOf(value, values) > values.length);
    for (const [at, copy] of copies.entries()) {
      const [value, own] = [values[at], getOrInsert(phases, copy.log, () => [])];
      if (examples.size < maxExamples && !examples.has(value))
        examples.set(value, valueText(copy, key));
      if (own.length === 0 || (own.length < 3 && own.at(-1) !== value)) own.push(value);
      if (copies.length > 2 && !common.includes(value)) outliers.add(copy.log);
    }
  });
  const texts = [...examples.values()];
  const changing = [...phases.values()].filter(({ length }) => length > 1);
  const isConstant = changing.length === 0 && tally.differs > 1;
  const isProgress = texts.length <= 2 && texts.some((text) => progressValue.test(text));
  if (isConstant || isProgress || texts.every((text) => timeValue.test(text))) return "own";
  if (changing.length === 0) return "other";
  const lags = changing.every((own) => own.length === 2 && own[0] === changing[0]?.[0]);
  if (lags && texts.every((text) => /^(?:true|false|[01]|)$/i.test(text))) return "laggingFlag";
  return outliers.size > 0 && 2 * outliers.size < phases.size ? "outlier" : "other";
}

const maxExamples = 20;
const progressValue = /^"(?:committed|applied)"$/i;
const timeKey = /[Tt]ime|[Ss]tamp|[Cc]lock|^"(?:ts|t|at|date|when)"$|(?:_at|At|_ms|Ms|Millis)"$/;
/** A date, a time of day, or the time since 1970 in any unit, for the years 2017 to 2033. */
const timeValue = /^"?(?:\d{4}-\d\d-\d\d|\d\d:\d\d:\d\d|1[5-9]\d{8}(?:\d{3}){0,3}(?!\d))/;

function countOf<Value>(value: Value, values: readonly Value[]): number {
  return values.filter((each) => each === value).length;
}

function valueText(copy: EntryOfNode, key: Hash): string {
  const { valueStart = 0, valueEnd = 0 } = findField(copy, key) ?? {};
  return textOfLine(copy.log, copy.line).slice(valueStart, valueEnd);
}
