import { invariant, type Millis } from "../../src/raft/index.ts";
import { measure, type TrialOptions, type TrialResults } from "./measure.ts";
import type { Conditions, Timeouts } from "./trial.ts";

/** A line of Figure 16, with the values that the paper has for it. */
export interface Line {
  readonly timeouts: Timeouts;
  /** The paper's median. If §9.3 does not give it in words, it is read off the figure. */
  readonly median: Millis;
  /** The longest of the paper's 1,000 trials; null if §9.3 does not give it. */
  readonly longest: Millis | null;
}

/**
 * The values that §9.3 gives in words, in milliseconds: for timeouts of 150–155 ms, of 150–200 ms,
 * and of 12–24 ms.
 */
export const publishedMillis = {
  median155: 287,
  longest200: 513,
  mean24: 35,
  longest24: 152,
} as const;

/** The upper plot: each line has more randomness than the one before. */
const upperLines: readonly Line[] = [
  { timeouts: { min: 150, max: 150 }, median: 40_800, longest: null },
  { timeouts: { min: 150, max: 151 }, median: 1198, longest: null },
  { timeouts: { min: 150, max: 155 }, median: publishedMillis.median155, longest: null },
  { timeouts: { min: 150, max: 175 }, median: 141, longest: null },
  { timeouts: { min: 150, max: 200 }, median: 146, longest: publishedMillis.longest200 },
  { timeouts: { min: 150, max: 300 }, median: 171, longest: null },
];

/**
 * The lower plot: each line has longer timeouts than the one before. Its last line is that of the
 * upper plot.
 */
const lowerLines: readonly Line[] = [
  { timeouts: { min: 12, max: 24 }, median: 30, longest: publishedMillis.longest24 },
  { timeouts: { min: 25, max: 50 }, median: 43, longest: null },
  { timeouts: { min: 50, max: 100 }, median: 67, longest: null },
  { timeouts: { min: 100, max: 200 }, median: 120, longest: null },
];

export interface MeasuredLine extends TrialResults {
  readonly name: string;
  readonly paper: Line;
}

/** Figure 16, measured once more. */
export interface Figure16 {
  readonly upper: readonly MeasuredLine[];
  readonly lower: readonly MeasuredLine[];
}

export function measureFigure16(series: TrialOptions, conditions: Conditions): Figure16 {
  const measured = (paper: Line): MeasuredLine => {
    const { min, max } = paper.timeouts;
    // Without randomness a trial may take hundreds of elections. The paper has fewer trials there,
    // too.
    const trials = min === max ? Math.ceil(series.trials / 10) : series.trials;
    const result = measure(paper.timeouts, { ...series, trials }, conditions);
    return { name: formatTimeouts(paper.timeouts), paper, ...result };
  };
  const upper = upperLines.map(measured);
  return { upper, lower: [...lowerLines.map(measured), ...upper.slice(-1)] };
}

/** `150–155 ms`, as in the paper. */
export function formatTimeouts({ min, max }: Timeouts): string {
  return `${min}–${max} ms`;
}

/** The lines of both plots. The line that is in both appears once. */
export function allLines({ upper, lower }: Figure16): readonly MeasuredLine[] {
  return [...upper, ...lower.slice(0, -1)];
}

/** The line with these timeouts; it must be there. */
export function findMeasuredLine(figure: Figure16, min: Millis, max: Millis): MeasuredLine {
  const name = formatTimeouts({ min, max });
  const found = allLines(figure).find((line) => line.name === name);
  invariant(found !== undefined, `Figure 16 has a line for ${name}`);
  return found;
}
