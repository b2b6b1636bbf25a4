import type { NodeId } from "../../raft/index.ts";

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
}

/** In a cluster with more nodes, the nodes have no text beside them. */
const mostInFull = 9;
/** In a ring with more nodes, the user could not tell them apart. */
export const mostInRing = 31;
/**
 * The least distance between two circles on the ring, without and with outlines around the sides of
 * a partition.
 */
const [gap, gapWithHulls] = [12, 32];

/**
 * Null if a ring does not fit; the page then shows only rows. `hasHulls` leaves room for the
 * outlines around the sides of a partition.
 */
export function ringLayout(
  ids: readonly NodeId[],
  width: number,
  height: number,
  hasHulls = false,
): RingLayout | null {
  const count = ids.length;
  if (count === 0 || count > mostInRing || width < 120 || height < 110) return null;
  const kind = count <= mostInFull ? "full" : "compact";
  const isFull = kind === "full";
  let radius = isFull ? (count <= 5 ? 29 : 25) : 20;
  // Room for two lines of text above the topmost node and below the lowest one, and for the ballots
  // around candidates.
  const more = hasHulls ? 18 : 0;
  const around = isFull ? { x: 40 + more / 3, y: 56 + more } : { x: 10, y: 10 };
  const isFlat = isFull && width > height * 1.5;
  if (isFlat) radius = Math.min(radius, 25);
  const reachY = Math.min(height / 2 - radius - (isFlat ? 48 + more : around.y), 200);
  const round = Math.min(width / 2 - radius - around.x, reachY);
  const reachX = isFlat ? Math.min(width / 2 - radius - 70, Math.max(reachY * 3.2, 170)) : round;
  const reach = { x: Math.max(reachX, 0), y: Math.max(isFlat ? reachY : round, 0) };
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
  const least = hasHulls && isFull ? gapWithHulls : gap;
  while (radius > 9 && apart < 2 * radius + least) radius--;
  if (apart < 2 * radius + 2) return null;
  return { radius, kind, centre, places };
}

/** The distance between the two neighbours on the ring that are closest to each other. */
function leastDistance(places: readonly Point[]): number {
  return places.reduce((least, { x, y }, at) => {
    const next = places[(at + 1) % places.length];
    if (next === undefined || places.length === 1) return least;
    return Math.min(least, Math.hypot(next.x - x, next.y - y));
  }, Infinity);
}

/**
 * One direction of a link. It is drawn a little to the right of travel, so that the two directions
 * do not overlap.
 */
export interface Lane {
  readonly from: Point;
  readonly to: Point;
  /** The direction in degrees from the x axis, clockwise. */
  readonly degrees: number;
  readonly along: Point;
}

export function laneOf(from: Point, to: Point, radius: number, aside: number): Lane {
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

export function pointOn({ from, to }: Lane, part: number): Point {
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
