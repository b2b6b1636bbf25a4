import type { Diagnosis } from "../diagnosis.ts";

/** All that is known about one state of a student's lab. It is plain data, and `labAnswerOf` reads it. */
export interface LabCheck {
  readonly version: 1;
  /** Changes with each edit of the code or of the tests. */
  readonly digest: string;
  /** In the lab's order. */
  readonly tests: readonly TriedTest[];
  readonly failures: readonly CheckedFailure[];
  readonly unwritten: readonly UnwrittenPart[];
  /** The bugs before the last edit; null if no earlier code was checked. */
  readonly before: readonly PastBug[] | null;
  /** What kept the check from its usual way, in whole sentences. */
  readonly notes: readonly string[];
}

/** How a test has run: in virtual time with the tester's `own` or with `harsh` faults, with `-race`, or in `real` time. */
export type RunWay = "own" | "harsh" | "race" | "real";

export interface TriedTest {
  readonly name: string;
  readonly runs: Readonly<Record<RunWay, number>>;
  /** The rules have judged this many of the runs. Only these can show a hidden bug. */
  readonly judged: Readonly<Record<RunWay, number>>;
}

export interface CheckedFailure {
  readonly test: string;
  readonly way: RunWay;
  /** Null in real time. */
  readonly seed: string | null;
  /** Whether the tester has failed the run. Otherwise only a rule is broken. */
  readonly isRefused: boolean;
  /** Whether a seed's own delays can make the tester say this of a correct Raft, as with too many messages. */
  readonly isDoubtful: boolean;
  /** The first broken rule, or else the tester's complaint without its numbers. */
  readonly symptom: string;
  /** The length of the run. */
  readonly seconds: number;
  /** This run, and the later ones with the same symptom that got no diagnosis of their own. */
  readonly count: number;
  readonly diagnosis: Diagnosis;
}

export interface UnwrittenPart {
  /** Such as `3C`. */
  readonly part: string;
  /** The function that does nothing yet; empty if the lack is that a service takes no snapshots. */
  readonly function: string;
}

/** A bug of earlier code. */
export interface PastBug {
  readonly key: string;
  /** The shortest run that has shown it. */
  readonly failure: CheckedFailure;
  readonly isEarlier: boolean;
  readonly tests: readonly string[];
  /** It has shown in `shown` of `runs` runs of these tests. */
  readonly shown: number;
  readonly runs: number;
}

/** A run that has ended. `failure` lacks its diagnosis if an earlier run has the same symptom. */
export interface EndedRun {
  readonly test: string;
  readonly way: RunWay;
  readonly isJudged: boolean;
  /** Nothing was recorded, so the rules have not judged even a failure. */
  readonly isPlain?: true;
  readonly failure:
    | (Omit<CheckedFailure, "count" | "diagnosis" | "test" | "way"> & {
        readonly diagnosis: Diagnosis | null;
      })
    | null;
}

export function untriedTest(name: string): TriedTest {
  const none = { own: 0, harsh: 0, race: 0, real: 0 };
  return { name, runs: none, judged: none };
}

/** The part of the lab in a test's name: `3B` for `TestBasicAgree3B`; empty if the name has no part. */
export function partOf(test: string): string {
  return /\d[A-D]$/.exec(test)?.[0] ?? "";
}

/** The unwritten part that keeps this test from running: its own, or an earlier one. */
export function unwrittenFor(test: string, { unwritten }: LabCheck): UnwrittenPart | undefined {
  const part = partOf(test);
  return unwritten.findLast((each) => each.part <= part);
}

export function withRun(check: LabCheck, run: EndedRun): LabCheck {
  const { test, way, failure } = run;
  const isJudged = run.isJudged || (failure !== null && run.isPlain !== true);
  const tests = check.tests.map((each) => {
    if (each.name !== test) return each;
    const runs = { ...each.runs, [way]: each.runs[way] + 1 };
    const judged = { ...each.judged, [way]: each.judged[way] + Number(isJudged) };
    return { ...each, runs, judged };
  });
  return { ...check, tests, failures: withFailure(check.failures, run) };
}

function withFailure(
  failures: readonly CheckedFailure[],
  { test, way, failure }: EndedRun,
): readonly CheckedFailure[] {
  if (failure === null) return failures;
  const { diagnosis, symptom, isRefused } = failure;
  if (diagnosis !== null) return [...failures, { ...failure, diagnosis, test, way, count: 1 }];
  const same = failures.find((each) => {
    const isSameRun = each.test === test && each.way === way;
    return isSameRun && each.symptom === symptom && each.isRefused === isRefused;
  });
  return failures.map((each) => (each === same ? { ...each, count: each.count + 1 } : each));
}

/** How many runs these failures stand for. */
export function runsIn(failures: readonly CheckedFailure[]): number {
  return failures.reduce((sum, { count }) => sum + count, 0);
}

/**
 * The failures that show a mistake. A seed delays goroutines as a busy computer does, so a doubtful
 * failure counts only in real time, or in most seeds of its test.
 */
export function trueFailures({ tests, failures }: LabCheck): readonly CheckedFailure[] {
  return failures.filter(({ isDoubtful, test, way }) => {
    if (!isDoubtful || way === "real") return true;
    const runs = tests.find(({ name }) => name === test)?.runs[way] ?? 0;
    const doubtful = failures.filter((each) => {
      return each.isDoubtful && each.test === test && each.way === way;
    });
    return runs >= leastToDecide && 2 * runsIn(doubtful) > runs;
  });
}

const leastToDecide = 3;
