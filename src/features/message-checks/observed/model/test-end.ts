import type { ClusterFact, TesterComplaint } from "./facts.ts";
import type { ProgramFault } from "./program-faults.ts";

export function faultsIn<Kind extends ProgramFault["kind"]>(fact: ClusterFact, kind: Kind) {
  if (fact.kind !== "testEnded") return [];
  return (fact.faults ?? []).filter(
    (fault): fault is Extract<ProgramFault, { kind: Kind }> => fault.kind === kind,
  );
}

/** Whether the fact ends a test with one of these complaints. */
export function hasTesterComplaint(
  fact: ClusterFact,
  ...kinds: readonly TesterComplaint["kind"][]
): boolean {
  return fact.kind === "testEnded" && fact.complaints.some(({ kind }) => kinds.includes(kind));
}

export function isFailedTest(fact: ClusterFact): boolean {
  return fact.kind === "testEnded" && fact.hasFailed;
}
