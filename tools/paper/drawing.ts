import type { Millis } from "../../src/raft/index.ts";
import { percentText, thousands } from "./text.ts";

/** Cumulative distributions of times without a leader, as the paper draws them. */
export interface Plot {
  readonly title: string;
  readonly axis: Axis;
  /** At most as many curves as there are `curveStyles`. */
  readonly curves: readonly Curve[];
}

export interface Axis {
  readonly scale: "linear" | "logarithmic";
  readonly from: Millis;
  readonly to: Millis;
  /** The times that are written below the axis. */
  readonly ticks: readonly Millis[];
}

export interface Curve {
  readonly name: string;
  /** The index of its style in `curveStyles`. */
  readonly look: number;
  readonly points: readonly Point[];
  /** The points that are known of the paper's own curve. */
  readonly known: readonly Point[];
}

export interface Point {
  readonly time: Millis;
  /** How many of the trials have a leader by then, from 0 to 1. */
  readonly part: number;
}

export interface PlotLabels {
  readonly title: string;
  /** For readers who cannot see the picture. */
  readonly description: string;
  /** Explains the marks. */
  readonly marks: string;
}

/**
 * Colours for a light and for a dark background, and dashes for readers who cannot tell the colours
 * apart.
 */
export const curveStyles = [
  { light: "#b3261e", dark: "#ff9088", dashes: "11 3 2 3 2 3" },
  { light: "#9a5b00", dark: "#f0ab4b", dashes: "9 3" },
  { light: "#4b7a12", dark: "#a5d15c", dashes: "2.5 2.5" },
  { light: "#00756f", dark: "#4fd1c5", dashes: "9 3 2 3" },
  { light: "#1f5fd0", dark: "#82b1ff", dashes: "5 3" },
  { light: "#7a33b5", dark: "#cf9dff", dashes: "" },
] as const;

export const backgroundColours = { light: "#ffffff", dark: "#161b22" } as const;

const size = { width: 860, margin: 24, plot: 330 };
const area = { left: 78, right: 648, height: 232 };
const legendLeft = area.right + 28;

/** Where something stands in the picture. */
type Position = readonly [x: number, y: number];

/**
 * Draws the plots above each other, as an SVG with its own background. The page around the picture
 * may be dark while the reader's system is light, or the other way round.
 */
export function draw(plots: readonly Plot[], texts: PlotLabels): string {
  const height = size.margin + plots.length * size.plot + 14;
  const extent = `viewBox="0 0 ${size.width} ${height}" width="${size.width}" height="${height}"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" ${extent} role="img" aria-labelledby="title description">`,
    `<title id="title">${escaped(texts.title)}</title>`,
    `<desc id="description">${escaped(texts.description)}</desc>`,
    `<style>${style()}</style>`,
    `<rect class="ground" x="0.5" y="0.5" width="${size.width - 1}" height="${height - 1}" rx="8"/>`,
    ...plots.flatMap((plot, row) => drawPlot(plot, size.margin + row * size.plot)),
    mark([area.left + 5, height - 20]),
    text([area.left + 16, height - 16], texts.marks),
    "</svg>\n",
  ].join("\n");
}

function drawPlot({ title, axis, curves }: Plot, top: number): readonly string[] {
  const highest = top + 30;
  const positionOf = ({ time, part }: Point): Position => [
    area.left + (area.right - area.left) * alongAxis(axis, time),
    highest + area.height * (1 - part),
  ];
  const shown = (points: readonly Point[]): readonly Position[] =>
    points.filter(({ time }) => time >= axis.from && time <= axis.to).map(positionOf);

  return [
    text([area.left, top + 10], title, ' class="title"'),
    ...drawGrid(axis, positionOf),
    ...curves.map(({ look, points }) => line(`curve look${look}`, shown(points))),
    ...curves.flatMap(({ look, known }) => shown(known).map((position) => mark(position, look))),
    text([legendLeft, highest + 4], "election timeout"),
    ...curves.flatMap(({ name, look }, row) => {
      const y = highest + 26 + row * 22;
      const sample: readonly Position[] = [
        [legendLeft, y],
        [legendLeft + 38, y],
      ];
      return [line(`curve look${look}`, sample), text([legendLeft + 48, y + 4], name)];
    }),
  ];
}

