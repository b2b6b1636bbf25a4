import type { Millis } from "../../../raft/index.ts";
import { statementAtLine } from "./lab-log.ts";
import { isFreshStart, statementsPerStep, termOf, type NodeStatement } from "./node-statement.ts";
import { maxInitialTerm } from "./term-continuity.ts";

/** Nobody ends a cluster and has it elect again in less time. */
const minRestartMillis: Millis = 500;
/** Threads print their lines at most this far out of order. */
const printedLate: Millis = 20;

/** Returns a test of whether the program may have been started again between two statements of a run. */
export function* createRunBoundaryTest(
  statements: readonly NodeStatement[],
): Generator<void, (one: NodeStatement, other: NodeStatement) => boolean> {
  const byTime = yield* stretchesBetweenBorders(statements);
  // If the clock begins again with each run, the order of time mixes the runs. The order of the file does not.
  const byFile = new Map<string, ReadonlyMap<NodeStatement, number>>();
  for (const [file, lines] of Map.groupBy(statements, ({ log }) => log.file)) {
    if (lines.every(({ line }, at) => line >= (lines[at - 1]?.line ?? 0))) continue;
    byFile.set(
      file,
      yield* stretchesBetweenBorders(lines.toSorted((one, other) => one.line - other.line)),
    );
  }
  return (one, other) => {
    const byLine = one.log.file === other.log.file ? byFile.get(one.log.file) : undefined;
    return byTime.get(one) !== byTime.get(other) || byLine?.get(one) !== byLine?.get(other);
  };
}

/**
 * Numbers the stretches of a run between which the program may have been started again without its data. That is
 * where the first election is held once more, after the cluster had gone on. A node that comes late prints the same.
 * So this is too weak to split a run, but lines of different stretches prove no error.
 */
function* stretchesBetweenBorders(
  statements: readonly NodeStatement[],
): Generator<void, ReadonlyMap<NodeStatement, number>> {
  // Where no candidacy is printed, a node that is alone shows its election only by its win.
  const opening = statements.some(({ said }) => said.kind === "stands")
    ? ["stands"]
    : ["votes", "leads"];
  // A known program is far more often set up anew than wrong, so it has gone on with its first win.
  const [first] = statements;
  const isKnown =
    first !== undefined && statementAtLine(first.log, first.line)?.statement.isOfStudent === false;
  const progress = ["commits", "applies", ...(isKnown ? ["leads"] : [])];
  const stretches = new Map<NodeStatement, number>();
  /** A node that has printed its start would print another one. */
  const starts = new Map<string, number>();
  let [stretch, firstTerm, hasGoneOn] = [0, maxInitialTerm, false];
  let opened: NodeStatement | undefined;
  for (const [position, at] of statements.entries()) {
    if (position % statementsPerStep === 0) yield;
    const { node, said, time } = at;
    const term = termOf(at);
    if (said.kind === "starts" || isFreshStart(at)) starts.set(node, (starts.get(node) ?? 0) + 1);
    if (opening.includes(said.kind) && term !== null && term <= firstTerm) {
      const isLate = (time ?? NaN) - (opened?.time ?? NaN) >= minRestartMillis;
      const clockGoesBack = (time ?? NaN) < (statements[position - 1]?.time ?? NaN) - printedLate;
      if ((hasGoneOn || isLate || clockGoesBack) && starts.get(node) !== 1) stretch++;
      [opened, firstTerm, hasGoneOn] = [at, Math.max(1, term), false];
    }
    hasGoneOn ||= progress.includes(said.kind) || (term ?? 0) > firstTerm;
    if (stretch > 0) stretches.set(at, stretch);
  }
  return stretches;
}
