import type { NodeId } from "../../../raft/index.ts";
import { maxLabelledNodes } from "../cluster/node-status.ts";
import type { Point } from "../drawing/point.ts";

export type { Point };

/** Where the nodes stand in a space of a given size. */
export interface RingLayout {
  /** The radius of a node's circle. */
  readonly radius: number;
  /** `full` has text outside each node; `compact` has only what fits inside. */
  readonly kind: "full" | "compact";
  /** The greatest width of the badge below a node. Zero if there is no room for badges. */
  readonly maxBadgeWidth: number;
  readonly centre: Point;
  /** Clockwise from the top. */
  readonly positions: ReadonlyMap<NodeId, Point>;
  readonly size: { readonly width: number; readonly height: number };
}

/** In a ring with more nodes, the user could not tell them apart. */
export const maxNodesInRing = 31;
/** The lowest ring that is drawn. More nodes would lose their terms in it, or touch a partition's border. */
export const [minRingHeight, maxNodesInLowRing] = [84, 3];
/** The minimum distance between two circles on the ring. */
const gap = 12;

/** The height of a line of text beside a node. */
export const labelLineHeight = 14;
/** Nodes shrink to this radius to make room for their texts and messages, but no further. */
const [readableRadius, numberRadius] = [23, 17];
/** Between smaller nodes, badges would hide the links, and take the room of the roles. */
const minRadiusForBadges = 24;
const minRadius = 9;
/** A ring does not grow beyond this radius. In a low space, it stays `flatReach` wide, as an ellipse. */
const [maxReach, flatReach] = [240, 170];

/** Null if a ring does not fit; the page then shows only rows. */
export function ringLayout(
  ids: readonly NodeId[],
  width: number,
  height: number,
  labelLines = 2,
): RingLayout | null {
  const count = ids.length;
  const minHeight = count > maxNodesInLowRing ? 110 : minRingHeight;
  if (count === 0 || count > maxNodesInRing || width < 120 || height < minHeight) return null;
  const kind = count > maxLabelledNodes ? "compact" : "full";
  const maxRadius = kind === "compact" ? 20 : 46;
  const fit = (
    radius: number,
    margin: Point,
    minGap: number,
    below = 0,
    minReach = 1.1 * radius,
  ): RingLayout | null => {
    const inner = { x: width / 2 - radius - margin.x, y: (height - below) / 2 - radius - margin.y };
    // In a flatter ring, the link between two nodes would touch a third.
    if (inner.x < 0 || inner.y < (count > 2 ? minReach : 0)) return null;
    const { centre, positions } = ellipse(ids, { x: width / 2, y: (height - below) / 2 }, inner);
    if (minDistance([...positions.values()]) < 2 * radius + minGap) return null;
    return { radius, kind, maxBadgeWidth: 0, centre, positions, size: { width, height } };
  };
  const isRoomy = width >= 500 && height >= 400;
  const labelMargin = { x: isRoomy ? 44 : 20, y: 17 + labelLines * labelLineHeight };
  const linkLengthOf = (radius: number) => radius * (count <= 3 ? 3.6 : count <= 5 ? 2.4 : 1.6);
  for (let radius = maxRadius; radius >= minRadiusForBadges; radius--) {
    // The text below a candidate stands this much lower, behind its badge.
    const layout = fit(radius, labelMargin, linkLengthOf(radius), 0.14 * radius + 9);
    if (layout !== null) return { ...layout, maxBadgeWidth: 2 * radius + 26 };
  }
  // Many nodes rather show only their numbers than leave no room for anything else.
  const smallest = count > 5 && kind === "full" ? numberRadius : readableRadius;
  for (let radius = maxRadius; radius >= smallest; radius--) {
    const layout = fit(radius, labelMargin, radius === smallest ? 2 * gap : linkLengthOf(radius));
    if (layout !== null) return layout;
  }
  // In a low space, the nodes get the room that their texts would take.
  for (let radius = Math.min(maxRadius, smallest); radius >= minRadius; radius--) {
    // The ring gets a little flatter before its nodes lose their terms.
    const minReach = radius * (radius === numberRadius ? 0.85 : 1.1);
    const layout = fit(radius, { x: 12, y: 10 }, radius === minRadius ? 2 : gap, 0, minReach);
    if (layout !== null) return layout;
  }
  return null;
}

