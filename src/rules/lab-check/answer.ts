import { grouped } from "../../platform/index.ts";
import { bugsIn, type LabBug } from "./bugs.ts";
import {
  partOf,
  runsIn,
  shortTest,
  trueFailures,
  undecidedTests,
  unwrittenFor,
  type CheckedFailure,
  type LabCheck,
  type PastBug,
  type RunWay,
  type ShortNotes,
  type TriedTest,
  type UnwrittenPart,
} from "./lab-check.ts";
import { fateOf, type BugFate } from "./past-bugs.ts";
import { shortScopeOf } from "./short-test.ts";

/** Answers "Am I done?". Every host shows this one answer. */
export interface LabAnswer extends Pick<LabCheck, "notes" | "unjudged" | "unread"> {
  readonly parts: readonly PartAnswer[];
  /** Our own short test decides no part. Null if the lab has none. */
  readonly short: ShortAnswer | null;
  readonly bugs: readonly (LabBug & { readonly isNew: boolean | null })[];
  /** The bugs of earlier code that have not shown again. */
  readonly absent: readonly (PastBug & { readonly fate: Exclude<BugFate, "remains"> })[];
  /** The steps that are left. Empty until all parts hold. */
  readonly lastSteps: readonly Extract<RunWay, "race" | "real">[];
}

/** `failed` counts the runs that show harm. */
export interface ShortAnswer extends WayCount, ShortNotes {
  readonly scope: ReturnType<typeof shortScopeOf>;
}

export interface PartAnswer {
  /** Such as `3B`; empty for the tests whose names have no part. */
  readonly name: string;
  /** `waits`: an earlier part is not written, so its tests do not run. */
  readonly state: "holds" | "fails" | "breaksRule" | "unwritten" | "waits" | "notTried";
  readonly unwritten: UnwrittenPart | null;
  readonly tests: readonly TestAnswer[];
}

export interface TestAnswer extends Readonly<Record<RunWay, WayCount>> {
  readonly name: string;
  /** Harsh faults do not change it, because the course does not grade them. */
  readonly state: "passed" | "fails" | "breaksRule" | "notTried";
  /** Whether it is known if the tester passes it. A test may break a rule before that is known. */
  readonly hasResult: boolean;
}

export interface WayCount {
  readonly runs: number;
  /** The rules have read this many. The tester alone has judged the others. */
  readonly judged: number;
  /** The tester has failed this many. */
  readonly failed: number;
  /** The tester has passed this many, but they break a rule. */
  readonly broken: number;
  /** The tester has failed this many more, but perhaps only because of the seed's own delays. */
  readonly doubtful: number;
}

export function labAnswerOf(check: LabCheck): LabAnswer {
  const failures = new Set(trueFailures(check));
  const { before, notes, unjudged } = check;
  const unread = check.unread.filter(
    ({ test }) => test !== shortTest || check.short?.misfit === "",
  );
  const inDoubt = new Set([
    ...undecidedTests(check),
    ...unread.filter(({ way }) => way !== "harsh").map(({ test }) => test),
  ]);
  const all = check.tests.map((each) => {
    return testAnswer(each, check.failures, failures, inDoubt.has(each.name));
  });
  const tests = all.filter(({ name }) => name !== shortTest);
  const ofShort = all.filter(({ name }) => name === shortTest).map(({ harsh }) => harsh);
  const short = check.short && {
    ...check.short,
    ...sumOfCounts(ofShort),
    scope: shortScopeOf(check),
  };
  const parts = [...grouped(tests, ({ name }) => partOf(name))].map(([name, own]) =>
    partAnswer(name, own, unwrittenFor(own[0]?.name ?? "", check) ?? null),
  );
  const bugs = bugsIn(check).map((bug) => {
    return { ...bug, isNew: before && !before.some(({ key }) => key === bug.key) };
  });
  const found = new Set(bugs.map(({ key }) => key));
  const absent = (before ?? []).flatMap((past) => {
    const fate = fateOf(past, check, found);
    return fate === "remains" ? [] : [{ ...past, fate }];
  });
  const isHolding = parts.length > 0 && parts.every(({ state }) => state === "holds");
  const left = (["race", "real"] as const).filter((way) => {
    return tests.some((each) => each[way].runs === each[way].doubtful);
  });
  return { parts, short, bugs, absent, lastSteps: isHolding ? left : [], notes, unjudged, unread };
}

