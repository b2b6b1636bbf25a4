import type { Millis } from "../../src/raft/index.ts";
import { RandomGenerator } from "../../src/sources/simulator/index.ts";
import { timeWithoutLeader, type Conditions, type Timeouts } from "./trial.ts";

/** The result of all trials with the same election timeouts. */
export interface TrialResults {
  readonly trials: number;
  /** The times without a leader, shortest first. Trials that found no new leader are left out. */
  readonly times: readonly Millis[];
}

/** The number of trials, and the seed of all random numbers. */
export interface TrialOptions {
  readonly trials: number;
  readonly seed: number;
}

export function measure(
  timeouts: Timeouts,
  { trials, seed }: TrialOptions,
  conditions: Conditions,
): TrialResults {
  const random = new RandomGenerator(seed);
  const times: Millis[] = [];
  for (let trial = 0; trial < trials; trial++) {
    const time = timeWithoutLeader(random.seed(), timeouts, conditions);
    if (time !== null) times.push(time);
  }
  return { trials, times: times.toSorted((one, other) => one - other) };
}

/**
 * The time within which this part of the trials had a new leader; infinite if fewer trials ever had
 * one.
 */
export function quantile({ trials, times }: TrialResults, part: number): Millis {
  const position = Math.min(Math.floor(part * trials), trials - 1);
  return times[position] ?? Number.POSITIVE_INFINITY;
}

export function median(measured: TrialResults): Millis {
  return quantile(measured, 0.5);
}

export function shortest(measured: TrialResults): Millis {
  return quantile(measured, 0);
}

export function longest(measured: TrialResults): Millis {
  return quantile(measured, 1);
}

/** The mean time without a leader; infinite if one trial never found one. */
export function mean({ trials, times }: TrialResults): Millis {
  if (times.length < trials) return Number.POSITIVE_INFINITY;
  return times.reduce((sum, time) => sum + time, 0) / trials;
}

/** The part of the trials that took longer than `millis`. */
export function fractionOver({ trials, times }: TrialResults, millis: Millis): number {
  return 1 - times.filter((time) => time <= millis).length / trials;
}
