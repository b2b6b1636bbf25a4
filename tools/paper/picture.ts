import { draw, type Axis, type Curve, type Plot, type Point } from "./drawing.ts";
import { allLines, type Figure16, type MeasuredLine } from "./figure-16.ts";
import { longest, median, quantile } from "./measure.ts";
import { timeText } from "./text.ts";
import { maxTrialMillis } from "./trial.ts";

const upperAxis: Axis = {
  scale: "logarithmic",
  from: 70,
  to: 100_000,
  ticks: [100, 1000, 10_000, 100_000],
};
const lowerAxis: Axis = {
  scale: "linear",
  from: 0,
  to: 600,
  ticks: [0, 100, 200, 300, 400, 500, 600],
};

/**
 * Draws both plots of Figure 16 in the form of the paper, with the points that are known of the
 * paper's own curves.
 */
export function renderFigure16(figure: Figure16): string {
  const last = figure.upper.length - 1;
  const upper = figure.upper.map(curveOf);
  // The last line is the same in both plots, so it looks the same.
  const lower = figure.lower.map((line, position, { length }) =>
    curveOf(line, position === length - 1 ? last : position),
  );
  const plots: readonly Plot[] = [
    { title: "Randomness keeps votes from splitting", axis: upperAxis, curves: upper },
    { title: "Short timeouts find a new leader sooner", axis: lowerAxis, curves: lower },
  ];
  return draw(plots, {
    title: "The time to detect and replace a crashed leader",
    description: [
      "Two plots of cumulative percent over time without leader, one line for each election timeout.",
      ...allLines(figure).map(described),
    ].join(" "),
    marks: "the paper’s median, and its longest trial where that is told",
  });
}

function curveOf(line: MeasuredLine, look: number): Curve {
  const { name, paper } = line;
  const known: Point[] = [{ time: paper.median, part: 0.5 }];
  if (paper.longest !== null) known.push({ time: paper.longest, part: 1 });
  return { name, look, points: pointsOf(line), known };
}

/** One point for every half of a percent. The picture cannot show more. */
function pointsOf(line: MeasuredLine): readonly Point[] {
  const parts = Array.from({ length: 201 }, (_, step) => step / 200);
  const points = parts.map((part) => ({ time: quantile(line, part), part }));
  const ended = points.filter(({ time }) => Number.isFinite(time));
  const last = ended.at(-1);
  // If some trials found no leader, the line goes on to the time at which they were stopped.
  if (last === undefined || ended.length === points.length) return ended;
  return [...ended, { ...last, time: maxTrialMillis }];
}

function described(line: MeasuredLine): string {
  const [half, all] = [median(line), longest(line)].map(timeText);
  return `${line.name}: median ${half}, longest ${all}.`;
}
