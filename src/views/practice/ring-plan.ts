import type { NodeId } from "../../raft/index.ts";
import type { Board, BoardMessage } from "./board.ts";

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
  /** How much the tokens are magnified. */
  readonly scale: number;
  readonly centre: Xy;
  readonly nodes: ReadonlyMap<NodeId, Xy>;
  /** By the key of the message. Each message has a way, and only the last ones of a link have a token. */
  readonly ways: ReadonlyMap<string, MessageWay>;
  readonly tokens: ReadonlyMap<string, MessageToken>;
}

/** The arrow from the sender to the receiver. */
export interface MessageWay {
  readonly from: Xy;
  readonly to: Xy;
  readonly degrees: number;
}

/** A waiting message in the picture: its number, and beside the number its term or the count of others. */
export interface MessageToken {
  readonly at: Xy;
  /** How many other messages of its link it stands for. */
  readonly others: number;
  /** False if it has room only for the number, because so many messages wait. */
  readonly isLong: boolean;
}

/** The radius of a token's round ends. */
export const tokenRadius = 10;
/** The distance between the middles of a number and of its term. */
export const tokenLength = 19;

/** The room around the ring for what its nodes have beside them. */
const roomBeside = {
  stateAndMoves: { above: 14, below: 30, aside: 132 },
  moves: { above: 24, below: 52, aside: 0 },
  nothing: { above: 0, below: 0, aside: 0 },
};

/**
 * Where the nodes and the waiting messages are. The places of the nodes depend only on the room. If a link has
 * no room for all its messages, the last ones in the board's list get the tokens.
 */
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
  const scale = isRoomy ? (count > 3 ? 1.1 : 1.25) : 1;
  const perLink = isRoomy && count <= 3 ? 2 : 1;
  const links = [...new Set(messages.map(linkOf))].map((link) =>
    messages.filter((each) => linkOf(each) === link),
  );
  const shown = links.reduce((sum, link) => sum + Math.min(link.length, perLink), 0);
  const hasTerms = shown <= (isRoomy ? (count > 3 ? 7 : 12) : 4);
  const ways = new Map<string, MessageWay>();
  for (const { key, from, to } of messages) {
    const [start, end] = [places.get(from), places.get(to)];
    if (start && end && from !== to) ways.set(key, wayBetween(start, end, reach, scale));
  }
  const taken = [
    ...[...places.values()].map((at) => ({ at, radius: reach })),
    ...[...ways.values()].map(({ to }) => ({ at: to, radius: 6 })),
  ];
  const ground = { ...room, scale, taken };
  const tokens = new Map<string, MessageToken>();
  // The long tokens of piles choose their places first.
  for (const link of links.toSorted((one, other) => other.length - one.length)) {
    for (const [place, { key }] of link.slice(-perLink).entries()) {
      const way = ways.get(key);
      if (way === undefined) continue;
      const others = place === 0 ? Math.max(0, link.length - perLink) : 0;
      const isLong = hasTerms || others > 0;
      const at = freePlaceOn(way, isLong, ground);
      taken.push(...discsOfToken(at, isLong, ground));
      tokens.set(key, { at, others, isLong });
    }
  }
  return { radius, scale, centre, nodes: places, ways, tokens };
}

function linkOf({ from, to }: BoardMessage): string {
  return JSON.stringify([from, to]);
}

/** Messages keep to the right of their link, so that the two directions do not meet. */
const lane = 8;

function wayBetween(start: Xy, end: Xy, reach: number, scale: number): MessageWay {
  const point = pointsAlong(start, end);
  return {
    from: point(reach, lane * scale),
    to: point(distance(start, end) - reach - 2, lane * scale),
    degrees: (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI,
  };
}

interface Disc {
  readonly at: Xy;
  readonly radius: number;
}

interface Ground extends RingRoom {
  readonly scale: number;
  /** The nodes, the heads of the arrows, and the tokens that have their places already. */
  readonly taken: readonly Disc[];
}

/** How far to the right of its arrow a token may stand. All but the first are for a link that is full. */
const shifts = [4, 12, -4, 20, -12, 30, -30];

/**
 * The free place that is nearest to a third of the way; if there is none, the least crowded place. Nearer to
 * the sender, the tokens of its links would form a heap.
 */
function freePlaceOn({ from, to }: MessageWay, isLong: boolean, ground: Ground): Xy {
  const { width, height, taken } = ground;
  const length = distance(from, to);
  const point = pointsAlong(from, to);
  const gapAround = ({ at, radius }: Disc) =>
    taken.reduce(
      (gap, disc) => Math.min(gap, distance(at, disc.at) - disc.radius),
      Math.min(at.x, at.y, width - at.x, height - at.y),
    ) - radius;
  const steps = Array.from({ length: 24 }, (_, at) => at / 24).toSorted(
    (one, other) => Math.abs(one - 1 / 3) - Math.abs(other - 1 / 3),
  );
  let best = { at: from, gap: Number.NEGATIVE_INFINITY };
  for (const shift of shifts) {
    for (const step of steps) {
      const at = point(length * step, shift);
      const gap = Math.min(...discsOfToken(at, isLong, ground).map(gapAround));
      if (gap >= 3) return at;
      if (gap > best.gap) best = { at, gap };
    }
  }
  return best.at;
}

function discsOfToken({ x, y }: Xy, isLong: boolean, { scale }: Ground): readonly Disc[] {
  const middles = isLong ? [-tokenLength / 2, tokenLength / 2] : [0];
  return middles.map((dx) => ({ at: { x: x + dx * scale, y }, radius: tokenRadius * scale }));
}

/** Finds a point by how far it is ahead of the start, and how far to the right of the line. */
function pointsAlong(start: Xy, end: Xy): (ahead: number, aside: number) => Xy {
  const length = Math.max(1, distance(start, end));
  const along = { x: (end.x - start.x) / length, y: (end.y - start.y) / length };
  return (ahead, aside) => ({
    x: start.x + along.x * ahead - along.y * aside,
    y: start.y + along.y * ahead + along.x * aside,
  });
}

function distance(one: Xy, other: Xy): number {
  return Math.hypot(one.x - other.x, one.y - other.y);
}
