import type { Millis } from "../../../raft/index.ts";
import {
  labAnswerOf,
  runsIn,
  shortScopeOf,
  shortTest,
  unwrittenFor,
  type LabCheck,
  type RunWay,
} from "../../../rules/lab-check/index.ts";
import { seedIn } from "../request/seed.ts";
import { Turns } from "../search/turns.ts";
import { mostRounds } from "../short/play-rounds.ts";
import type { ScriptScope } from "../short/script-scope.ts";

/** One run that a lane must make. */
export interface CheckOrder {
  readonly test: string;
  readonly way: RunWay;
  /** A run with `-race` is in real time, too, if virtual time cannot make it. */
  readonly isRealTime: boolean;
  /** The number of the seed. Real time has none. */
  readonly number: number;
  /** A run that the tester passes needs no diagnosis if it breaks one of these rules. Nor does such a harm. */
  readonly known: readonly string[];
  /** Only for the short test, which makes many runs from one order. `HuntOrder` explains these three. */
  readonly scope?: ScriptScope;
  readonly script?: string | undefined;
  readonly isOpening?: boolean;
}

type Planned = Pick<CheckOrder, "test" | "way"> &
  Partial<Pick<CheckOrder, "isRealTime" | "number" | "script">>;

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

/** A frequent harm must not end the search for a rarer one too soon. */
const enoughHarm = 200;

/** The short test finds far more in a second, so it gets this many times as much time as all others together. */
const shortWeight = 2;

/** Most rare bugs need lost messages or crashes. */
const searching = /unreliable|figure8|crash/i;

/** Decides which run comes next: what failed before, then each test once, then seeds where they tell most. */
export class CheckPlan {
  readonly #way: Exclude<RunWay, "harsh">;
  readonly #hasHarshFaults: boolean;
  #first: Planned[];
  /** A test that cannot run in virtual time is taken out. */
  readonly #turns: Turns;
  #number: number;
  #hasOpened = false;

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
      return read === undefined
        ? []
        : [{ test, way: ofSeed, number: read.number, script: read.script }];
    });
    const isTried = (test: string) =>
      check.tests.some(({ name, runs }) => name === test && runs[way] > 0) ||
      seeds.some((each) => each.test === test && each.way === way);
    const failed = tests.filter((test) => past.some((bug) => bug.tests.includes(test)));
    const all = [...new Set([...failed, ...tests])].filter((test) => test !== shortTest);
    const untried = all.filter((test) => !isTried(test));
    // Real time has only this one round. If it is complete, the user wants another.
    const round = isRealTime && untried.length === 0 ? all : untried;
    const distinct = new Map(seeds.map((each) => [JSON.stringify(each), each]));
    const first = [...distinct.values(), ...round.map((test) => ({ test, way, isRealTime }))];
    // The course's tests show which parts the short test must leave out.
    this.#first = first.toSorted(
      (one, other) => Number(one.test === shortTest) - Number(other.test === shortTest),
    );
    this.#turns = new Turns(isRealTime ? [] : tests);
  }

  /** Undefined if no further run would tell anything. */
  next(check: LabCheck): CheckOrder | undefined {
    const planned = this.#first.shift() ?? this.#mostTelling(check);
    if (planned === undefined) return undefined;
    const { test, way, isRealTime = false, number = this.#nextNumber(test), script } = planned;
    const order = { test, way, isRealTime, number, known: knownSymptoms(test, way, check) };
    this.#turns.begin(test);
    if (test !== shortTest) return order;
    const scope = shortScopeOf(check);
    if (!scope.mayRun) return this.next(check);
    // Two bugs may do the same harm, and each has its own script.
    if (script !== undefined) return { ...order, scope, script, known: [] };
    const isOpening = !this.#hasOpened;
    this.#hasOpened = true;
    return { ...order, scope, isOpening };
  }

  spend(test: string, millis: Millis): void {
    this.#turns.spend(test, millis);
  }

  /** Virtual time cannot run this test. It runs once in real time, and gets no more seeds. */
  leaveVirtualTime(test: string): void {
    const way = this.#way === "race" ? "race" : "real";
    if (!this.#turns.remove(test)) return;
    const others = this.#first.filter((each) => each.test !== test);
    this.#first = [...others, { test, way, isRealTime: true }];
  }

  #mostTelling(check: LabCheck): Planned | undefined {
    const suspects = labAnswerOf(check)
      .absent.filter(({ fate }) => fate === "unsure")
      .flatMap(({ tests }) => tests);
    const weightOf = (test: string) =>
      (searching.test(test) ? 3 : 1) * (suspects.includes(test) ? 4 : 1);
    const { tests } = this.#turns;
    const hasShort = tests.includes(shortTest) && shortScopeOf(check).mayRun;
    const open = tests.filter(
      (test) => test !== shortTest && !hasToldEnough(test, this.#way, check),
    );
    const weights = new Map(open.map((test) => [test, weightOf(test)]));
    if (hasShort && !hasToldEnough(shortTest, "harsh", check)) {
      weights.set(shortTest, shortWeight * open.reduce((sum, test) => sum + weightOf(test), 1));
    }
    const turn = this.#turns.neediest((test) => weights.get(test) ?? 0);
    if (turn === undefined) return undefined;
    const { test, count } = turn;
    const hasFailed = check.failures.some((each) => {
      return each.test === test && each.isRefused && each.way !== "harsh";
    });
    // Harsh seeds still find bugs that the short test misses, such as a race between a check and a lock.
    const mayBeHarsh = this.#way === "own" && this.#hasHarshFaults && !hasFailed;
    const isHarsh = mayBeHarsh && count % 3 === 2 && !hasToldEnough(test, "harsh", check);
    return { test, way: isHarsh || test === shortTest ? "harsh" : this.#way };
  }

  #nextNumber(test: string): number {
    const number = this.#number;
    this.#number += test === shortTest ? mostRounds : 1;
    return number;
  }
}

function knownSymptoms(test: string, way: RunWay, { failures }: LabCheck): readonly string[] {
  const symptoms = failures
    .filter(
      (each) => each.test === test && each.way === way && (!each.isRefused || test === shortTest),
    )
    .map(({ symptom }) => symptom);
  return symptoms.filter(
    (one) => symptoms.filter((each) => each === one).length >= diagnosesOfRule,
  );
}

function hasToldEnough(test: string, way: RunWay, { tests, failures }: LabCheck): boolean {
  const runs = tests.find(({ name }) => name === test)?.runs[way] ?? 0;
  const failed = runsIn(
    failures.filter((each) => each.test === test && each.way === way && each.isRefused),
  );
  if (test === shortTest) return failed >= enoughHarm;
  return failed >= (failed === runs ? enoughIfAlways : enoughFailures);
}
