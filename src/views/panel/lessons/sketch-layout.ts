import type { Point } from "../ring/ring-layout.ts";

/** The sizes of the simple picture, in its own units. It is scaled as a whole. */
export const sketchSizes = { radius: 50, label: 84, log: 119, cell: { width: 88, height: 34 } };

export interface SketchPosition extends Point {
  /** Its name and its log lie above it (-1) or below it (1), where no link crosses them. */
  readonly side: -1 | 1;
}

export interface SketchLayout {
  readonly width: number;
  readonly height: number;
  /** In the order of the members. */
  readonly nodes: readonly SketchPosition[];
  readonly clients: readonly SketchPosition[];
  /** So many entries of a log fit. */
  readonly cells: number;
}

/** The room that a node needs on its outer side. */
const margin = 140;
const minHeight = 520;

/**
 * Where up to five nodes and two clients stand, in a room with this ratio of width to height. The positions do not
 * depend on what happens, so nothing but the messages ever moves. Three nodes stand as in the panel's ring.
 */
export function sketchLayout(nodes: number, clients: number, ratio: number): SketchLayout {
  if (nodes > 3) return ratio < 1.15 ? fiveUpright() : fiveAcross(ratio);
  const width = within(ratio * minHeight, 570, 1000);
  const height = within(width / ratio, minHeight, 720);
  if (nodes === 1) {
    const at = (part: number): SketchPosition => ({ x: width * part, y: height / 2, side: -1 });
    return {
      width,
      height,
      nodes: [at(clients === 0 ? 0.5 : 0.76)],
      clients: [at(0.2), at(0.94)],
      cells: 2,
    };
  }
  const spread = Math.min(250, width / 2 - 134);
  const middle = width / 2;
  const clientX = Math.max(48, middle - spread - 140);
  const top = (x: number): SketchPosition => ({ x, y: margin, side: -1 });
  const bottom = (x: number): SketchPosition => ({ x, y: height - margin, side: 1 });
  return {
    width,
    height,
    // A single client needs a link that is long enough for its messages.
    nodes: [
      top(clients === 1 ? Math.max(middle, clientX + 300) : middle),
      bottom(middle + spread),
      bottom(middle - spread),
    ],
    clients: [top(clientX), top(width - clientX)],
    cells: 3,
  };
}

/** The first two nodes stand apart from the others, so that a straight line can cut them off. */
function fiveAcross(ratio: number): SketchLayout {
  const width = within(ratio * minHeight, 940, 1200);
  const top = (part: number): SketchPosition => ({ x: width * part, y: margin, side: -1 });
  const bottom = (part: number): SketchPosition => ({
    x: width * part,
    y: minHeight - margin,
    side: 1,
  });
  return {
    width,
    height: minHeight,
    nodes: [top(0.3), bottom(0.16), bottom(0.56), top(0.7), bottom(0.86)],
    clients: [top(0.055), top(0.945)],
    cells: 2,
  };
}

function fiveUpright(): SketchLayout {
  const above = (x: number, y: number): SketchPosition => ({ x, y, side: -1 });
  const below = (x: number, y: number): SketchPosition => ({ x, y, side: 1 });
  return {
    width: 560,
    height: 790,
    nodes: [above(240, margin), above(470, 275), below(90, 650), below(280, 450), below(470, 650)],
    clients: [above(48, margin), below(48, 450)],
    cells: 2,
  };
}

/** The straight line that separates two groups of nodes; undefined if no level or upright line does. */
export function partitionLineBetween(
  one: readonly Point[],
  other: readonly Point[],
): { readonly axis: "x" | "y"; readonly at: number } | undefined {
  const walls = (["x", "y"] as const).flatMap((axis) =>
    [
      [one, other],
      [other, one],
    ].map(([low = [], high = []]) => {
      const from = Math.max(...low.map((point) => point[axis]));
      const to = Math.min(...high.map((point) => point[axis]));
      return { axis, at: (from + to) / 2, gap: to - from };
    }),
  );
  return walls.find(({ gap }) => gap > 2.4 * sketchSizes.radius);
}

function within(value: number, min: number, max: number): number {
  return Math.round(Math.max(min, Math.min(max, value)));
}
