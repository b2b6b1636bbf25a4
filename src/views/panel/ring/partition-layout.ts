import type { NodeId } from "../../../raft/index.ts";
import { linkCutFraction } from "./message-position.ts";
import type { LinkEnds } from "../cluster/link-status.ts";
import {
  distanceToSegment,
  maxNodesInRing,
  minDistance,
  nodeSize,
  readableRadius,
  type Box,
  type LinkLane,
  type Point,
  type RingLayout,
} from "./ring-layout.ts";

type Sides = readonly (readonly NodeId[])[];

/** The room around all fields. The names of the upper sides need more of it. */
const margin = { top: 14, other: 6 };
/** The distance between two fields. The links between them are cut there. */
const fieldGap = 26;
/** In a larger space, the fields do not grow any more. */
const maxSize = { width: 760, height: 520 };
const minRadius = 9;
/** Sides in one row are easier to read, so their nodes may be this much smaller than those in several rows. */
const sideBySideBonus = 6;
/** The turns that a side's ring may take. Of equally good ones, the first is chosen. */
const turns = [0, 4, 2, 6, 1, 3, 5, 7].map((eighths) => eighths / 8);
/** A message needs this much room beside a node, which has its timer around it. */
const goodClearance = 16;
/** Between two nodes, their timers need the first gap, and an entry on its way needs the second. */
const [minGap, goodGap] = [18, 70];
/** Nodes shrink to this radius to clear the paths. Smaller ones would lose their signs. */
const minClearRadius = 21;

/**
 * Moves the sides of a partition apart: each side is a ring in a field of its own. Null if there is no
 * partition, or no room for the fields.
 */
export function partitionLayout(sides: Sides, width: number, height: number): RingLayout | null {
  const count = sides.flat().length;
  if (sides.length < 2 || count > maxNodesInRing || width <= 0) return null;
  const { kind, radius: maxRadius } = nodeSize(count);
  const wanted = Math.min(maxRadius, Math.max(readableRadius, Math.floor(height / 9)));
  const centre = { x: width / 2, y: height / 2 };
  const size = {
    width: Math.min(maxSize.width, width - 2 * margin.other),
    height: Math.min(maxSize.height, height - margin.top - margin.other),
  };
  const top = (height + margin.top - margin.other - size.height) / 2;
  const space = { left: centre.x - size.width / 2, top, ...size };
  const layouts = sides.flatMap((_, at) => {
    const columns = sides.length - at;
    const boxes = boxesOf(sides, columns, space);
    for (let radius = wanted; radius >= minRadius; radius--) {
      const layout = { kind, radius, centre, ...placeNodes(boxes, radius, kind) };
      if (fits(layout))
        return [{ layout, boxes, worth: radius - (at === 0 ? 0 : sideBySideBonus) }];
    }
    return [];
  });
  const [best] = layouts.toSorted((one, other) => other.worth - one.worth);
  if (best === undefined || kind === "compact") return best?.layout ?? null;
  return withClearPaths(best.layout, best.boxes);
}

/** The lines at which the sides are cut apart: to the right of a field, and below a row of fields. */
export function cutLines({ fields }: RingLayout): readonly (readonly [Point, Point])[] {
  const boxes = [...new Set(fields.values())].map(({ box }) => box);
  const start = Math.min(...boxes.map(({ left }) => left));
  return boxes.slice(0, -1).map(({ left, top, width, height }, at) => {
    const [right, bottom] = [left + width, top + height];
    const [x, y] = [right + fieldGap / 2, bottom + fieldGap / 2 - 3];
    return boxes[at + 1]?.top === top
      ? [
          { x, y: top },
          { x, y: bottom },
        ]
      : [
          { x: start, y },
          { x: right, y },
        ];
  });
}

interface SideBox {
  readonly nodes: readonly NodeId[];
  readonly box: Box;
}

/** Divides the space into rows of `columns` boxes. A side with more nodes gets more room. */
function boxesOf(sides: Sides, columns: number, space: Box): readonly SideBox[] {
  const weightOf = ({ length }: readonly NodeId[]) => Math.sqrt(length) + 0.6;
  const rows = Array.from({ length: Math.ceil(sides.length / columns) }, (_, at) =>
    sides.slice(at * columns, (at + 1) * columns),
  );
  const highest = (row: Sides) => Math.max(...row.map(weightOf));
  return splitByWeight(rows, highest, space.top, space.height).flatMap(([row, top, height]) =>
    splitByWeight(row, weightOf, space.left, space.width).map(([nodes, left, width]) => {
      return { nodes, box: { left, top, width, height } };
    }),
  );
}

/** Divides a length among items by their weights, with a gap between each two. */
function splitByWeight<Item>(
  items: readonly Item[],
  weightOf: (item: Item) => number,
  start: number,
  length: number,
): readonly (readonly [item: Item, start: number, length: number])[] {
  const weightUpTo = (end: number) =>
    items.slice(0, end).reduce((sum, item) => sum + weightOf(item), 0);
  const unit = (length - fieldGap * (items.length - 1)) / weightUpTo(items.length);
  return items.map((item, at) => {
    return [item, start + weightUpTo(at) * unit + at * fieldGap, weightOf(item) * unit];
  });
}

function placeNodes(
  boxes: readonly SideBox[],
  radius: number,
  kind: RingLayout["kind"],
): Pick<RingLayout, "positions" | "fields"> {
  const fields = boxes.flatMap(({ nodes, box }) => {
    const field = { box, centre: centreOf(box) };
    return nodes.map((id) => [id, field] as const);
  });
  return {
    positions: new Map(boxes.flatMap((side) => ringOfSide(side, { radius, kind }, 0))),
    fields: new Map(fields),
  };
}

