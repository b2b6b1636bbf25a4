import type { Millis } from "../../../raft/index.ts";
import { statementsInStep } from "./node-statement.ts";

interface Timed {
  readonly time: Millis | null;
}

/** Sorts by time, in steps of some milliseconds. Equal times keep their order. */
export function* sortedByTime<T extends Timed>(all: readonly T[]): Generator<void, readonly T[]> {
  let parts: (readonly T[])[] = [];
  for (let from = 0; from < all.length; from += statementsInStep) {
    parts.push(
      all
        .slice(from, from + statementsInStep)
        .toSorted((one, other) => timeOf(one) - timeOf(other)),
    );
    yield;
  }
  while (parts.length > 1) {
    const merged: (readonly T[])[] = [];
    for (let at = 0; at < parts.length; at += 2) {
      merged.push(yield* mergedByTime(parts[at] ?? [], parts[at + 1] ?? []));
    }
    parts = merged;
  }
  return parts[0] ?? [];
}

function* mergedByTime<T extends Timed>(
  first: readonly T[],
  second: readonly T[],
): Generator<void, readonly T[]> {
  const all: T[] = [];
  let at = 0;
  for (const each of first) {
    for (let next = second[at]; next !== undefined && timeOf(next) < timeOf(each);) {
      all.push(next);
      next = second[++at];
    }
    all.push(each);
    if (all.length % statementsInStep === 0) yield;
  }
  return all.concat(second.slice(at));
}

function timeOf({ time }: Timed): Millis {
  return time ?? 0;
}
