import type { Millis } from "../../../raft/index.ts";
import {
  labAnswerOf,
  runsIn,
  unwrittenFor,
  type LabCheck,
  type RunWay,
} from "../../../rules/lab-check/index.ts";
import { seedIn } from "../request/seed.ts";

/** One run that a lane must make. */
export interface CheckOrder {
  readonly test: string;
  readonly way: RunWay;
  /** A run with `-race` is in real time, too, if virtual time cannot make it. */
  readonly isRealTime: boolean;
  /** The number of the seed. Real time has none. */
  readonly number: number;
  /** A run that the tester passes needs no diagnosis if it breaks one of these rules. */
  readonly known: readonly string[];
}

type Planned = Pick<CheckOrder, "test" | "way"> &
  Partial<Pick<CheckOrder, "isRealTime" | "number">>;

/** What the program that Go has built can do. */
export interface PlanGround {
  /** The number of the first new seed. */
  readonly number: number;
  readonly hasHarshFaults: boolean;
  /** Then each test runs once. */
  readonly isRealTime: boolean;
}

/** A test that the tester has failed this often has told what it can. One that always fails needs fewer runs. */
const enoughFailures = 6;
const enoughIfAlways = 3;

/** Two runs of a test get a diagnosis for each broken rule, because one rule can be broken in two places. */
const diagnosesOfRule = 2;

/** Tests that are quicker than this get the same number of seeds. Slower ones get the same time. */
const turnMillis: Millis = 250;

/** Most rare bugs need lost messages or crashes. */
const searching = /unreliable|figure8|crash/i;

/** Decides which run comes next: what failed before, then each test once, then seeds where they tell most. */
export class CheckPlan {
  readonly #way: Exclude<RunWay, "harsh">;
  readonly #hasHarshFaults: boolean;
  #first: Planned[];
  /** The time that each test has had. A test that cannot run in virtual time is taken out. */
  readonly #spent: Map<string, Millis>;
  readonly #turns = new Map<string, number>();
  #number: number;

  constructor(
    check: LabCheck,
    chosen: readonly string[],
    way: Exclude<RunWay, "harsh">,
    { number, hasHarshFaults, isRealTime }: PlanGround,
  ) {
    [this.#way, this.#number, this.#hasHarshFaults] = [way, number, hasHarshFaults];
    const tests = chosen.filter((test) => unwrittenFor(test, check) === undefined);
    const past = labAnswerOf(check).absent.filter(({ fate }) => fate === "unsure");
    const seeds = past.flatMap(({ failure: { test, way: ofSeed, seed } }): readonly Planned[] => {
      const fits = tests.includes(test) && (ofSeed === "harsh" ? "own" : ofSeed) === way;
      const read = fits && !isRealTime && seed !== null ? seedIn(seed) : undefined;
      return read === undefined ? [] : [{ test, way: ofSeed, number: read.number }];
    });
    const isTried = (test: string) =>
      check.tests.some(({ name, runs }) => name === test && runs[way] > 0) ||
      seeds.some((each) => each.test === test && each.way === way);
    const failed = tests.filter((test) => past.some((bug) => bug.tests.includes(test)));
    const all = [...new Set([...failed, ...tests])];
    const untried = all.filter((test) => !isTried(test));
    // Real time has only this one round. If it is complete, the user wants another.
    const round = isRealTime && untried.length === 0 ? all : untried;
    const distinct = new Map(seeds.map((each) => [JSON.stringify(each), each]));
    this.#first = [...distinct.values(), ...round.map((test) => ({ test, way, isRealTime }))];
    this.#spent = new Map(isRealTime ? [] : tests.map((test) => [test, 0]));
  }

  /** Undefined if no further run would tell anything. */
  next(check: LabCheck): CheckOrder | undefined {
    const planned = this.#first.shift() ?? this.#mostTelling(check);
    if (planned === undefined) return undefined;
    const { test, way, isRealTime = false, number = this.#number++ } = planned;
    // Another lane must not take the same slow test, only because this run has not ended.
    this.spend(test, turnMillis);
    const hidden = check.failures
      .filter((each) => each.test === test && each.way === way && !each.isRefused)
      .map(({ symptom }) => symptom);
    const isKnown = (rule: string) =>
      hidden.filter((each) => each === rule).length >= diagnosesOfRule;
    return { test, way, isRealTime, number, known: hidden.filter(isKnown) };
  }

  spend(test: string, millis: Millis): void {
    const spent = this.#spent.get(test);
    if (spent !== undefined) this.#spent.set(test, spent + millis);
  }

  /** Virtual time cannot run this test. It runs once in real time, and gets no more seeds. */
  leaveVirtualTime(test: string): void {
    const way = this.#way === "race" ? "race" : "real";
    if (!this.#spent.delete(test)) return;
    const others = this.#first.filter((each) => each.test !== test);
    this.#first = [...others, { test, way, isRealTime: true }];
  }

  #mostTelling(check: LabCheck): Planned | undefined {
    const suspects = labAnswerOf(check)
      .absent.filter(({ fate }) => fate === "unsure")
      .flatMap(({ tests }) => tests);
    const weightOf = (test: string) =>
      (searching.test(test) ? 3 : 1) * (suspects.includes(test) ? 4 : 1);
    const [test] = [...this.#spent]
      .filter(([name]) => !hasToldEnough(name, this.#way, check))
      .map(([name, spent]) => [name, spent / weightOf(name)] as const)
      .toSorted((one, other) => one[1] - other[1])
      .map(([name]) => name);
    if (test === undefined) return undefined;
    const turn = this.#turns.get(test) ?? 0;
    this.#turns.set(test, turn + 1);
    const hasFailed = check.failures.some((each) => {
      return each.test === test && each.isRefused && each.way !== "harsh";
    });
    const mayBeHarsh = this.#way === "own" && this.#hasHarshFaults && !hasFailed;
    const isHarsh = mayBeHarsh && turn % 3 === 1 && !hasToldEnough(test, "harsh", check);
    return { test, way: isHarsh ? "harsh" : this.#way };
  }
}

function hasToldEnough(test: string, way: RunWay, { tests, failures }: LabCheck): boolean {
  const runs = tests.find(({ name }) => name === test)?.runs[way] ?? 0;
  const failed = runsIn(
    failures.filter((each) => each.test === test && each.way === way && each.isRefused),
  );
  return failed >= (failed === runs ? enoughIfAlways : enoughFailures);
}
