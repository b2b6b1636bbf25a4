import type { Millis } from "../../src/raft/index.ts";
import {
  allLines,
  findMeasuredLine,
  publishedMillis,
  type Figure16,
  type MeasuredLine,
} from "./figure-16.ts";
import { fractionOver, longest, mean, median, shortest } from "./measure.ts";
import { percentText, timeText } from "./text.ts";

/** A statement of the paper about its figure. */
interface Claim {
  /** The name of the claim among the figures that the command prints: one word. */
  readonly name: string;
  readonly about: string;
  /** The paper's own value, as text. */
  readonly paper: string;
  readonly measure: (figure: Figure16) => number;
  readonly text: (value: number) => string;
  /**
   * The limits for a correct core. In 300 seeds of 200 trials each, no value came close to them.
   */
  readonly min: number;
  readonly max: number;
}

export interface ClaimVerdict extends Omit<Claim, "measure"> {
  readonly value: number;
  readonly holds: boolean;
}

const claims: readonly Claim[] = [
  {
    name: "splitForLong",
    about: "150–150 ms: trials that take more than 10 s",
    paper: "consistently",
    measure: (figure) => fractionOver(findMeasuredLine(figure, 150, 150), 10_000),
    text: percentText,
    min: 0.4,
    max: 1,
  },
  {
    name: "median155",
    about: "150–155 ms: median",
    paper: timeText(publishedMillis.median155),
    measure: (figure) => median(findMeasuredLine(figure, 150, 155)),
    text: timeText,
    min: 200,
    max: 430,
  },
  {
    name: "longest200",
    about: "150–200 ms: longest",
    paper: timeText(publishedMillis.longest200),
    measure: (figure) => longest(findMeasuredLine(figure, 150, 200)),
    text: timeText,
    min: 250,
    max: 1200,
  },
  {
    name: "mean24",
    about: "12–24 ms: mean",
    paper: timeText(publishedMillis.mean24),
    measure: (figure) => mean(findMeasuredLine(figure, 12, 24)),
    text: timeText,
    min: 28,
    max: 45,
  },
  {
    name: "longest24",
    about: "12–24 ms: longest",
    paper: timeText(publishedMillis.longest24),
    measure: (figure) => longest(findMeasuredLine(figure, 12, 24)),
    text: timeText,
    min: 60,
    max: 300,
  },
  {
    name: "shortest",
    about: "shortest of all, as a part of the minimum timeout",
    paper: "about half",
    measure: (figure) =>
      Math.min(...allLines(figure).map((line) => shortest(line) / minimum(line))),
    text: percentText,
    min: 0.5,
    max: 0.65,
  },
  {
    name: "medianError",
    about: "all medians with 12 ms of randomness or more: farthest from the paper's",
    paper: "–",
    measure: (figure) => Math.max(...allLines(figure).filter(isSpread).map(medianError)),
    text: percentText,
    min: 0,
    max: 0.2,
  },
];

export function checkClaims(figure: Figure16): readonly ClaimVerdict[] {
  return claims.map(({ measure, ...claim }) => {
    const value = measure(figure);
    return { ...claim, value, holds: value >= claim.min && value <= claim.max };
  });
}

function minimum({ paper }: MeasuredLine): Millis {
  return paper.timeouts.min;
}

/**
 * With less than 12 ms of randomness the median lies between two elections, and a small change
 * moves it far.
 */
function isSpread({ paper: { timeouts } }: MeasuredLine): boolean {
  return timeouts.max - timeouts.min >= 12;
}

function medianError(line: MeasuredLine): number {
  return Math.abs(median(line) / line.paper.median - 1);
}
