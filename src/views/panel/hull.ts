import type { NodeId } from "../../raft/index.ts";
import type { Side } from "./partition.ts";
import { distance, overlaps, type Box, type Point, type RingLayout } from "./ring-layout.ts";

/** The outline around the nodes of one side of a partition. */
export interface Hull {
  readonly side: Side;
  readonly path: string;
  /** The middle of the side's name. `nameBox` moves the name further out if it would cover a node. */
  readonly name: Point;
  /** The direction in which the name moves out of the ring. */
  readonly outwards: Point;
}

/**
 * The outlines of all sides. If an outline would also enclose a node of another side, there are no
 * outlines at all.
 */
export function hullsOf(
  sides: readonly Side[],
  layout: RingLayout,
  members: readonly NodeId[],
): readonly Hull[] {
  const shapes = sides.flatMap((side) => {
    const arc = arcOf(side.nodes, members);
    return arc === undefined ? [] : [arc.flatMap((id) => layout.places.get(id) ?? [])];
  });
  const room = Math.min(...shapes.flatMap((one) => shapes.map((other) => between(one, other)))) / 2;
  if (shapes.length < sides.length || room < layout.radius + 9) return [];
  const reach = Math.min(layout.radius + 24, room - 1);
  return sides.map((side, at) => {
    const points = shapes[at] ?? [];
    return { side, path: around(points, reach), ...nameAt(points, reach) };
  });
}

/**
 * The distance from the sides of one shape to the nearest corner of another. It is infinite for the
 * same shape.
 */
function between(one: readonly Point[], other: readonly Point[]): number {
  if (one === other) return Infinity;
  const ways = one.flatMap((from, at) => {
    const to = one[(at + 1) % one.length] ?? from;
    return other.map((point) => distance(point, from, to));
  });
  return Math.min(...ways);
}

/** The nodes in their order along the ring; undefined if another node stands between them. */
function arcOf(
  nodes: readonly NodeId[],
  members: readonly NodeId[],
): readonly NodeId[] | undefined {
  const count = members.length;
  const isIn = (at: number) => nodes.includes(members[(at + count) % count] ?? "");
  const starts = members.flatMap((_, at) => (isIn(at) && !isIn(at - 1) ? [at] : []));
  const [start] = starts;
  if (starts.length !== 1 || start === undefined) return undefined;
  return nodes.map((_, at) => members[(start + at) % count] ?? "");
}

/** A path at the distance `reach` around a convex shape, whose corners are given in clockwise order. */
function around(points: readonly Point[], reach: number): string {
  const [first] = points;
  if (first === undefined) return "";
  if (points.length === 1) {
    return `M${first.x - reach} ${first.y}a${reach} ${reach} 0 1 1 ${2 * reach} 0a${reach} ${reach} 0 1 1 ${-2 * reach} 0Z`;
  }
  const sides = points.map((from, at) => {
    const to = points[(at + 1) % points.length] ?? first;
    const out = outward(from, to, reach);
    const start = `${round(from.x + out.x)} ${round(from.y + out.y)}`;
    return { start, end: `${round(to.x + out.x)} ${round(to.y + out.y)}` };
  });
  const [begin] = sides;
  const lines = sides.map(({ start, end }, at) =>
    at === 0 ? `M${start}L${end}` : `A${reach} ${reach} 0 0 1 ${start}L${end}`,
  );
  return `${lines.join("")}A${reach} ${reach} 0 0 1 ${begin?.start ?? ""}Z`;
}

/**
 * Puts the name on the outer edge, between the two middle nodes. The name of a single node stands
 * below it.
 */
function nameAt(points: readonly Point[], reach: number): Pick<Hull, "name" | "outwards"> {
  const at = Math.floor((points.length - 1) / 2);
  const from = points[at] ?? { x: 0, y: 0 };
  const to = points[at + 1];
  if (to === undefined) {
    return { name: { x: from.x, y: from.y + reach }, outwards: { x: 0, y: 1 } };
  }
  const outwards = outward(from, to, 1);
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const name = { x: middle.x + outwards.x * reach, y: middle.y + outwards.y * reach };
  return { name, outwards };
}

/**
 * A step of length `reach` to the left of the line between two points. On a clockwise ring, left is
 * outwards.
 */
function outward(from: Point, to: Point, reach: number): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  return { x: ((to.y - from.y) / length) * reach, y: (-(to.x - from.x) / length) * reach };
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}

/** The space that the name of a side takes. The name moves out until it covers no node. */
export function nameBox({ name, outwards }: Hull, width: number, layout: RingLayout): Box {
  const { places, radius, centre } = layout;
  const reach = radius + 9;
  const nodes = [...places.values()].map(({ x, y }): Box => {
    return { left: x - reach, top: y - reach, width: 2 * reach, height: 2 * reach };
  });
  const boxAt = (away: number): Box => {
    const wanted = name.x + outwards.x * away - width / 2 - 8;
    const left = Math.max(2, Math.min(2 * centre.x - width - 18, wanted));
    return { left, top: name.y + outwards.y * away - 10, width: width + 16, height: 20 };
  };
  const steps = [0, 6, 12, 18, 24, 30, 36, 42, 48];
  return steps.map(boxAt).find((box) => !nodes.some((node) => overlaps(box, node))) ?? boxAt(0);
}
