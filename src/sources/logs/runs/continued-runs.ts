import { grouped } from "../../../platform/index.ts";
import { termOf, type NodeStatement } from "./node-statement.ts";

interface Run {
  readonly test: unknown;
  readonly raftGroup?: string;
  readonly statements: readonly NodeStatement[];
}

/**
 * Marks each run whose nodes go on in the next one, in the same or later terms. Then the two may be one run, and
 * the last line of the first is not its end.
 */
export function withContinuations<Cluster extends Run>(
  clusters: readonly Cluster[],
): readonly Cluster[] {
  const continuations = new Map<Run, NodeStatement>();
  const outside = clusters.filter(({ test }) => test === null);
  const startOf = ({ statements }: Run) => statements[0]?.time ?? 0;
  for (const ofGroup of grouped(outside, ({ raftGroup }) => raftGroup).values()) {
    const runs = ofGroup.toSorted((one, other) => startOf(one) - startOf(other));
    for (const [at, run] of runs.entries()) {
      const next = runs[at + 1]?.statements ?? [];
      if (next[0] !== undefined && goesOn(run.statements, next)) continuations.set(run, next[0]);
    }
  }
  return clusters.map((each) =>
    continuations.has(each) ? { ...each, goesOnAt: continuations.get(each) } : each,
  );
}

function goesOn(run: readonly NodeStatement[], next: readonly NodeStatement[]): boolean {
  const highest = run.reduce((most, each) => Math.max(most, termOf(each) ?? 0), 0);
  // Term 0 says nothing: a node that starts may print it before it has read its state.
  const terms = next.map((each) => termOf(each) ?? 0).filter((term) => term > 0);
  const isLater = (next[0]?.time ?? Infinity) >= (run.at(-1)?.time ?? 0);
  // Some programs hold their first election in term 2.
  const areTermsLater = terms.length > 0 && terms.every((term) => term >= Math.max(highest, 3));
  if (highest === 0 || !isLater || !areTermsLater) return false;
  const nodes = new Set(run.map(({ node }) => node));
  return next.some(({ node }) => nodes.has(node));
}