/** The name of the side reaches into the top of its box. */
function centreOf({ left, top, width, height }: Box): Point {
  return { x: left + width / 2, y: top + height / 2 + 3 };
}

/** `turn` is a part of the angle between two neighbours. */
function ringOfSide(
  { nodes, box }: SideBox,
  { radius, kind }: Pick<RingLayout, "radius" | "kind">,
  turn: number,
): readonly (readonly [NodeId, Point])[] {
  const count = nodes.length;
  const centre = centreOf(box);
  const reach = reachIn(box, count, radius, kind);
  // Two nodes stand along the longer edge of their box.
  const first = count === 2 && reach.x > reach.y ? Math.PI : -Math.PI / 2;
  const angleOf = (at: number) => first + ((at + turn) * 2 * Math.PI) / count;
  // A ring with few nodes does not reach equally far above and below its centre.
  const heights = nodes.map((_, at) => Math.sin(angleOf(at)));
  const [top, bottom] = [Math.min(...heights), Math.max(...heights)];
  const stretch = bottom - top < 0.01 ? 0 : (2 * reach.y) / (bottom - top);
  return nodes.map((id, at) => {
    const x = centre.x + reach.x * Math.cos(angleOf(at));
    return [id, { x, y: centre.y + stretch * (Math.sin(angleOf(at)) - (top + bottom) / 2) }];
  });
}

/**
 * Arranges the nodes so that messages to another side do not pass behind a node of the sender's side. The rings
 * turn, and if necessary the nodes shrink. A side with three or more nodes may have no such arrangement.
 */
function withClearPaths(layout: RingLayout, boxes: readonly SideBox[]): RingLayout {
  const { kind } = layout;
  for (let { radius } = layout; radius >= Math.min(layout.radius, minClearRadius); radius--) {
    const turned = withBestTurns({ ...layout, radius, ...placeNodes(boxes, radius, kind) }, boxes);
    if (boxes.every((side) => clearanceOf(side, turned) > 0)) return turned;
  }
  return withBestTurns(layout, boxes);
}

function withBestTurns(layout: RingLayout, boxes: readonly SideBox[]): RingLayout {
  const closest = Math.min(minDistance([...layout.positions.values()]), 2 * layout.radius + minGap);
  // The best turn of a side depends on the other sides, so each side gets a second choice.
  return [...boxes, ...boxes].reduce((before, side) => {
    const choices = turns
      .map((turn) => new Map([...before.positions, ...ringOfSide(side, before, turn)]))
      .filter((positions) => minDistance([...positions.values()]) >= closest)
      .map((positions) => ({ ...before, positions }));
    const [best] = choices.toSorted(
      (one, other) =>
        clearanceOf(side, other) - clearanceOf(side, one) || gapOf(side, other) - gapOf(side, one),
    );
    return best ?? before;
  }, layout);
}

/** How close the paths that leave a side come to its other nodes, up to `goodClearance`. */
function clearanceOf({ nodes }: SideBox, { positions, radius }: RingLayout): number {
  const near = nodes.flatMap((id) => positions.get(id) ?? []);
  const far = [...positions.values()].filter((point) => !near.includes(point));
  const distances = near.flatMap((from) =>
    near
      .filter((third) => third !== from)
      .flatMap((third) => far.map((to) => distanceToSegment(third, from, to))),
  );
  return Math.min(goodClearance, Math.round(Math.min(...distances) - radius));
}

/** The room for messages between the closest nodes of a side, up to `goodGap`. */
function gapOf({ nodes }: SideBox, { positions, radius }: RingLayout): number {
  const distance = minDistance(nodes.flatMap((id) => positions.get(id) ?? []));
  return Math.min(goodGap, Math.round(distance - 2 * radius));
}

/** How far the middles of the nodes are from the middle of their box, at most. */
function reachIn(box: Box, count: number, radius: number, kind: RingLayout["kind"]): Point {
  const edge = radius + (kind === "full" ? 12 : 8);
  const [x, y] = [box.width / 2 - edge, box.height / 2 - edge - 5];
  // Two lines of text stand above the upper nodes and below the lower ones, if the box is high enough.
  const labelRoom = kind === "full" && y > 55 ? Math.min(38, y - 35) : 0;
  const enough = count === 1 ? 0 : 50 * count;
  return { x: Math.max(0, Math.min(x, enough)), y: Math.max(0, Math.min(y - labelRoom, enough)) };
}

function fits({ positions, fields, radius, kind }: RingLayout): boolean {
  // Nodes grow large only if that leaves room for an entry to travel between them.
  const gap = radius === minRadius ? 2 : kind === "full" ? Math.max(26, 5 * (radius - 22)) : 12;
  return (
    minDistance([...positions.values()]) >= 2 * radius + gap &&
    [...fields.values()].every(({ box }) => {
      return box.width >= 2 * radius + 20 && box.height >= 2 * radius + 30;
    })
  );
}

/**
 * The part of a lane at which a cut link is drawn as cut. Between two sides, that is the line beside the
 * field in which the lane begins.
 */
export function cutFractionOnLane(
  { from, to }: LinkLane,
  ends: LinkEnds,
  { fields }: RingLayout,
): number {
  const field = fields.get(ends.from);
  if (field === undefined || field === fields.get(ends.to)) return linkCutFraction;
  const { left, top, width, height } = field.box;
  const beyond = fieldGap / 2;
  const partAt = (start: number, end: number, min: number, length: number) => {
    const edge = end > start ? min + length + beyond : min - beyond;
    return end === start ? Infinity : (edge - start) / (end - start);
  };
  const part = Math.min(partAt(from.x, to.x, left, width), partAt(from.y, to.y, top, height));
  return Math.max(0, Math.min(1, part));
}