function drawGrid(axis: Axis, positionOf: (point: Point) => Position): readonly string[] {
  const { from, to, ticks } = axis;
  const middle = (area.left + area.right) / 2;
  const [, bottom] = positionOf({ time: from, part: 0 });
  const side: Position = [area.left - 50, bottom - area.height / 2];
  const centred = ' text-anchor="middle"';
  return [
    ...[0, 0.2, 0.4, 0.6, 0.8, 1].flatMap((part) => {
      const [start, end] = [positionOf({ time: from, part }), positionOf({ time: to, part })];
      return [
        line("grid", [start, end]),
        text([area.left - 8, start[1] + 4], percentText(part), ' text-anchor="end"'),
      ];
    }),
    ...ticks.flatMap((time) => {
      const [start, end] = [positionOf({ time, part: 0 }), positionOf({ time, part: 1 })];
      return [line("grid", [start, end]), text([start[0], bottom + 18], thousands(time), centred)];
    }),
    text([middle, bottom + 38], "time without leader (ms)", centred),
    // Turned about its own position, so that it reads from bottom to top.
    text(side, "cumulative percent", `${centred} transform="rotate(-90 ${side.join(" ")})"`),
  ];
}

function line(names: string, positions: readonly Position[]): string {
  const path = positions.map(([x, y]) => `${short(x)} ${short(y)}`).join("L");
  return positions.length === 0 ? "" : `<path class="${names}" d="M${path}"/>`;
}

function mark([x, y]: Position, look?: number): string {
  const names = look === undefined ? "mark" : `mark look${look}`;
  return `<circle class="${names}" cx="${short(x)}" cy="${short(y)}" r="4"/>`;
}

function text([x, y]: Position, words: string, attributes = ""): string {
  return `<text x="${short(x)}" y="${short(y)}"${attributes}>${escaped(words)}</text>`;
}

function escaped(words: string): string {
  return words.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
}

/** Where on the axis a time stands, from 0 to 1. */
function alongAxis({ scale, from, to }: Axis, time: Millis): number {
  return scale === "linear"
    ? (time - from) / (to - from)
    : Math.log(time / from) / Math.log(to / from);
}

function style(): string {
  const inks = {
    light: ["#1f2328", "#59636e", "#d8dee4"],
    dark: ["#e6edf3", "#9da7b3", "#30363d"],
  };
  const colours = (theme: "light" | "dark"): string => {
    const [ink, quiet, faint] = inks[theme];
    return [
      `.ground{fill:${backgroundColours[theme]};stroke:${faint}}`,
      `text{fill:${quiet}}.title{fill:${ink}}.grid{stroke:${faint}}`,
      `.mark{fill:${backgroundColours[theme]};stroke:${quiet}}`,
      ...curveStyles.map((look, position) => `.look${position}{stroke:${look[theme]}}`),
    ].join("");
  };
  return [
    `text{font:13px system-ui,-apple-system,"Segoe UI",sans-serif}`,
    `.title{font-size:15px;font-weight:600}`,
    `.curve{fill:none;stroke-width:2;stroke-linejoin:round}.mark{stroke-width:1.5}`,
    ...curveStyles.map(({ dashes }, position) => {
      return dashes === "" ? "" : `.curve.look${position}{stroke-dasharray:${dashes}}`;
    }),
    colours("light"),
    `@media (prefers-color-scheme:dark){${colours("dark")}}`,
  ].join("");
}

/** Rounds to a tenth of a unit, which is finer than any screen. */
function short(value: number): string {
  return `${Math.round(value * 10) / 10}`;
}
