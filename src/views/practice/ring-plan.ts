import type { NodeId } from "../../raft/index.ts";
import type { Board } from "./board.ts";

export interface Xy {
  readonly x: number;
  readonly y: number;
}

/** What each node has beside it in the ring. The rest is in its row of the logs. */
export type Beside = "stateAndMoves" | "moves" | "nothing";

/** The room for the ring, in pixels. */
export interface RingRoom {
  readonly width: number;
  readonly height: number;
  readonly beside: Beside;
}

export interface RingPlan {
  readonly radius: number;
  /** How much the signs of the messages are magnified. */
  readonly scale: number;
  readonly centre: Xy;
  readonly nodes: ReadonlyMap<NodeId, Xy>;
  /** By the key of the message. */
  readonly tokens: ReadonlyMap<string, MessageToken>;
}

/** A waiting message in the picture: its shape, and behind the shape its number. */
export interface MessageToken {
  /** Null if so many messages wait that there is room only for their numbers. */
  readonly shape: Xy | null;
  readonly number: Xy;
  /** The arrow from the sender to the receiver. */
  readonly from: Xy;
  readonly to: Xy;
  readonly degrees: number;
}

/** The radius of a token's round ends. */
export const tokenRadius = 11;
/** The distance between the middles of a number and of its shape. */
export const tokenLength = 17;

/** The room around the ring for what its nodes have beside them. */
const roomBeside = {
  stateAndMoves: { above: 14, below: 30, aside: 150 },
  moves: { above: 24, below: 52, aside: 0 },
  nothing: { above: 0, below: 0, aside: 0 },
};

/** Where the nodes and the waiting messages are. The places of the nodes depend only on the room. */
export function ringPlan({ nodes, messages }: Board, room: RingRoom): RingPlan {
  const { width, height, beside } = room;
  const isRoomy = beside === "stateAndMoves";
  const count = nodes.length;
  const radius = Math.max(
    20,
    Math.min(isRoomy ? 40 : 32, height / (count > 3 ? 12 : beside === "moves" ? 10 : 8)),
  );
  const reach = radius * 1.16;
  const angles = nodes.map((_, at) => (2 * Math.PI * at) / count);
  const lowest = Math.max(0.01, ...angles.map((angle) => -Math.cos(angle)));
  const widest = Math.max(0.01, ...angles.map((angle) => Math.sin(angle)));
  const margin = radius * 1.3 + 1;
  const { above, below, aside } = roomBeside[beside];
  const top = margin + above;
  const bottom = margin + below;
  const down = (height - top - bottom) / (1 + lowest);
  const across = Math.min(down * 1.7, (width / 2 - margin - aside) / widest);
  const centre = { x: width / 2, y: top + down };
  const places = new Map(
    nodes.map(({ id }, at) => {
      const angle = angles[at] ?? 0;
      return [id, { x: centre.x + across * Math.sin(angle), y: centre.y - down * Math.cos(angle) }];
    }),
  );
  const scale = isRoomy ? (count > 3 ? 1.1 : 1.3) : 1;
  const hasShapes =
    mostOnOneLink(messages) <= (count > 3 ? 2 : 4) + (isRoomy ? 1 : 0) &&
    messages.length <= (isRoomy ? 12 : 8);
  const taken = [...places.values()].map((at) => ({ at, radius: reach }));
  const tokens = new Map<string, MessageToken>();
  for (const { key, from, to } of messages) {
    const [start, end] = [places.get(from), places.get(to)];
    if (start === undefined || end === undefined || from === to) continue;
    const token = freeToken(start, end, { ...room, reach, scale, taken, hasShapes });
    taken.push({ at: token.number, radius: tokenRadius * scale });
    if (token.shape !== null) taken.push({ at: token.shape, radius: tokenRadius * scale });
    tokens.set(key, token);
  }
  return { radius, scale, centre, nodes: places, tokens };
}

function mostOnOneLink(messages: Board["messages"]): number {
  const counts = new Map<string, number>();
  for (const { from, to } of messages) {
    const link = JSON.stringify([from, to].toSorted());
    counts.set(link, (counts.get(link) ?? 0) + 1);
  }
  return Math.max(0, ...counts.values());
}

interface Ground extends RingRoom {
  /** How far a node's shape reaches from its middle. */
  readonly reach: number;
  readonly scale: number;
  readonly hasShapes: boolean;
  /** The nodes, and the messages that have their places already. */
  readonly taken: readonly { readonly at: Xy; readonly radius: number }[];
}

/** Messages keep to the right of their link, so that the two directions do not meet. */
const lane = 11.5;
/** The lanes to try. All but the first are for a link that is full. */
const lanes = [1, 3, -1, 5, -3, 7, -5];

/** The free place on a link that is nearest to the sender; if there is none, the least crowded place. */
function freeToken(start: Xy, end: Xy, ground: Ground): MessageToken {
  const { width, height, reach, scale, hasShapes, taken } = ground;
  const length = Math.max(1, distance(start, end));
  const along = { x: (end.x - start.x) / length, y: (end.y - start.y) / length };
  const point = (ahead: number, aside: number) => ({
    x: start.x + along.x * ahead - along.y * aside * lane * scale,
    y: start.y + along.y * ahead + along.x * aside * lane * scale,
  });
  const gapAround = (at: Xy, radius: number) =>
    taken.reduce(
      (gap, disc) => Math.min(gap, distance(at, disc.at) - disc.radius),
      Math.min(at.x, at.y, width - at.x, height - at.y),
    ) -
    radius * scale;
  const way = {
    from: point(reach, 1),
    to: point(length - reach - 2, 1),
    degrees: (Math.atan2(along.y, along.x) * 180) / Math.PI,
  };
  const nearest = reach + tokenRadius * scale + (hasShapes ? length / 10 : 0);
  const first = Math.min(nearest, length / 2);
  let best: MessageToken = { ...way, number: start, shape: null };
  let widestGap = Number.NEGATIVE_INFINITY;
  for (const aside of lanes) {
    for (let ahead = first; ahead <= Math.max(first, length - reach - 2 * lane); ahead += 3) {
      const number = point(ahead, aside);
      const shape = hasShapes ? point(ahead + tokenLength * scale, aside) : null;
      const gap = Math.min(
        gapAround(number, tokenRadius),
        shape === null ? length : gapAround(shape, tokenRadius),
      );
      if (gap >= 0.5) return { ...way, number, shape };
      if (gap > widestGap) [widestGap, best] = [gap, { ...way, number, shape }];
    }
  }
  return best;
}

function distance(one: Xy, other: Xy): number {
  return Math.hypot(one.x - other.x, one.y - other.y);
}