/** Whether nothing is left to write or to fix, as far as the check has seen. */
export function isLabSound({ parts, bugs, unread }: LabAnswer): boolean {
  const isHolding = parts.length > 0 && parts.every(({ state }) => state === "holds");
  return isHolding && bugs.length === 0 && unread.length === 0;
}

/** The same for some of the tests. */
export function areTestsSound(
  names: readonly string[],
  { parts, short, unread }: LabAnswer,
): boolean {
  const chosen = parts.flatMap(({ tests }) => tests).filter(({ name }) => names.includes(name));
  const isSound = ({ name, state, harsh }: TestAnswer) =>
    state === "passed" &&
    harsh.failed + harsh.broken === 0 &&
    unread.every(({ test }) => test !== name);
  const hasShort = names.includes(shortTest) && short?.misfit === "" && short.runs > 0;
  const isShortWrong =
    hasShort && (passedRunsIn(short) < short.runs || unread.some(({ test }) => test === shortTest));
  return (chosen.length > 0 || hasShort) && chosen.every(isSound) && !isShortWrong;
}

/** The tests that could run, but have no result. */
export function openTestsOf({ parts }: Pick<LabAnswer, "parts">): readonly TestAnswer[] {
  return parts
    .filter(({ unwritten }) => unwritten === null)
    .flatMap(({ tests }) => tests.filter(({ hasResult }) => !hasResult));
}

export function sumOfCounts(counts: readonly WayCount[]): WayCount {
  const sum = (field: keyof WayCount) => counts.reduce((all, each) => all + each[field], 0);
  return {
    runs: sum("runs"),
    judged: sum("judged"),
    failed: sum("failed"),
    broken: sum("broken"),
    doubtful: sum("doubtful"),
  };
}

/** The runs of these tests that the course would grade. */
export function gradedCountOf(tests: readonly TestAnswer[]): WayCount {
  return sumOfCounts(tests.flatMap(({ own, race, real }) => [own, race, real]));
}

export function passedRunsIn({ runs, failed, broken, doubtful }: WayCount): number {
  return runs - failed - broken - doubtful;
}

function testAnswer(
  { name, runs, judged }: TriedTest,
  all: readonly CheckedFailure[],
  trueOnes: ReadonlySet<CheckedFailure>,
  isInDoubt: boolean,
): TestAnswer {
  const countOf = (way: RunWay): WayCount => {
    const here = all.filter((each) => each.test === name && each.way === way);
    const sure = here.filter((each) => trueOnes.has(each));
    const failed = runsIn(sure.filter(({ isRefused }) => isRefused));
    const [broken, doubtful] = [runsIn(sure) - failed, runsIn(here) - runsIn(sure)];
    return { runs: runs[way], judged: judged[way], failed, broken, doubtful };
  };
  const [own, race, real] = [countOf("own"), countOf("race"), countOf("real")];
  const graded = [own, race, real];
  const hasFailed = graded.some(({ failed }) => failed > 0);
  const hasResult = hasFailed || (!isInDoubt && graded.some((each) => each.runs > each.doubtful));
  const state = stateOf(graded, hasResult);
  return { name, state, hasResult, own, harsh: countOf("harsh"), race, real };
}

function stateOf(graded: readonly WayCount[], hasResult: boolean): TestAnswer["state"] {
  if (graded.some(({ failed }) => failed > 0)) return "fails";
  if (graded.some(({ broken }) => broken > 0)) return "breaksRule";
  return hasResult ? "passed" : "notTried";
}

function partAnswer(
  name: string,
  tests: readonly TestAnswer[],
  unwritten: UnwrittenPart | null,
): PartAnswer {
  const worst = (["fails", "breaksRule", "notTried"] as const).find((state) => {
    return tests.some((each) => each.state === state);
  });
  const lacking = unwritten && (unwritten.part === name ? "unwritten" : "waits");
  return { name, state: lacking ?? worst ?? "holds", unwritten, tests };
}
