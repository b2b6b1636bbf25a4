import type { Millis } from "../../../raft/index.ts";
import { isStart, statementsInStep, termOf, type NodeStatement } from "./node-statement.ts";
import { lastFirstTerm } from "./terms-across.ts";

/** Nobody ends a cluster and has it elect again in less time. */
const shortestRestart: Millis = 500;
/** Threads print their lines at most this far out of order. */
const printedLate: Millis = 20;

/**
 * Numbers the stretches of a run between which the program may have been started again without its data. That is
 * where the first election is held once more, after the cluster had gone on. A node that comes late prints the same.
 * So this is too weak to split a run, but lines of different stretches prove no error.
 */
export function* stretchesBetweenBorders(
  statements: readonly NodeStatement[],
): Generator<void, ReadonlyMap<NodeStatement, number>> {
  const opening = statements.some(({ said }) => said.kind === "stands") ? "stands" : "votes";
  const stretches = new Map<NodeStatement, number>();
  /** A node that has printed its start would print another one. */
  const starts = new Map<string, number>();
  let [stretch, firstTerm, hasGoneOn] = [0, lastFirstTerm, false];
  let opened: NodeStatement | undefined;
  for (const [place, at] of statements.entries()) {
    if (place % statementsInStep === 0) yield;
    const { node, said, time } = at;
    const term = termOf(at);
    if (said.kind === "starts" || isStart(at)) starts.set(node, (starts.get(node) ?? 0) + 1);
    if (said.kind === opening && term !== null && term <= firstTerm) {
      const isLate = (time ?? NaN) - (opened?.time ?? NaN) >= shortestRestart;
      const clockGoesBack = (time ?? NaN) < (statements[place - 1]?.time ?? NaN) - printedLate;
      if ((hasGoneOn || isLate || clockGoesBack) && starts.get(node) !== 1) stretch++;
      [opened, firstTerm, hasGoneOn] = [at, Math.max(1, term), false];
    }
    hasGoneOn ||= said.kind === "commits" || said.kind === "applies" || (term ?? 0) > firstTerm;
    if (stretch > 0) stretches.set(at, stretch);
  }
  return stretches;
}
