import * as fc from "fast-check";
import type { EndedRun } from "../../../../../src/features/go-lab/lab-check/index.ts";
import { causeIn, failing } from "./checks.ts";

export const drawnTests = ["TestA3A", "TestB3B", "TestOther3B"];

const cause = causeIn("AppendEntries", "conflict-is-removed");

const gaps = ["vote-is-saved", "log-matching", "no-panic", "election-safety"].map((rule, at) => {
  return { rules: [rule], text: `Reason ${at}.` };
});

const randomRun = fc
  .record({
    test: fc.constantFrom(...drawnTests),
    way: fc.constantFrom("own", "own", "harsh", "race", "real"),
    isJudged: fc.boolean(),
    unjudged: fc.subarray(gaps, { maxLength: 1 }),
    end: fc.oneof(
      { weight: 3, arbitrary: fc.constant("passed") },
      fc.constantFrom("failed", "broken", "doubtful"),
    ),
    hasDiagnosis: fc.boolean(),
  })
  .map(({ end, hasDiagnosis, ...run }): EndedRun => {
    if (end === "passed") return { ...run, failure: null };
    const how = { way: run.way, isRefused: end !== "broken", isDoubtful: end === "doubtful" };
    const { failure } = failing(run.test, end === "broken" ? cause : null, how);
    return {
      ...run,
      failure: failure && { ...failure, ...(!hasDiagnosis && { diagnosis: null }) },
    };
  });

/** Results of every kind, in any order. */
export const randomRuns = fc.array(randomRun, { maxLength: 20, size: "max" });
