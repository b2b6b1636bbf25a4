import {
  emptyCheck,
  partOf,
  runsIn,
  shortTest,
  withNotes,
  withRun,
  type EndedRun,
  type LabCheck,
} from "./lab-check.ts";

/** What one turn of the short test adds to a check. */
export type ShortRuns =
  | {
      readonly kind: "ran";
      /** The runs without harm that the rules have not read. */
      readonly harmless: number;
      /** The seeds that made no progress. They are counted among the others. */
      readonly stalled: readonly string[];
      readonly ended: readonly EndedRun[];
      /** A run has shown harm, but not again when it ran alone. It is not counted. */
      readonly hasLostHarm?: boolean;
    }
  | { readonly kind: "unfit"; readonly why: string };

/** Gives a check the row of the short test. `lacking` is as in `ShortNotes`. */
export function withShortTest(check: LabCheck, lacking: readonly string[]): LabCheck {
  if (check.short !== null) return check;
  const tests = [...check.tests, ...emptyCheck("", [shortTest]).tests];
  return { ...check, tests, short: { lacking, misfit: "", stalls: 0, stalledSeed: null } };
}

export function withShortRuns(check: LabCheck, runs: ShortRuns): LabCheck {
  const { short } = check;
  if (short === null || short.misfit !== "") return check;
  if (runs.kind === "unfit") {
    // A test that does not fit accuses nobody.
    const failures = check.failures.filter(({ test }) => test !== shortTest);
    return { ...check, failures, short: { ...short, misfit: runs.why } };
  }
  const { harmless, stalled, ended } = runs;
  const tests = check.tests.map((each) => {
    return each.name === shortTest
      ? { ...each, runs: { ...each.runs, harsh: each.runs.harsh + harmless } }
      : each;
  });
  const seeds = [...(short.stalledSeed === null ? [] : [short.stalledSeed]), ...stalled];
  const [stalledSeed = null] = seeds.toSorted((one, other) => one.length - other.length);
  const stalls = short.stalls + stalled.length;
  const noted = withNotes(check, runs.hasLostHarm === true ? [lostHarmNote] : []);
  return ended.reduce(withRun, { ...noted, tests, short: { ...short, stalls, stalledSeed } });
}

const lostHarmNote =
  "A short run showed harm, but not again when it ran alone, so it is not counted. Your code may keep something in package variables.";

/** What the short test may do. It leaves out a part that is not written, or that the course's tests mostly fail. */
export function shortScopeOf(check: LabCheck) {
  const failing = failingParts(check);
  const isLeftOut = (letter: string) =>
    failing.includes(letter) || check.short?.lacking.includes(letter) === true;
  const hasCrashes = !isLeftOut("C");
  return {
    // The tests of some labs have no part in their names.
    mayRun: check.short?.misfit === "" && !["", "A", "B"].some(isLeftOut),
    hasCrashes,
    hasSnapshots: hasCrashes && !isLeftOut("D"),
    isHindered: failing.length > 0,
  };
}

function failingParts(check: LabCheck): readonly string[] {
  // A Raft that only sends too many messages still works.
  const refused = check.failures.filter(
    ({ way, isRefused, isDoubtful }) => way === "own" && isRefused && !isDoubtful,
  );
  // Where the course's tests have parts, the others are the student's own.
  const ofParts = check.tests.filter(({ name }) => partOf(name) !== "");
  const failing = (ofParts.length > 0 ? ofParts : check.tests).filter(({ name, runs }) => {
    return 2 * runsIn(refused.filter(({ test }) => test === name)) > runs.own;
  });
  return failing.map(({ name }) => partOf(name).slice(-1));
}
