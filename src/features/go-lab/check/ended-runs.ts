import type { Diagnosis } from "../../../rules/index.ts";
import type { EndedRun, RunMode, UncheckedRules } from "../lab-check/index.ts";
import {
  harshFaultsUncheckedReason,
  isHeartbeatExcess,
  type Coverage,
} from "../../message-checks/index.ts";
import type { RecordedTest, RecordedTests } from "../request/recording.ts";
import { messageCountNotice } from "../search/virtual-notices.ts";

/**
 * What a recording says about one of its tests; undefined if the test has not come to a result. `diagnoses` has
 * those of the failed tests, and then those of the tests that have broken a rule.
 */
export function endedRunIn(
  { name: test, outcome, millis }: RecordedTest,
  {
    coverage,
    diagnoses,
    missing,
    isPlain,
  }: Pick<RecordedTests, "coverage" | "diagnoses" | "isPlain" | "missing">,
  mode: RunMode,
  seed: string | null,
): EndedRun | undefined {
  const found = diagnoses.find((each) => each.test === test);
  const unchecked = uncheckedRulesIn(coverage);
  const run = {
    test,
    way: mode,
    isJudged: missing.length === 0,
    unjudged: unchecked,
    ...(isPlain && { isPlain }),
  };
  if (found === undefined) return outcome === "passed" ? { ...run, failure: null } : undefined;
  const { evidence: _, ...diagnosis } = found;
  const failure = {
    seed,
    isRefused: outcome === "failed",
    isDoubtful: mayBeInnocent(diagnosis, coverage),
    symptom: diagnosis.cause?.check ?? "",
    seconds: millis / 1000,
    diagnosis,
  };
  return { ...run, failure };
}

/**
 * A rule that rests on a guess gives only hints, which a check does not report. That only safety is checked under
 * harsh faults says nothing about this lab.
 */
export function uncheckedRulesIn({ unjudged, guesses }: Coverage): readonly UncheckedRules[] {
  return [...unjudged, ...guesses.map((guess) => ({ ...guess, rules: [] }))]
    .filter(({ text }) => text !== harshFaultsUncheckedReason.text)
    .map(({ rules, text, advice }) => ({ rules, text, ...(advice !== undefined && { advice }) }));
}

/**
 * A seed's own delays can make the tester complain of a correct Raft. It may count too many messages. And its
 * goroutine for a crashed node may note an entry after the restart, so that the next one seems out of order.
 */
function mayBeInnocent({ complaint, cause, earlier }: Diagnosis, coverage: Coverage): boolean {
  if (cause?.isHint === false || earlier?.isHint === false) return false;
  if (isHeartbeatExcess(cause)) return false;
  const isOrderRight = coverage.judged.includes("applied-in-order") && cause === null;
  const isLateApplier =
    complaint.includes("apply out of order") && isOrderRight && coverage.exercised.restarts > 0;
  return isLateApplier || messageCountNotice(complaint) !== undefined;
}
