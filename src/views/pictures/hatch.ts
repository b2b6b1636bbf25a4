import type { FakeElement } from "./fake-dom.ts";

/**
 * Diagonal stripes. The page fills shapes with a pattern, but some viewers of files do not support
 * patterns.
 */
export interface Hatch {
  readonly stroke: string;
  readonly opacity: string;
  readonly width: number;
  /** The distance from one stripe to the next. */
  readonly gap: number;
}

/** The stripes that fill a rectangle, as one path. */
export function hatchPath(rect: FakeElement, { stroke, opacity, width, gap }: Hatch): string {
  const of = (name: string) => Number(rect.getAttribute(name) ?? 0);
  const [left, top] = [of("x"), of("y")];
  const [right, bottom] = [left + of("width"), top + of("height")];
  // All points of a stripe have the same x + y.
  const step = gap * Math.SQRT2;
  const lines: string[] = [];
  for (let sum = Math.ceil((left + top) / step) * step; sum < right + bottom; sum += step) {
    const from = { x: Math.min(right, sum - top), y: Math.max(top, sum - right) };
    const to = { x: Math.max(left, sum - bottom), y: Math.min(bottom, sum - left) };
    lines.push(`M${round(from.x)} ${round(from.y)}L${round(to.x)} ${round(to.y)}`);
  }
  if (lines.length === 0) return "";
  // On the page, the edge of the pattern cuts off half of each line. So the lines are half as wide
  // here.
  return `<path d="${lines.join("")}" stroke="${stroke}" stroke-width="${width / 2}" opacity="${opacity}"/>`;
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
