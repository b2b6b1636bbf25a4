import type { NodeId } from "../../../raft/index.ts";
import {
  crossingOf,
  isInPolygon,
  minDistanceTo,
  segmentsOf,
  sideOf,
  type PartitionLayout,
} from "./partition-layout.ts";
import {
  badgeHeight,
  badgeRooms,
  distanceToSegment,
  labelLineHeight,
  nodeBoxes,
  overlapsAny,
  pointBetween,
  type Box,
  type Point,
  type RingLayout,
} from "./ring-layout.ts";

/** The name of a group of a partition. */
export interface GroupLabel {
  readonly nodes: readonly NodeId[];
  /** A later form is shown if the first would cover a role, or finds no room. */
  readonly forms: readonly { readonly text: string; readonly width: number }[];
}

export interface PlacedGroupLabel {
  readonly text: string;
  readonly box: Box;
}

/** The distance between two positions that are tried. */
const gridStep = 5;
/** The room that the role of a node usually takes. */
const roleWidth = 88;

/**
 * Finds a place for the name of each group, on its own side of the lines. The roles of the nodes do not matter, so
 * that no election moves a name. A name without room is left out.
 */
export function placeGroupLabels(
  labels: readonly GroupLabel[],
  layout: RingLayout,
  { cuts, washes, washRadius }: PartitionLayout,
): readonly PlacedGroupLabel[] {
  const { positions, radius, size, centre } = layout;
  const taken = [...nodeBoxes(layout, 11), ...cutBoxes(cuts), ...badgeRooms(layout)];
  const all = [...positions.values()];
  const roles = all.map(({ x, y }) => ({
    left: x - roleWidth / 2,
    top: y > centre.y ? y + radius + 8 : y - radius - 12 - labelLineHeight,
    width: roleWidth,
    height: labelLineHeight + 4 + (y > centre.y ? badgeHeight : 0),
  }));
  const walls = cuts.map(extended);
  const border = cuts.length === 1 ? cuts[0] : undefined;
  return labels.flatMap(({ nodes, forms }, group) => {
    const own = nodes.flatMap((id) => positions.get(id) ?? []);
    const side = border && sideOf(border, own[0] ?? centre, layout);
    // The wash of two nodes is filled by their link. A larger group has room inside.
    const links = own.length === 2 ? segmentsOf(own) : [];
    const corners = washes[group] ?? own;
    const heart = {
      x: corners.reduce((sum, { x }) => sum + x, 0) / corners.length,
      y: corners.reduce((sum, { y }) => sum + y, 0) / corners.length,
    };
    /** Infinite where the name would cover something, or seem to belong to another group. */
    const costOf = (box: Box): number => {
      if (overlapsAny(box, taken)) return Infinity;
      const middle = { x: box.left + box.width / 2, y: box.top + box.height / 2 };
      const away = ({ x, y }: Point) => Math.hypot(x - middle.x, y - middle.y);
      // Two groups have their names side by side, at the left or upper end of their border.
      if (border !== undefined && side !== undefined) {
        if (!isInPolygon(middle, side)) return Infinity;
        const cost = 3 * minDistanceTo([middle], border) + box.left + box.top / 4;
        return cost + (overlapsAny(box, roles) ? 400 : 0) + (crossesLink(box, own) ? 150 : 0);
      }
      const nearest = all.reduce((one, other) => (away(other) < away(one) ? other : one));
      if (!own.includes(nearest) || crossingOf({ from: middle, to: nearest }, walls) !== undefined)
        return Infinity;
      const ends = [box.left, middle.x, box.left + box.width].map((x) => ({ x, y: middle.y }));
      const isOnOtherWash = washes.some(
        (wash, at) => at !== group && minDistanceTo(ends, [...wash, ...wash]) < washRadius + 7,
      );
      if (isOnOtherWash) return Infinity;
      const isOnLink = links.some(([from, to]) =>
        ends.some((end) => distanceToSegment(end, from, to) < washRadius + 8),
      );
      const isInside = away(centre) < Math.hypot(nearest.x - centre.x, nearest.y - centre.y) * 0.6;
      return (
        away(heart) +
        (overlapsAny(box, roles) ? 400 : 0) +
        (isOnLink ? 150 : 0) +
        (isInside && own.length <= 2 ? 60 : 0)
      );
    };
    const placed = forms.flatMap(({ text, width }, form) => {
      let best: (PlacedGroupLabel & { readonly cost: number }) | undefined;
      for (let top = 2; top + labelLineHeight + 2 <= size.height; top += gridStep) {
        for (let left = 6; left + width + 6 <= size.width; left += gridStep) {
          const box = { left, top, width, height: labelLineHeight + 2 };
          const cost = costOf(box) + form * 350;
          if (cost < (best?.cost ?? Infinity)) best = { text, box, cost };
        }
      }
      return best ?? [];
    });
    const [best] = placed.toSorted((one, other) => one.cost - other.cost);
    if (best === undefined) return [];
    taken.push(best.box);
    return [{ text: best.text, box: best.box }];
  });
}

function crossesLink({ left, top, width, height }: Box, nodes: readonly Point[]): boolean {
  const [from, to] = [
    { x: left, y: top + height / 2 },
    { x: left + width, y: top + height / 2 },
  ];
  const links = nodes.flatMap((one, at) => nodes.slice(at + 1).map((other) => [one, other]));
  return (
    crossingOf({ from, to }, links) !== undefined ||
    links.some((link) => minDistanceTo([from, to], link) < height)
  );
}

/** The eye goes on outwards along a line in a gap, so a name beyond its end also has a side. */
function extended([from, to]: readonly Point[]): readonly Point[] {
  return from === undefined || to === undefined ? [] : [from, pointBetween(from, to, 10)];
}

/** Small boxes along the red lines, which no text may cover. */
export function cutBoxes(cuts: PartitionLayout["cuts"]): readonly Box[] {
  return cuts.flatMap(segmentsOf).flatMap(([from, to]) => {
    const steps = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / 10) || 1;
    return Array.from({ length: steps + 1 }, (_, at) => {
      const { x, y } = pointBetween(from, to, at / steps);
      return { left: x - 4, top: y - 4, width: 8, height: 8 };
    });
  });
}
