import { bugsIn, type LabBug } from "./bugs.ts";
import { fixVerdictsIn, isStillFailing, type FixVerdict } from "./fix-verdicts.ts";
import {
  confirmedFailures,
  countFailedRuns,
  findBlockingUnwrittenPart,
  labPartOfTest,
  shortTestName,
  undecidedTests,
  type CheckedFailure,
  type LabCheck,
  type RunMode,
  type TestRunTally,
  type UnwrittenPart,
} from "./lab-check.ts";
import { resultItemsOf, type ResultItem } from "./result-items.ts";
import { isViolation, type ShortTestRecord } from "./short-test-record.ts";
import { shortTestScopeOf } from "./short-test-scope.ts";

/** Answers "Am I done?". Every host shows this one result. */
export interface LabCheckResult extends Pick<
  LabCheck,
  "isReplayOnly" | "notes" | "unjudged" | "unread"
> {
  readonly parts: readonly LabPartResult[];
  /** Our own short test decides no part. Null if the lab has none. */
  readonly short: ShortTestResult | null;
  readonly bugs: readonly (LabBug & { readonly isNew: boolean | null })[];
  /** One for each failure of the code before the last edit. */
  readonly verdicts: readonly FixVerdict[];
  /** The bugs and the verdicts as one list, in which each mistake appears once. */
  readonly items: readonly ResultItem[];
  /** The steps that are left. Empty until all parts hold. */
  readonly lastSteps: readonly Extract<RunMode, "race" | "real">[];
}

/** `failed` counts the runs with a safety violation, a panic or a hang. */
export interface ShortTestResult extends RunCounts, Omit<ShortTestRecord, "failures"> {
  readonly scope: ReturnType<typeof shortTestScopeOf>;
}

export interface LabPartResult {
  /** Such as `3B`; empty for the tests whose names have no part. Those that wait for a function are a part, too. */
  readonly name: string;
  /** `waits`: an earlier part is not written, so its tests do not run. */
  readonly state: "holds" | "fails" | "breaksRule" | "unwritten" | "waits" | "notTried";
  readonly unwritten: UnwrittenPart | null;
  readonly tests: readonly LabTestResult[];
}

export interface LabTestResult extends Readonly<Record<RunMode, RunCounts>> {
  readonly name: string;
  /** Harsh faults do not change it, because the course does not grade them. */
  readonly state: "passed" | "fails" | "breaksRule" | "notTried";
  /** Whether it is known if the tester passes it. A test may break a rule before that is known. */
  readonly hasResult: boolean;
}

export interface RunCounts {
  readonly runs: number;
  /** The rules have read this many. The tester alone has checked the others. */
  readonly judged: number;
  /** The tester has failed this many. */
  readonly failed: number;
  /** The tester has passed this many, but they break a rule. */
  readonly broken: number;
  /** The tester has failed this many more, but perhaps only because of the seed's own delays. */
  readonly doubtful: number;
}

export function labResultOf(check: LabCheck): LabCheckResult {
  const failures = new Set(confirmedFailures(check));
  const { before, isReplayOnly, notes, unjudged, unread } = check;
  const inDoubt = new Set([
    ...undecidedTests(check),
    ...unread.filter(({ way }) => way !== "harsh").map(({ test }) => test),
  ]);
  const tests = check.tests.map((each) => {
    return testResult(each, check.failures, failures, inDoubt.has(each.name));
  });
  const short = check.short && shortResult(check.short, check);
  const groups = Map.groupBy(tests, ({ name }) =>
    check.waiting?.tests.includes(name) === true ? "waiting" : labPartOfTest(name),
  );
  const parts = [...groups.values()].map((own) => {
    const first = own[0]?.name ?? "";
    return partResult(labPartOfTest(first), own, findBlockingUnwrittenPart(first, check) ?? null);
  });
  const verdicts = fixVerdictsIn(check);
  const bugs = bugsIn(check).map((bug) => {
    return { ...bug, isNew: before && !verdicts.some((verdict) => isStillFailing(bug, verdict)) };
  });
  const isHolding = parts.length > 0 && parts.every(({ state }) => state === "holds");
  const left = (["race", "real"] as const).filter((mode) => {
    return tests.some((each) => each[mode].runs === each[mode].doubtful);
  });
  const lastSteps = isHolding ? left : [];
  const items = resultItemsOf(bugs, verdicts);
  return { parts, short, bugs, verdicts, items, lastSteps, isReplayOnly, notes, unjudged, unread };
}

function shortResult({ failures, ...record }: ShortTestRecord, check: LabCheck): ShortTestResult {
  const failed = countFailedRuns(failures.filter(isViolation));
  const counts = { failed, broken: countFailedRuns(failures) - failed, doubtful: 0 };
  return { ...record, ...counts, scope: shortTestScopeOf(check) };
}

