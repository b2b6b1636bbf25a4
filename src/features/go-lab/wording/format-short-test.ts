import type { LabPartResult, ShortTestResult } from "../lab-check/index.ts";

/** The row of our own short test, below the parts of the course. */
export interface FormattedShortTest {
  readonly name: string;
  readonly state: Extract<LabPartResult["state"], "holds" | "breaksRule" | "notTried">;
  readonly text: string;
  readonly about: string;
}

export function formatShortTest(short: ShortTestResult): FormattedShortTest {
  const { misfit, runs, failed, broken } = short;
  const isWrong = failed + broken > 0;
  return {
    name: "Short tests",
    state: misfit !== "" || runs === 0 ? "notTried" : isWrong ? "breaksRule" : "holds",
    text: rowTexts(short).join("; "),
    about:
      "Raft Lab's own tests have few commands, and faults at the worst moments. The course does not grade them.",
  };
}

function rowTexts(short: ShortTestResult): readonly string[] {
  const { misfit, runs, judged, failed, broken, scope } = short;
  if (misfit !== "") return ["cannot run"];
  if (runs === 0)
    return [scope.mayRun ? "no result yet" : "wait until your nodes elect a leader and agree"];
  const leftOut = scope.hasCrashes ? "without snapshots" : "without crashes or snapshots";
  return [
    failed > 0 ? `${failed} of ${runs} runs failed` : `no failure in ${runs} runs`,
    ...(broken > 0
      ? [`a broken rule in ${broken} of ${judged} that were checked against the rules`]
      : []),
    ...(scope.hasSnapshots
      ? []
      : [scope.isHindered ? `since a part of the lab fails, ${leftOut}` : leftOut]),
  ];
}

/** What the short tests could not do, and their hint. */
export function shortTestWarnings({
  misfit,
  runs,
  stalls,
  stalledSeed,
  inconclusive,
}: ShortTestResult): readonly string[] {
  if (misfit !== "")
    return [`Raft Lab's short tests cannot run, so they say nothing about your Raft: ${misfit}.`];
  const warnings: string[] = [];
  if (stalledSeed !== null) {
    warnings.push(
      `A hint: in ${stalls} of ${runs} short runs, not all nodes had applied a new command long after the last fault. One such seed is ${stalledSeed}.`,
    );
  }
  if (inconclusive !== null) {
    warnings.push(
      `Some short runs have no result, such as seed ${inconclusive.seed}: ${inconclusive.why}.`,
    );
  }
  return warnings;
}
