import { grouped } from "../../platform/index.ts";
import { bugsIn, type LabBug } from "./bugs.ts";
import {
  partOf,
  runsIn,
  trueFailures,
  unwrittenFor,
  type CheckedFailure,
  type LabCheck,
  type PastBug,
  type RunWay,
  type TriedTest,
  type UnwrittenPart,
} from "./lab-check.ts";
import { fateOf, type BugFate } from "./past-bugs.ts";

/** Answers "Am I done?". Every host shows this one answer. */
export interface LabAnswer {
  readonly parts: readonly PartAnswer[];
  readonly bugs: readonly (LabBug & { readonly isNew: boolean | null })[];
  /** The bugs of earlier code that have not shown again. */
  readonly absent: readonly (PastBug & { readonly fate: Exclude<BugFate, "remains"> })[];
  /** The steps that are left. Empty until all parts hold. */
  readonly lastSteps: readonly Extract<RunWay, "race" | "real">[];
  readonly notes: readonly string[];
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
}

export interface WayCount {
  readonly runs: number;
  /** The rules have judged this many. The tester alone has judged the others. */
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
  const tests = check.tests.map((each) => testAnswer(each, check.failures, failures));
  const parts = [...grouped(tests, ({ name }) => partOf(name))].map(([name, own]) =>
    partAnswer(name, own, unwrittenFor(own[0]?.name ?? "", check) ?? null),
  );
  const { before, notes } = check;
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
    return tests.some((each) => each[way].runs === 0);
  });
  return { parts, bugs, absent, lastSteps: isHolding ? left : [], notes };
}

/** Whether nothing is left to write or to fix, as far as the check has seen. */
export function isLabSound({ parts, bugs }: LabAnswer): boolean {
  return parts.length > 0 && parts.every(({ state }) => state === "holds") && bugs.length === 0;
}

function testAnswer(
  { name, runs, judged }: TriedTest,
  all: readonly CheckedFailure[],
  trueOnes: ReadonlySet<CheckedFailure>,
): TestAnswer {
  const countOf = (way: RunWay): WayCount => {
    const here = all.filter((each) => each.test === name && each.way === way);
    const sure = here.filter((each) => trueOnes.has(each));
    const failed = runsIn(sure.filter(({ isRefused }) => isRefused));
    const [broken, doubtful] = [runsIn(sure) - failed, runsIn(here) - runsIn(sure)];
    return { runs: runs[way], judged: judged[way], failed, broken, doubtful };
  };
  const [own, race, real] = [countOf("own"), countOf("race"), countOf("real")];
  const state = stateOf([own, race, real]);
  return { name, state, own, harsh: countOf("harsh"), race, real };
}

function stateOf(graded: readonly WayCount[]): TestAnswer["state"] {
  if (graded.some(({ failed }) => failed > 0)) return "fails";
  if (graded.some(({ broken }) => broken > 0)) return "breaksRule";
  return graded.some(({ runs, doubtful }) => runs > doubtful) ? "passed" : "notTried";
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
