import { countFailedRuns, labPartOfTest, type LabCheck } from "./lab-check.ts";

/** What the short test may do. It leaves out a part that is not written, or that the course's tests mostly fail. */
export function shortTestScopeOf(check: LabCheck) {
  const failing = failingParts(check);
  const isLeftOut = (letter: string) =>
    failing.includes(letter) || check.short?.lacking.includes(letter) === true;
  const hasCrashes = !isLeftOut("C");
  return {
    // The tests of some labs have no part in their names.
    mayRun: check.short?.misfit === "" && !["", "A", "B"].some(isLeftOut),
    hasCrashes,
    hasSnapshots: hasCrashes && !isLeftOut("D"),
    // Only the released JSON has a use for it, as `short.scope`.
    isHindered: failing.length > 0,
  };
}

function failingParts(check: LabCheck): readonly string[] {
  // A Raft that only sends too many messages still works.
  const refused = check.failures.filter(
    ({ way, isRefused, isDoubtful }) => way === "own" && isRefused && !isDoubtful,
  );
  // Where the course's tests have parts, the others are the student's own.
  const ofParts = check.tests.filter(({ name }) => labPartOfTest(name) !== "");
  const failing = (ofParts.length > 0 ? ofParts : check.tests).filter(({ name, runs }) => {
    return 2 * countFailedRuns(refused.filter(({ test }) => test === name)) > runs.own;
  });
  return failing.map(({ name }) => labPartOfTest(name).slice(-1));
}
