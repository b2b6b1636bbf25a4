import { bugsIn } from "./bugs.ts";
import { harmOfBug, runsIn, shortTest, type LabCheck, type PastBug } from "./lab-check.ts";
import { shortScopeOf } from "./short-test.ts";

/** `unsure`: it has not shown again, but too few runs have passed to say that it is gone. */
export type BugFate = "gone" | "remains" | "unsure";

/** A bug is gone if so many runs would hardly have missed it. */
const mostChanceOfMissing = 0.05;

export function fateOf(past: PastBug, check: LabCheck, found: ReadonlySet<string>): BugFate {
  if (found.has(past.key)) return "remains";
  if (past.failure.test === shortTest && !couldShortTestShow(past, check)) return "unsure";
  // A bug that has shown in 3 of 3 runs need not show in every run.
  const rate = past.shown / (past.runs + 1);
  return (1 - rate) ** tellingRuns(past, check) < mostChanceOfMissing ? "gone" : "unsure";
}

/** The short test leaves out failing parts, and does not ask for the cause of each run with the same harm. */
function couldShortTestShow({ failure }: PastBug, check: LabCheck): boolean {
  const { mayRun, isHindered } = shortScopeOf(check);
  const hasSameSymptom = check.failures.some(
    ({ test, symptom }) => test === shortTest && symptom === failure.symptom,
  );
  return mayRun && !isHindered && !hasSameSymptom;
}

/** The runs in which the bug could have shown. Another failure may end a run first, or hide a broken rule. */
function tellingRuns({ tests, failure, isEarlier }: PastBug, check: LabCheck): number {
  const isHidden =
    (isEarlier || !failure.isRefused) && harmOfBug({ failure, isEarlier }) === undefined;
  const telling = check.tests
    .filter(({ name }) => tests.includes(name))
    .map(({ name, runs, judged }) => {
      const hiding = check.failures.filter(({ test, way, isRefused }) => {
        return test === name && way === failure.way && (isRefused || isHidden);
      });
      return (isHidden ? judged : runs)[failure.way] - runsIn(hiding);
    });
  return telling.reduce((sum, each) => sum + each, 0);
}

/** The bugs that a check of changed code must look for: those of this check, and the older ones that may be left. */
export function bugsToFollow(check: LabCheck): readonly PastBug[] {
  const bugs = bugsIn(check);
  const found = new Set(bugs.map(({ key }) => key));
  const open = (check.before ?? []).filter((each) => fateOf(each, check, found) === "unsure");
  return [...bugs, ...open].map(({ key, failure, isEarlier, tests, shown, runs }) => {
    return { key, failure, isEarlier, tests, shown, runs };
  });
}
