import type { Cause, Diagnosis, ServiceDiagnosis, Violation } from "../../../rules/index.ts";
import type { CounterexampleReplay, ShortTestRecord } from "./short-test-record.ts";

/**
 * All that is known about one state of a student's lab. It is plain data, and `labResultOf` reads it.
 *
 * It is stored as it is. Raise `version` when its form changes.
 */
export interface LabCheck {
  readonly version: 5;
  /** Changes with each edit of the code or of the tests. */
  readonly digest: string;
  /** The course's tests, in their order. */
  readonly tests: readonly TestRunTally[];
  readonly failures: readonly CheckedFailure[];
  /** They count as runs only when they have their diagnosis. */
  readonly unread: readonly UndiagnosedSeed[];
  readonly unjudged: readonly (UncheckedRules & { readonly runs: number })[];
  readonly unwritten: readonly UnwrittenPart[];
  /** Absent unless a test without a part in its name needs a function that is not written. */
  readonly waiting?: WaitingTests;
  /** Null unless a check has built the short test. */
  readonly short: ShortTestRecord | null;
  /** The bugs in the course's tests before the last edit; null if no earlier code was checked. */
  readonly before: readonly PastBug[] | null;
  /** The counterexamples of the short tests before the last edit. */
  readonly replays: readonly CounterexampleReplay[];
  /** Whether only the earlier failures have run with this code, after a save. */
  readonly isReplayOnly: boolean;
  /** What kept the check from running normally, in whole sentences. */
  readonly notes: readonly string[];
  /** The loops that stop virtual time. Each has one note. */
  readonly notedLoops?: readonly string[];
  /** Whether one of the notes is a hint. */
  readonly hasHintNote?: boolean;
}

/** The name of our own short test. */
export const shortTestName = "TestRaftLabShort";

/** How a test has run: in virtual time with the tester's `own` or with `harsh` faults, with `-race`, or in `real` time. */
export type RunMode = "own" | "harsh" | "race" | "real";

export interface TestRunTally {
  readonly name: string;
  readonly runs: Readonly<Record<RunMode, number>>;
  /** The rules have read this many of the runs. Only these can show a hidden bug. */
  readonly judged: Readonly<Record<RunMode, number>>;
}