/** Places the nodes clockwise from the top, at most `inner` away from `middle` in each direction. */
function ellipse(
  ids: readonly NodeId[],
  middle: Point,
  inner: Point,
): Pick<RingLayout, "centre" | "positions"> {
  if (ids.length === 1)
    return { centre: middle, positions: new Map(ids.map((id) => [id, middle])) };
  // Two nodes stand side by side, which leaves room for their texts.
  const first = ids.length === 2 ? -Math.PI / 2 : 0;
  const angleOf = (at: number) => first + (at * 2 * Math.PI) / ids.length;
  // A ring with an odd number of nodes reaches higher above its centre than below it.
  const isCrowded = ids.length > 5;
  const below =
    isCrowded || ids.length === 2 ? 1 : Math.max(...ids.map((_, at) => -Math.cos(angleOf(at))));
  const maxX = inner.x / Math.max(0.5, ...ids.map((_, at) => Math.sin(angleOf(at))));
  const y = Math.min((2 * inner.y) / (1 + below), maxX * 1.15, maxReach);
  const x = Math.min(maxX, Math.max((isCrowded ? 2.3 : 1.3) * y, flatReach));
  const centre = { x: middle.x, y: middle.y + (y * (1 - below)) / 2 };
  // At equal angles, many nodes would crowd at the two ends of a flat ellipse.
  const spread = isCrowded ? Math.max(0, x - y) / (2 * (x + y)) : 0;
  const positions = ids.map((id, at): [NodeId, Point] => {
    const angle = angleOf(at) - spread * Math.sin(2 * angleOf(at));
    return [id, { x: centre.x + x * Math.sin(angle), y: centre.y - y * Math.cos(angle) }];
  });
  return { centre, positions: new Map(positions) };
}

/** The distance between the two positions that are closest to each other. */
export function minDistance(positions: readonly Point[]): number {
  const all = positions.flatMap(({ x, y }, at) =>
    positions.slice(at + 1).map((other) => Math.hypot(other.x - x, other.y - y)),
  );
  return Math.min(...all);
}

/**
 * One direction of a link. It is drawn a little to the right of travel, so that the two directions
 * do not overlap.
 */
export interface LinkLane {
  readonly from: Point;
  readonly to: Point;
  /** The direction in degrees from the x axis, clockwise. */
  readonly degrees: number;
  readonly along: Point;
}

export function linkLaneBetween(from: Point, to: Point, radius: number, aside: number): LinkLane {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy) || 1;
  const along = { x: dx / length, y: dy / length };
  const start = radius + 9;
  const side = { x: -along.y * aside, y: along.x * aside };
  return {
    from: { x: from.x + along.x * start + side.x, y: from.y + along.y * start + side.y },
    to: { x: to.x - along.x * start + side.x, y: to.y - along.y * start + side.y },
    degrees: (Math.atan2(dy, dx) * 180) / Math.PI,
    along,
  };
}

export function pointOnLane({ from, to }: LinkLane, part: number): Point {
  return pointBetween(from, to, part);
}

export function pointBetween(from: Point, to: Point, part: number): Point {
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
}

/** A rectangle, such as the space that a text takes. */
export interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** The space that each node covers, with a margin around it. */
export function nodeBoxes({ positions, radius }: RingLayout, margin: number): readonly Box[] {
  const reach = radius + margin;
  return [...positions.values()].map(({ x, y }) => {
    return { left: x - reach, top: y - reach, width: 2 * reach, height: 2 * reach };
  });
}

export const badgeHeight = 19;

/** The space below each node that its badge may take. */
export function badgeRooms(layout: RingLayout): readonly Box[] {
  const width = layout.maxBadgeWidth;
  const height = 0.14 * layout.radius + 4 + badgeHeight;
  const all = width === 0 ? [] : [...layout.positions.values()];
  return all.map(({ x, y }) => ({ left: x - width / 2, top: y + layout.radius, width, height }));
}

export function overlaps(one: Box, other: Box): boolean {
  return (
    one.left < other.left + other.width &&
    other.left < one.left + one.width &&
    one.top < other.top + other.height &&
    other.top < one.top + one.height
  );
}

export function overlapsAny(box: Box, others: readonly Box[]): boolean {
  return others.some((other) => overlaps(box, other));
}

/**
 * The first position beside a message where its text covers nothing; null if there is none. The search
 * begins with the side `preferred`, where the text stood before.
 */
export function findFreeLabelPosition(
  message: Box,
  size: { readonly width: number; readonly height: number },
  taken: readonly Box[],
  space: { readonly width: number; readonly height: number },
  preferred = 0,
): { readonly box: Box; readonly side: number } | null {
  const { width, height } = size;
  const at = { x: message.left + message.width / 2, y: message.top + message.height / 2 };
  const away = { x: message.width / 2 + 9, y: message.height / 2 + 5 };
  const positions = [
    { left: at.x + away.x, top: at.y - height / 2 },
    { left: at.x - away.x - width, top: at.y - height / 2 },
    { left: at.x - width / 2, top: at.y - away.y - height },
    { left: at.x - width / 2, top: at.y + away.y },
    { left: at.x + away.x, top: at.y - away.y - height },
  ];
  for (let turn = 0; turn < positions.length; turn++) {
    const side = (preferred + turn) % positions.length;
    const position = positions[side] ?? { left: 0, top: 0 };
    const box = { ...position, width, height };
    const isInside =
      box.left >= 2 &&
      box.top >= 2 &&
      box.left + width <= space.width - 2 &&
      box.top + height <= space.height - 2;
    if (isInside && !overlapsAny(box, taken)) return { box, side };
  }
  return null;
}

/** The distance from a point to the line between two other points. */
export function distanceToSegment({ x, y }: Point, from: Point, to: Point): number {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = dx * dx + dy * dy || 1;
  const part = Math.max(0, Math.min(1, ((x - from.x) * dx + (y - from.y) * dy) / length));
  return Math.hypot(x - from.x - part * dx, y - from.y - part * dy);
}
