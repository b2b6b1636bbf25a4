import { citeRule } from "../../../rules/index.ts";
import {
  explainedFact,
  isAllowedDivergence,
  type Problem,
  type TextLocation,
} from "../../file-text/index.ts";
import type { Document, LogDocument } from "../documents/documents.ts";
import { isPasted, lineInFile, realFileOf } from "../documents/part-origin.ts";
import type { PossibleRun } from "./file-groups.ts";

/**
 * Says where the groups of a possible run conflict; undefined if they do not. `together` are the problems of their logs
 * as one run. `isReported` is true for a line whose conflict its own group shows already.
 */
export function undecidedNoteOf(
  groups: PossibleRun,
  together: readonly Problem[],
  isReported: (location: TextLocation) => boolean,
): Problem | undefined {
  const locations = new Map(
    groups.flatMap((group, number) => group.map((log) => [log.file, { log, group, number }])),
  );
  const conflicts = together.flatMap((problem) => {
    const own = locations.get(problem.at.file);
    const isHarmless = problem.severity === "information" && problem.isUndecided !== true;
    if (own === undefined || isHarmless || isReported(problem.at)) return [];
    return problem.because.flatMap((related) => {
      const other = locations.get(related.file);
      if (other === undefined || other.group === own.group || isReported(related)) return [];
      const isLost = other.number < own.number && wasOnAllNodes(problem, other.group);
      return isAllowedDivergence(problem) && !isLost ? [] : { problem, related, own, other };
    });
  });
  // The note stands at the log that is more likely the odd one.
  const [first] = conflicts.toSorted(
    ({ own: one }, { own: other }) =>
      one.group.length - other.group.length || other.number - one.number,
  );
  if (first === undefined) return undefined;
  const { problem, related, own, other } = first;
  const rule = problem.rule === "logs-diverge" ? "committed-stays" : problem.rule;
  const isOneCluster = own.log.kind === "log" && own.log.isOfOneCluster === true;
  const fact =
    own.log.kind === "log" && other.log.kind === "log"
      ? `Entry ${other.log.shape.firstIndex + related.range.start.line} differs from ${nameOf(other.log, own.log)}.`
      : (problem.summary ?? problem.fact);
  return {
    ...citeRule("files", rule),
    severity: isOneCluster ? "warning" : "information",
    certainty: "likely",
    isUndecided: true,
    ...(problem.costsNoPoints && { costsNoPoints: true }),
    at: problem.at,
    because: [related],
    ...explainedFact(
      `${fact} Either these logs are of two runs, or a rule of Raft is broken.`,
      isOneCluster ? "" : advice,
    ),
  };
}

const advice =
  'If they are of one run, use the quick fix or "raft-lab check --one-cluster". Otherwise, name them after their runs, such as run1 and run2.';

/** Two logs may be the minority of five nodes, whose entries a new leader rightly replaces. */
const minNodes = 3;

/**
 * §5.4: every possible leader has an entry that all nodes have, so no later log has another one. Only a paste shows
 * which logs are later.
 */
function wasOnAllNodes({ because }: Problem, earlier: readonly Document[]): boolean {
  const hasOtherEntry = (log: Document) =>
    log.kind === "log" && isPasted(log) && because.some(({ file }) => file === log.file);
  return earlier.length >= minNodes && earlier.every(hasOtherEntry);
}

function nameOf(log: LogDocument, seenFrom: LogDocument): string {
  const isBeside = realFileOf(log) === realFileOf(seenFrom);
  return isBeside ? `the log from line ${lineInFile(log, 0) + 1}` : realFileOf(log);
}
