import type { Millis } from "../../src/raft/index.ts";
import type { publishedMillis } from "./figure-16.ts";
import { longest, mean, measure, median, type TrialOptions, type TrialResults } from "./measure.ts";
import type { Conditions } from "./trial.ts";

/** The conditions of the figure. The paper does not tell its own. */
export const assumedConditions: Conditions = {
  delay: { min: 0.1, max: 0.5 },
  write: { min: 0, max: 7 },
  logs: "different",
};

/** The values that §9.3 gives, measured again under other conditions. */
export type Variation = { readonly name: string } & Readonly<
  Record<keyof typeof publishedMillis, Millis>
>;

const varied: readonly { readonly name: string; readonly conditions: Conditions }[] = [
  { name: "a write takes 0 to 7 ms", conditions: assumedConditions },
  { name: "the same, with equal logs", conditions: { ...assumedConditions, logs: "same" } },
  {
    name: "a write takes no time",
    conditions: { ...assumedConditions, write: { min: 0, max: 0 } },
  },
  {
    name: "a write takes 3.5 ms",
    conditions: { ...assumedConditions, write: { min: 3.5, max: 3.5 } },
  },
  { name: "a write takes 7 ms", conditions: { ...assumedConditions, write: { min: 7, max: 7 } } },
];

export function measureVariations(series: TrialOptions): readonly Variation[] {
  return varied.map(({ name, conditions }) => {
    const measured = (min: Millis, max: Millis): TrialResults =>
      measure({ min, max }, series, conditions);
    const shortTimeouts = measured(12, 24);
    return {
      name,
      median155: median(measured(150, 155)),
      longest200: longest(measured(150, 200)),
      mean24: mean(shortTimeouts),
      longest24: longest(shortTimeouts),
    };
  });
}

/**
 * Measures the line without randomness, but with timeouts that differ by up to 0.02 ms. No real
 * timer is more exact.
 */
export function measureJitter({ trials, seed }: TrialOptions): TrialResults {
  const series = { trials: Math.ceil(trials / 10), seed };
  return measure({ min: 150, max: 150.02 }, series, assumedConditions);
}

/** The longest trials of 150–200 ms for this seed and the four that follow, shortest first. */
export function measureLongest({ trials, seed }: TrialOptions): readonly Millis[] {
  return Array.from({ length: 5 }, (_, more) => {
    return longest(
      measure({ min: 150, max: 200 }, { trials, seed: seed + more }, assumedConditions),
    );
  }).toSorted((one, other) => one - other);
}