export interface CheckedFailure {
  readonly test: string;
  readonly way: RunMode;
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

/** A seed that has failed, and is not diagnosed yet. If the check is stopped, the next one begins with it. */
export interface UndiagnosedSeed {
  readonly test: string;
  readonly way: RunMode;
  readonly seed: string;
}

/** Rules that could not be checked in a run that was read. */
export interface UncheckedRules {
  /** Empty if it is not known which ones. */
  readonly rules: readonly string[];
  /** Why, in whole sentences. */
  readonly text: string;
  /** A sentence with the line for the conventions, if one would help. */
  readonly advice?: string | undefined;
}

export interface UnwrittenPart {
  /** Such as `3C`. */
  readonly part: string;
  /** The function that does nothing yet; empty if the lack is that a service takes no snapshots. */
  readonly function: string;
}

/** The tests that have no part in their names, and cannot pass before this function is written. */
export interface WaitingTests extends Pick<UnwrittenPart, "function"> {
  readonly tests: readonly string[];
}

/** A run that shows a bug. `isEarlier` if the bug is the mistake before the one that has stopped the run. */
export interface BugExample {
  readonly failure: Pick<CheckedFailure, "diagnosis" | "seconds" | "seed">;
  readonly isEarlier: boolean;
}

/** A bug of earlier code, in the course's tests. */
export interface PastBug extends BugExample {
  readonly key: string;
  /** The shortest run that has shown it. */
  readonly failure: CheckedFailure;
  readonly tests: readonly string[];
  /** It has shown in `shown` of `runs` runs of these tests. */
  readonly shown: number;
  readonly runs: number;
}

export function causeOfBug({ failure: { diagnosis }, isEarlier }: BugExample): Cause | null {
  return (isEarlier ? diagnosis.earlier : diagnosis.cause) ?? null;
}

/** Only in a lab on top of Raft. It is about what has stopped the test, and not about an earlier mistake. */
export function serviceDiagnosisOfBug({
  failure,
  isEarlier,
}: BugExample): ServiceDiagnosis | undefined {
  return isEarlier ? undefined : failure.diagnosis.service;
}

/** The violation that proves a bug. An earlier mistake in the same run need not have led to it. */
export function violationOfBug({
  failure: { diagnosis },
  isEarlier,
}: BugExample): Violation | undefined {
  return isEarlier && diagnosis.earlier?.isOrigin !== true ? undefined : diagnosis.harm;
}

/** A run that has ended. `failure` lacks its diagnosis if an earlier run has the same symptom. */
export interface EndedRun {
  readonly test: string;
  readonly way: RunMode;
  readonly isJudged: boolean;
  readonly unjudged?: readonly UncheckedRules[];
  /** Nothing was recorded, so the rules have not checked even a failure. */
  readonly isPlain?: true;
  readonly failure:
    | (Omit<CheckedFailure, "count" | "diagnosis" | "test" | "way"> & {
        readonly diagnosis: Diagnosis | null;
      })
    | null;
}

export function emptyCheck(digest: string, names: readonly string[]): LabCheck {
  const none = { own: 0, harsh: 0, race: 0, real: 0 };
  const tests = names.map((name) => ({ name, runs: none, judged: none }));
  const nothing = { failures: [], unread: [], unjudged: [], unwritten: [], notes: [] };
  const noPast = { before: null, replays: [], isReplayOnly: false };
  return { version: 5, digest, tests, short: null, ...noPast, ...nothing };
}

/** The part of the lab in a test's name: `3B` for `TestBasicAgree3B`; empty if the name has no part. */
export function labPartOfTest(test: string): string {
  return /\d[A-D]$/.exec(test)?.[0] ?? "";
}

/** The unwritten part that keeps this test from running: its own, or an earlier one. */
export function findBlockingUnwrittenPart(
  test: string,
  { unwritten, waiting }: LabCheck,
): UnwrittenPart | undefined {
  const part = labPartOfTest(test);
  if (waiting?.tests.includes(test) === true) return { part, function: waiting.function };
  return unwritten.findLast((each) => each.part <= part);
}

export function withRun(check: LabCheck, run: EndedRun): LabCheck {
  const { test, way, failure } = run;
  const isChecked = run.isJudged || (failure !== null && run.isPlain !== true);
  const tests = check.tests.map((each) => {
    if (each.name !== test) return each;
    const runs = { ...each.runs, [way]: each.runs[way] + 1 };
    const checked = { ...each.judged, [way]: each.judged[way] + Number(isChecked) };
    return { ...each, runs, judged: checked };
  });
  return {
    ...check,
    tests,
    failures: withFailure(check.failures, run),
    unread: check.unread.filter(({ seed }) => seed !== failure?.seed),
    unjudged: (isChecked ? (run.unjudged ?? []) : []).reduce(withUncheckedRules, check.unjudged),
  };
}

export function withNotes(check: LabCheck, notes: readonly string[]): LabCheck {
  return { ...check, notes: [...new Set([...check.notes, ...notes])] };
}

export function withUncheckedRules(
  all: LabCheck["unjudged"],
  next: UncheckedRules,
): LabCheck["unjudged"] {
  const same = all.find(({ text }) => text === next.text);
  if (same === undefined) return [...all, { ...next, runs: 1 }];
  const rules = [...new Set([...same.rules, ...next.rules])];
  return all.map((each) => (each === same ? { ...same, rules, runs: same.runs + 1 } : each));
}

function withFailure(
  failures: readonly CheckedFailure[],
  { test, way, failure }: EndedRun,
): readonly CheckedFailure[] {
  if (failure === null) return failures;
  const { symptom, isRefused, isDoubtful } = failure;
  const same = failures.find((each) => {
    const isSameRun = each.test === test && each.way === way;
    const isSameVerdict = each.isRefused === isRefused && each.isDoubtful === isDoubtful;
    return isSameRun && isSameVerdict && each.symptom === symptom;
  });
  if (failure.diagnosis === null && same !== undefined) {
    return failures.map((each) => (each === same ? { ...each, count: each.count + 1 } : each));
  }
  const diagnosis = failure.diagnosis ?? diagnosisWithoutCause(test, symptom);
  return [...failures, { ...failure, diagnosis, test, way, count: 1 }];
}

/** The diagnosis of a failure of which only the complaint is known. */
export function diagnosisWithoutCause(test: string, complaint: string): Diagnosis {
  return { test, cause: null, seq: 0, complaint, lastEvents: [] };
}

/** How many runs these failures stand for. */
export function countFailedRuns(failures: readonly { readonly count: number }[]): number {
  return failures.reduce((sum, { count }) => sum + count, 0);
}

/**
 * The failures that show a mistake. A seed delays goroutines as a busy computer does, so a doubtful
 * failure is excused unless its test has one in real time, too, or in most seeds.
 */
export function confirmedFailures({ tests, failures }: LabCheck): readonly CheckedFailure[] {
  return failures.filter(({ isDoubtful, test, way }) => {
    if (!isDoubtful) return true;
    const doubtful = failures.filter((each) => each.isDoubtful && each.test === test);
    if (doubtful.some(({ seed }) => seed === null)) return true;
    const runs = tests.find(({ name }) => name === test)?.runs[way] ?? 0;
    const failed = countFailedRuns(doubtful.filter((each) => each.way === way));
    return runs >= minRunsToDecide && 2 * failed > runs;
  });
}

const minRunsToDecide = 3;

/** The tests that wait for a run in real time, because the tester has failed only seeds that are excused. */
export function undecidedTests(check: LabCheck): readonly string[] {
  const sure = new Set(confirmedFailures(check));
  const graded = check.failures.filter(({ way, isRefused }) => isRefused && way !== "harsh");
  const undecided = check.tests.filter(({ name, runs }) => {
    const own = graded.filter(({ test }) => test === name);
    return runs.real === 0 && own.length > 0 && !own.some((each) => sure.has(each));
  });
  return undecided.map(({ name }) => name);
}
