import type { Diagnosis } from "../../../rules/index.ts";
import type { EndedRun, RunWay } from "../../../rules/lab-check/index.ts";
import type { RecordedTest, RecordedTests } from "../request/recording.ts";
import { countedNotice } from "../search/virtual-notices.ts";

/**
 * What a recording says about one of its tests; undefined if the test has not come to a result. `diagnoses` has
 * those of the failed tests, and then those of the tests that have broken a rule.
 */
export function endedRunIn(
  { name: test, outcome, millis }: RecordedTest,
  { diagnoses, missing }: Pick<RecordedTests, "diagnoses" | "missing">,
  way: RunWay,
  seed: string | null,
): EndedRun | undefined {
  const found = diagnoses.find((each) => each.test === test);
  const run = { test, way, isJudged: missing.length === 0 };
  if (found === undefined) return outcome === "passed" ? { ...run, failure: null } : undefined;
  const { evidence: _, ...diagnosis } = found;
  const failure = {
    seed,
    isRefused: outcome === "failed",
    isCounted: isOnlyCounted(diagnosis),
    symptom: diagnosis.cause?.check ?? "",
    seconds: millis / 1000,
    diagnosis,
  };
  return { ...run, failure };
}

function isOnlyCounted({ complaint, cause, earlier }: Diagnosis): boolean {
  const isProved = cause?.isHint === false || earlier?.isHint === false;
  return !isProved && countedNotice(complaint) !== undefined;
}
