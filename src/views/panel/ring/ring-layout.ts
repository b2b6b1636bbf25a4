import type { NodeId } from "../../../raft/index.ts";

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Where the nodes stand in a space of a given size. */
export interface RingLayout {
  /** The radius of a node's circle. */
  readonly radius: number;
  /** `full` has text outside each node; `compact` has only what fits inside. */
  readonly kind: "full" | "compact";
  readonly centre: Point;
  readonly places: ReadonlyMap<NodeId, Point>;
  /** The field of each node's side of a partition. Empty while all nodes stand in one ring. */
  readonly fields: ReadonlyMap<NodeId, SideArea>;
}

/** The space of one side of a partition. */
export interface SideArea {
  readonly box: Box;
  readonly centre: Point;
}

/** In a cluster with more nodes, the nodes have no text beside them. */
const mostInFull = 9;
/** In a ring with more nodes, the user could not tell them apart. */
export const mostInRing = 31;
/** The least distance between two circles on the ring. */
const gap = 12;

/** In a low space, the nodes get the room that their texts would take. */
export function isLowRing(width: number, height: number): boolean {
  return height < (isFlatRing(width, height) ? 246 : 300);
}

function isFlatRing(width: number, height: number): boolean {
  return width > height * 1.5;
}

/** The size of the nodes of a cluster, if they have enough room. */
export function nodeSize(count: number): Pick<RingLayout, "kind" | "radius"> {
  if (count > mostInFull) return { kind: "compact", radius: 20 };
  return { kind: "full", radius: count <= 5 ? 29 : 25 };
}

/** Null if a ring does not fit; the page then shows only rows. */
export function ringLayout(
  ids: readonly NodeId[],
  width: number,
  height: number,
): RingLayout | null {
  const count = ids.length;
  if (count === 0 || count > mostInRing || width < 120 || height < 110) return null;
  const size = nodeSize(count);
  const { kind } = size;
  const isFull = kind === "full";
  const isFlat = isFull && isFlatRing(width, height);
  let radius = isFlat || isLowRing(width, height) ? Math.min(size.radius, 25) : size.radius;
  const reach = reachOf({ kind, radius }, isFlat, width, height);
  // A ring with an odd number of nodes reaches higher above its centre than below it, so the centre
  // moves down.
  const sink =
    isFull && count % 2 === 1 && count > 1 ? (reach.y * (1 - Math.cos(Math.PI / count))) / 2 : 0;
  const centre = { x: width / 2, y: height / 2 + sink };
  const places = new Map(
    ids.map((id, at): [NodeId, Point] => {
      if (count === 1) return [id, centre];
      const angle = -Math.PI / 2 + (at * 2 * Math.PI) / count;
      return [
        id,
        { x: centre.x + reach.x * Math.cos(angle), y: centre.y + reach.y * Math.sin(angle) },
      ];
    }),
  );
  const apart = leastDistance([...places.values()]);
  while (radius > 9 && apart < 2 * radius + gap) radius--;
  if (apart < 2 * radius + 2) return null;
  return { radius, kind, centre, places, fields: new Map() };
}

/** How far the middles of the nodes are from the centre of the ring, at most. */
function reachOf(
  { kind, radius }: Pick<RingLayout, "kind" | "radius">,
  isFlat: boolean,
  width: number,
  height: number,
): Point {
  const [wide, high] = [width / 2 - radius, height / 2 - radius];
  if (kind === "full" && isLowRing(width, height)) {
    return { x: Math.min(wide - 18, (high - 10) * 2.2), y: high - 10 };
  }
  // Room for two lines of text above the topmost node and below the lowest one, and for the ballots
  // around candidates.
  const around = kind === "full" ? { x: 40, y: isFlat ? 48 : 56 } : { x: 10, y: 10 };
  const y = Math.min(high - around.y, 200);
  if (isFlat) return { x: Math.min(wide - 70, Math.max(y * 3.2, 170)), y };
  const round = Math.max(0, Math.min(wide - around.x, y));
  return { x: round, y: round };
}

/** The distance between the two places that are closest to each other. */
export function leastDistance(places: readonly Point[]): number {
  const all = places.flatMap(({ x, y }, at) =>
    places.slice(at + 1).map((other) => Math.hypot(other.x - x, other.y - y)),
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

export function laneOf(from: Point, to: Point, radius: number, aside: number): LinkLane {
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

export function pointOn({ from, to }: LinkLane, part: number): Point {
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
}

/** A rectangle, such as the space that a text takes. */
export interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

export function overlaps(one: Box, other: Box): boolean {
  return (
    one.left < other.left + other.width &&
    other.left < one.left + one.width &&
    one.top < other.top + other.height &&
    other.top < one.top + one.height
  );
}

/**
 * The first place beside a message where its text covers nothing; null if there is none. The search
 * begins with the side `preferred`, where the text stood before.
 */
export function freePlace(
  at: Point,
  size: { readonly width: number; readonly height: number },
  taken: readonly Box[],
  space: { readonly width: number; readonly height: number },
  preferred = 0,
): { readonly box: Box; readonly side: number } | null {
  const { width, height } = size;
  const away = { x: 16, y: 11 };
  const places = [
    { left: at.x + away.x, top: at.y - height / 2 },
    { left: at.x - away.x - width, top: at.y - height / 2 },
    { left: at.x - width / 2, top: at.y - away.y - height },
    { left: at.x - width / 2, top: at.y + away.y },
  ];
  for (let turn = 0; turn < places.length; turn++) {
    const side = (preferred + turn) % places.length;
    const place = places[side] ?? { left: 0, top: 0 };
    const box = { ...place, width, height };
    const isInside =
      box.left >= 2 &&
      box.top >= 2 &&
      box.left + width <= space.width - 2 &&
      box.top + height <= space.height - 2;
    if (isInside && !taken.some((other) => overlaps(box, other))) return { box, side };
  }
  return null;
}

/** The distance from a point to the line between two other points. */
export function distance({ x, y }: Point, from: Point, to: Point): number {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = dx * dx + dy * dy || 1;
  const part = Math.max(0, Math.min(1, ((x - from.x) * dx + (y - from.y) * dy) / length));
  return Math.hypot(x - from.x - part * dx, y - from.y - part * dy);
}
