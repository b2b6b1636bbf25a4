import type { Finding, Violation } from "../../../rules/index.ts";
import {
  harshFaultsUncheckedReason,
  isAboutSafety,
  joinCoverage,
  noCoverage,
  type Coverage,
} from "../../message-checks/index.ts";
import type { DiagnosisBuilder } from "./diagnosis-builder.ts";
import type { RecordedTests } from "../request/recording.ts";
import type { RunnableSeed, Seed } from "../request/seed.ts";
import { isSafetyViolationVerdict, type TesterOutput } from "../output/tester-output.ts";

/**
 * The result of a seed in a search. A broken rule gets a diagnosis even if the tester has passed the
 * run. A tester that has only given up under harsh faults has found nothing. `violation` is what our short test has seen.
 */
export function verdictOnSeed(
  { test, faults }: RunnableSeed,
  all: RecordedTests,
  output: TesterOutput,
  diagnoses: DiagnosisBuilder,
  violation?: Violation,
): RecordedTests {
  const recorded = { ...all, coverage: reportedCoverage(all.coverage, faults) };
  const { exitCode, findings } = recorded;
  if (exitCode === null) return recorded;
  if (violation !== undefined) return { ...recorded, diagnoses: diagnoses.ofViolation(violation) };
  const isOnlyLate = hasTesterGivenUp(test, faults, output) && !findings.some(isFaultOfProgram);
  if (exitCode !== 0 && !isOnlyLate) return recorded;
  const tests = recorded.tests.map((each) => {
    return each.outcome === "failed" ? ({ ...each, outcome: "unfinished" } as const) : each;
  });
  return { ...recorded, exitCode: 0, tests, diagnoses: diagnoses.ofBrokenRules() };
}

/** A panic, a hang or a data race fails a test under any faults. Only these findings have a line of a stack. */
function isFaultOfProgram({ certainty, clues = [] }: Finding): boolean {
  return certainty === "proved" && clues.some(({ kind }) => kind === "line");
}

/** Whether a finding is reported. Under harsh faults a correct Raft may make no progress, so only safety is. */
export function isReported(finding: Pick<Finding, "rule">, faults: Seed["faults"]): boolean {
  return faults === "own" || isAboutSafety(finding);
}

/** A rule whose findings are not reported under these faults counts as not checked. */
export function reportedCoverage(coverage: Coverage, faults: Seed["faults"]): Coverage {
  const rules = [...coverage.judged, ...coverage.idle].filter(
    (rule) => !isReported({ rule }, faults),
  );
  return joinCoverage([
    coverage,
    { ...noCoverage, unjudged: [{ ...harshFaultsUncheckedReason, rules }] },
  ]);
}

/** Whether a test has failed only because harsh faults have kept it from making progress. */
export function hasTesterGivenUp(
  test: string,
  faults: Seed["faults"],
  output: TesterOutput,
): boolean {
  const words = [output.verdictOf(test) ?? "", output.exitOutput];
  return faults === "harsh" && !words.some((each) => isSafetyViolationVerdict(each));
}