/** The check as if the lab had only these tests. */
export function restrictCheckToTests(names: readonly string[], check: LabCheck): LabCheck {
  const isChosen = (test: string) => names.includes(test);
  return {
    ...check,
    tests: check.tests.filter(({ name }) => isChosen(name)),
    failures: check.failures.filter(({ test }) => isChosen(test)),
    unread: check.unread.filter(({ test }) => isChosen(test)),
    before: check.before?.filter(({ tests }) => tests.some(isChosen)) ?? null,
    ...(!isChosen(shortTestName) && { short: null, replays: [] }),
  };
}

/** Whether nothing is left to write or to fix, as far as the check has seen. */
export function isLabPassing({ parts, bugs, unread }: LabCheckResult): boolean {
  const isHolding = parts.length > 0 && parts.every(({ state }) => state === "holds");
  return isHolding && bugs.length === 0 && unread.length === 0;
}

/** The same for some of the tests. */
export function areTestsPassing(
  names: readonly string[],
  { parts, short, unread }: LabCheckResult,
): boolean {
  const chosen = parts.flatMap(({ tests }) => tests).filter(({ name }) => names.includes(name));
  const isSound = ({ name, state, harsh }: LabTestResult) =>
    state === "passed" &&
    harsh.failed + harsh.broken === 0 &&
    unread.every(({ test }) => test !== name);
  const hasShort = names.includes(shortTestName) && short !== null && short.runs > 0;
  const isShortWrong = hasShort && countPassedRuns(short) < short.runs;
  return (chosen.length > 0 || hasShort) && chosen.every(isSound) && !isShortWrong;
}

/** The tests that could run, but have no result. */
export function testsWithoutResult({
  parts,
}: Pick<LabCheckResult, "parts">): readonly LabTestResult[] {
  return parts
    .filter(({ unwritten }) => unwritten === null)
    .flatMap(({ tests }) => tests.filter(({ hasResult }) => !hasResult));
}

export function sumOfCounts(counts: readonly RunCounts[]): RunCounts {
  const sum = (field: keyof RunCounts) => counts.reduce((all, each) => all + each[field], 0);
  return {
    runs: sum("runs"),
    judged: sum("judged"),
    failed: sum("failed"),
    broken: sum("broken"),
    doubtful: sum("doubtful"),
  };
}

/** The runs of these tests that the course would grade. */
export function gradedRunCounts(tests: readonly LabTestResult[]): RunCounts {
  return sumOfCounts(tests.flatMap(({ own, race, real }) => [own, race, real]));
}

/** A run has passed only if the tester has accepted it, and it has broken no rule. */
export function countPassedRuns({ runs, failed, broken, doubtful }: RunCounts): number {
  return runs - failed - broken - doubtful;
}

function testResult(
  { name, runs, judged }: TestRunTally,
  all: readonly CheckedFailure[],
  trueOnes: ReadonlySet<CheckedFailure>,
  isInDoubt: boolean,
): LabTestResult {
  const countOf = (mode: RunMode): RunCounts => {
    const here = all.filter((each) => each.test === name && each.way === mode);
    const sure = here.filter((each) => trueOnes.has(each));
    const failed = countFailedRuns(sure.filter(({ isRefused }) => isRefused));
    const [broken, doubtful] = [
      countFailedRuns(sure) - failed,
      countFailedRuns(here) - countFailedRuns(sure),
    ];
    return { runs: runs[mode], judged: judged[mode], failed, broken, doubtful };
  };
  const [own, race, real] = [countOf("own"), countOf("race"), countOf("real")];
  const graded = [own, race, real];
  const hasFailed = graded.some(({ failed }) => failed > 0);
  const hasResult = hasFailed || (!isInDoubt && graded.some((each) => each.runs > each.doubtful));
  const state = stateOf(graded, hasResult);
  return { name, state, hasResult, own, harsh: countOf("harsh"), race, real };
}

function stateOf(graded: readonly RunCounts[], hasResult: boolean): LabTestResult["state"] {
  if (graded.some(({ failed }) => failed > 0)) return "fails";
  if (graded.some(({ broken }) => broken > 0)) return "breaksRule";
  return hasResult ? "passed" : "notTried";
}

function partResult(
  name: string,
  tests: readonly LabTestResult[],
  unwritten: UnwrittenPart | null,
): LabPartResult {
  const worst = (["fails", "breaksRule", "notTried"] as const).find((state) => {
    return tests.some((each) => each.state === state);
  });
  const lacking = unwritten && (unwritten.part === name ? "unwritten" : "waits");
  return { name, state: lacking ?? worst ?? "holds", unwritten, tests };
}
