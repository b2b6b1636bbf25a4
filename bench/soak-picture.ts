import type { Sample } from "./soak-samples.ts";

interface Curve {
  readonly colour: string;
  readonly of: (sample: Sample) => number;
}

interface Chart {
  readonly title: string;
  readonly curves: readonly Curve[];
  /** The least height of the axis. */
  readonly min: number;
  readonly limit?: number;
}

const maxSliceMillis = 50;

const size = { width: 860, chart: 250 };
const area = { left: 64, right: 836, top: 40, height: 170 };

/**
 * Draws the heap, the event loop delay and the longest slice over the time of a soak test, one below
 * the other, as an SVG.
 */
export function drawSoak(samples: readonly Sample[], maxHeap: number): string {
  const charts: readonly Chart[] = [
    {
      title: "Heap after a collection, in megabytes; dashed: the most it may be",
      curves: [{ colour: "#1f5fd0", of: ({ heap }) => heap }],
      min: maxHeap,
      limit: maxHeap,
    },
    {
      title: "Event loop delay, in milliseconds: longest (grey), and 99th percentile",
      curves: [
        { colour: "#8c959f", of: ({ maxDelay }) => maxDelay },
        { colour: "#b3261e", of: ({ delay }) => delay },
      ],
      min: 10,
    },
    {
      title: "Longest slice, in milliseconds of the thread's own CPU time; dashed: the goal",
      curves: [{ colour: "#1f5fd0", of: ({ maxSlice }) => maxSlice }],
      min: maxSliceMillis,
      limit: maxSliceMillis,
    },
  ];
  const height = charts.length * size.chart + 10;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${size.width} ${height}" width="${size.width}" height="${height}" role="img" aria-labelledby="title">`,
    `<title id="title">Heap and event loop delay of a cluster over ${lengthOf(samples).toFixed(0)} minutes</title>`,
    `<rect width="${size.width}" height="${height}" fill="#ffffff"/>`,
    `<g font-family="system-ui, sans-serif" font-size="13" fill="#1f2328">`,
    ...charts.flatMap((chart, row) => drawChart(chart, samples, row * size.chart)),
    "</g></svg>\n",
  ].join("\n");
}

function drawChart(chart: Chart, samples: readonly Sample[], top: number): readonly string[] {
  const { title, curves, min, limit } = chart;
  const highest = Math.max(min, ...curves.flatMap(({ of }) => samples.map(of))) * 1.05;
  const minutes = lengthOf(samples);
  const across = (at: number) => short(area.left + ((area.right - area.left) * at) / minutes);
  const up = (value: number) => short(top + area.top + area.height * (1 - value / highest));
  const level = (value: number, look: string) =>
    `<path d="M${area.left} ${up(value)}H${area.right}" ${look}/>`;
  return [
    `<text x="${area.left}" y="${top + 24}" font-weight="600">${title}</text>`,
    ...stepsTo(highest).flatMap((value) => [
      level(value, 'stroke="#d8dee4"'),
      `<text x="${area.left - 8}" y="${up(value) + 4}" text-anchor="end">${value}</text>`,
    ]),
    ...stepsTo(minutes).map((at) => {
      const y = top + area.top + area.height + 20;
      return `<text x="${across(at)}" y="${y}" text-anchor="middle">${at} min</text>`;
    }),
    ...(limit === undefined ? [] : [level(limit, 'stroke="#b3261e" stroke-dasharray="6 4"')]),
    ...curves.map(({ colour, of }) => {
      const points = samples.map((sample) => `${across(sample.minutes)} ${up(of(sample))}`);
      return `<path d="M${points.join("L")}" fill="none" stroke="${colour}" stroke-width="2"/>`;
    }),
  ];
}

function lengthOf(samples: readonly Sample[]): number {
  return samples.at(-1)?.minutes ?? 1;
}

/** Round numbers from 0 up to `max`, at most seven. */
function stepsTo(max: number): readonly number[] {
  const power = 10 ** Math.floor(Math.log10(max / 6));
  const step = [1, 2, 5, 10].map((each) => each * power).find((each) => max / each <= 6) ?? max;
  return Array.from({ length: Math.floor(max / step) + 1 }, (_, i) => short(i * step));
}

function short(value: number): number {
  return Math.round(value * 10) / 10;
}
