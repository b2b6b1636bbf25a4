import type { NodeId } from "../../raft/index.ts";
import type { Board } from "./board.ts";

export interface Xy {
  readonly x: number;
  readonly y: number;
}

/** The room for the ring, in pixels. */
export interface RingRoom {
  readonly width: number;
  readonly height: number;
  /** Each node has its state and its buttons beside it. Otherwise they are in its row of the logs. */
  readonly isRoomy: boolean;
}

export interface RingPlan {
  readonly radius: number;
  readonly centre: Xy;
  readonly nodes: ReadonlyMap<NodeId, Xy>;
  /** By the key of the message. */
  readonly tokens: ReadonlyMap<string, Token>;
}

/** A waiting message in the picture: its shape, and behind the shape its number. */
export interface Token {
  readonly shape: Xy;
  readonly number: Xy;
  /** The arrow from the sender to the receiver. */
  readonly from: Xy;
  readonly to: Xy;
  readonly degrees: number;
}

export const tokenRadius = 10;
export const numberRadius = 9;

/** Where the nodes and the waiting messages are. The places of the nodes depend only on the room. */
export function ringPlan({ nodes, messages }: Board, room: RingRoom): RingPlan {
  const { width, height, isRoomy } = room;
  const count = nodes.length;
  const radius = Math.max(
    20,
    Math.min(isRoomy ? 38 : 32, height / (count > 5 ? 12 : count > 3 ? 9.5 : 8)),
  );
  const reach = radius * 1.16;
  const angles = nodes.map((_, at) => (2 * Math.PI * at) / count);
  const lowest = Math.max(0.01, ...angles.map((angle) => -Math.cos(angle)));
  const widest = Math.max(0.01, ...angles.map((angle) => Math.sin(angle)));
  const top = reach + (isRoomy ? 64 : 18);
  const bottom = reach + (isRoomy ? 22 : 18);
  const down = (height - top - bottom) / (1 + lowest);
  const across = Math.min(down * 1.6, (width / 2 - reach - (isRoomy ? 176 : 8)) / widest);
  const centre = { x: width / 2, y: top + down };
  const places = new Map(
    nodes.map(({ id }, at) => {
      const angle = angles[at] ?? 0;
      return [id, { x: centre.x + across * Math.sin(angle), y: centre.y - down * Math.cos(angle) }];
    }),
  );
  const taken = [...places.values()].map((at) => ({ at, radius: reach }));
  const tokens = new Map<string, Token>();
  for (const { key, from, to } of messages) {
    const [start, end] = [places.get(from), places.get(to)];
    if (start === undefined || end === undefined || from === to) continue;
    const token = freeToken(start, end, reach, taken, room);
    taken.push(
      { at: token.shape, radius: tokenRadius },
      { at: token.number, radius: numberRadius },
    );
    tokens.set(key, token);
  }
  return { radius, centre, nodes: places, tokens };
}

interface Disc {
  readonly at: Xy;
  readonly radius: number;
}

/** Messages keep to the right of their link, so that the two directions do not meet. */
const lane = 11;
/** The distances from the link to try. All but the first are for a link that is full. */
const sideways = [lane, 3 * lane, -lane, 5 * lane, -3 * lane, 7 * lane, -5 * lane];

/** The free place on a link that is nearest to the sender; if there is none, the least crowded place. */
function freeToken(
  start: Xy,
  end: Xy,
  reach: number,
  taken: readonly Disc[],
  room: RingRoom,
): Token {
  const length = Math.max(1, distance(start, end));
  const along = { x: (end.x - start.x) / length, y: (end.y - start.y) / length };
  const point = (ahead: number, aside: number) => ({
    x: start.x + along.x * ahead - along.y * aside,
    y: start.y + along.y * ahead + along.x * aside,
  });
  const gapAround = (at: Xy, radius: number) =>
    Math.min(
      Math.min(at.x, at.y, room.width - at.x, room.height - at.y) - radius,
      ...taken.map((disc) => distance(at, disc.at) - disc.radius - radius),
    );
  const behind = tokenRadius + numberRadius;
  const first = Math.min(length / 2, Math.max(reach + behind + numberRadius + 2, length * 0.36));
  const way = {
    from: point(reach, lane),
    to: point(length - reach - 2, lane),
    degrees: (Math.atan2(along.y, along.x) * 180) / Math.PI,
  };
  let best = { gap: Number.NEGATIVE_INFINITY, shape: start, number: start };
  for (const aside of sideways) {
    for (let ahead = first; ahead <= Math.max(first, length - reach); ahead += 4) {
      const [shape, number] = [point(ahead, aside), point(ahead - behind, aside)];
      const gap = Math.min(gapAround(shape, tokenRadius), gapAround(number, numberRadius));
      if (gap >= 1.5) return { ...way, shape, number };
      if (gap > best.gap) best = { gap, shape, number };
    }
  }
  return { ...way, shape: best.shape, number: best.number };
}

function distance(one: Xy, other: Xy): number {
  return Math.hypot(one.x - other.x, one.y - other.y);
}
