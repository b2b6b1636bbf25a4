import type { NodeId } from "../../../raft/index.ts";
import { linkCutFraction } from "./message-position.ts";
import type { LinkEnds } from "../cluster/link-status.ts";
import {
  maxNodesInRing,
  minDistance,
  nodeSize,
  readableRadius,
  type Box,
  type LinkLane,
  type Point,
  type RingLayout,
  type SideArea,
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
      if (fits(layout)) return [{ layout, worth: radius - (at === 0 ? 0 : sideBySideBonus) }];
    }
    return [];
  });
  return layouts.toSorted((one, other) => other.worth - one.worth)[0]?.layout ?? null;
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
  const positions = new Map<NodeId, Point>();
  const fields = new Map<NodeId, SideArea>();
  for (const { nodes, box } of boxes) {
    const count = nodes.length;
    // The name of the side reaches into the top of its box.
    const centre = { x: box.left + box.width / 2, y: box.top + box.height / 2 + 3 };
    const reach = reachIn(box, count, radius, kind);
    // Two nodes stand along the longer edge of their box.
    const first = count === 2 && reach.x > reach.y ? Math.PI : -Math.PI / 2;
    // A ring with an odd number of nodes reaches higher above its centre than below it.
    const below = count % 2 === 1 && count > 1 ? Math.cos(Math.PI / count) : 1;
    const reachY = (2 * reach.y) / (1 + below);
    const field = { box, centre };
    for (const [at, id] of nodes.entries()) {
      const angle = first + (at * 2 * Math.PI) / count;
      const x = centre.x + reach.x * Math.cos(angle);
      positions.set(id, { x, y: centre.y + reachY - reach.y + reachY * Math.sin(angle) });
      fields.set(id, field);
    }
  }
  return { positions, fields };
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
