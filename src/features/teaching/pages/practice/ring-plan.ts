import type { NodeId } from "../../../../raft/index.ts";
import type { Board, BoardMessage } from "./board.ts";
import { distanceBetween, pointsAlong, type Rectangle, type Xy } from "./geometry.ts";
import { placeMessageTokens, type MessageArrow, type MessageToken } from "./token-positions.ts";

/** What each node has beside it in the ring. The rest is in its row of the logs. */
export type NodeSideContent = "stateAndMoves" | "moves" | "nothing";

/** The room for the ring, in pixels. */
export interface RingSpace {
  readonly width: number;
  readonly height: number;
  readonly beside: NodeSideContent;
}

export interface RingPlan {
  readonly radius: number;
  /** How much the tokens are magnified. */
  readonly scale: number;
  readonly centre: Xy;
  readonly nodes: ReadonlyMap<NodeId, Xy>;
  /** Where the buttons of each node are, if the nodes have only their moves beside them. */
  readonly buttons: ReadonlyMap<NodeId, ButtonArea>;
  /** By the key of the message. */
  readonly arrows: ReadonlyMap<string, MessageArrow>;
  /** The keys of the last messages of each link. Their arrows are drawn, and only they can have a token. */
  readonly inFront: ReadonlySet<string>;
  readonly tokens: ReadonlyMap<string, MessageToken>;
}

export interface ButtonArea extends Rectangle {
  /** In a corner, the buttons stand one above the other. */
  readonly side: "row" | "corner";
}

/** The height of a row of buttons, with its gap. */
const buttonRow = 27;
const cornerWidth = 74;
const widestRow = 200;

/**
 * Where the nodes and the waiting messages are. The positions of the nodes depend only on the room. If a link has
 * no room for all its messages, the last ones in the board's list get the tokens.
 */
export function ringPlan({ nodes, messages }: Board, room: RingSpace): RingPlan {
  const { width, height, beside } = room;
  const isRoomy = beside === "stateAndMoves";
  const count = nodes.length;
  const radius = Math.max(
    22,
    Math.min(isRoomy ? 40 : 32, height / (count > 3 ? 12 : beside === "moves" ? 9.5 : 8)),
  );
  const reach = radius * 1.16;
  const angles = nodes.map((_, at) => (2 * Math.PI * at) / count);
  const lowest = Math.max(0.01, ...angles.map((angle) => -Math.cos(angle)));
  const widest = Math.max(0.01, ...angles.map((angle) => Math.sin(angle)));
  const margin = (beside === "moves" ? reach : radius * 1.3) + 1;
  const { above, below, aside } = roomAround(room, count);
  const top = margin + above;
  const bottom = margin + below;
  const down = (height - top - bottom) / (1 + lowest);
  const across = Math.min(down * 2, (width / 2 - radius * 1.3 - 1 - aside) / widest);
  const centre = { x: width / 2, y: top + down };
  const positions = new Map(
    nodes.map(({ id }, at) => {
      const angle = angles[at] ?? 0;
      // In a flat ring of five, the arrows from the sides to the lower nodes would be too short for a token.
      const isDrawnIn = count === 5 && !isRoomy && Math.cos(angle) < 0;
      const offset = across * Math.sin(angle) * (isDrawnIn ? 0.76 : 1);
      return [id, { x: centre.x + offset, y: centre.y - down * Math.cos(angle) }];
    }),
  );
  const buttons = new Map<NodeId, ButtonArea>();
  if (beside === "moves") {
    for (const [id, at] of positions) buttons.set(id, buttonRoomAt(at, centre, reach, room));
  }
  const scale = isRoomy ? (count > 3 ? 1.1 : 1.25) : 1;
  const arrows = new Map<string, MessageArrow>();
  for (const { key, from, to } of messages) {
    const [start, end] = [positions.get(from), positions.get(to)];
    if (start && end && from !== to) arrows.set(key, arrowBetween(start, end, reach, scale));
  }
  const perLink = isRoomy && count <= 3 ? 2 : 1;
  const links = [...new Set(messages.map(linkOf).toReversed())].toReversed().flatMap((link) => {
    const keys = messages.filter((each) => linkOf(each) === link).map(({ key }) => key);
    const arrow = arrows.get(keys[0] ?? "");
    return arrow === undefined ? [] : [{ arrow, keys }];
  });
  const inFront = new Set(links.flatMap(({ keys }) => keys.slice(-perLink)));
  const tokens = placeMessageTokens(links, perLink, {
    width,
    height,
    scale,
    nodes: [...positions.values()].map((at) => ({ at, radius: reach })),
    buttons: [...buttons.values()],
    mayCoverLines: isRoomy,
  });
  return { radius, scale, centre, nodes: positions, buttons, arrows, inFront, tokens };
}

/** The room around the ring for what its nodes have beside them. */
function roomAround({ beside, width }: RingSpace, nodes: number) {
  if (beside === "stateAndMoves") return { above: 14, below: nodes > 3 ? 30 : 54, aside: 132 };
  if (beside === "nothing") return { above: 0, below: 0, aside: 0 };
  const rows = nodes > 3 ? 1 : width < 305 ? 3 : 2;
  return { above: buttonRow, below: rows * buttonRow, aside: 0 };
}

/** The nodes of the upper half have their buttons above them, and the others below them. */
function buttonRoomAt({ x, y }: Xy, centre: Xy, reach: number, room: RingSpace): ButtonArea {
  const { width, height } = room;
  const [isMiddle, isLeft] = [Math.abs(x - centre.x) < 1, x < centre.x];
  if (y > centre.y + 1) {
    const below = { y: y + reach + 3, height: height - y - reach - 3 };
    if (isMiddle) return { ...below, side: "row", x: 0, width };
    const half = Math.min(width / 2 - 3, widestRow);
    const [min, max] = isLeft ? [0, width / 2 - 3 - half] : [width / 2 + 3, width - half];
    return { ...below, side: "row", x: Math.max(min, Math.min(max, x - half / 2)), width: half };
  }
  if (isMiddle) return { side: "row", x: 0, y: 0, width, height: buttonRow - 2 };
  const left = Math.max(0, Math.min(width - cornerWidth, x - cornerWidth / (isLeft ? 1.4 : 3.5)));
  const high = 2 * buttonRow - 3;
  return { side: "corner", x: left, y: y - reach - 6 - high, width: cornerWidth, height: high };
}

function linkOf({ from, to }: BoardMessage): string {
  return JSON.stringify([from, to]);
}

/** Messages keep to the right of their link, so that the two directions do not meet. */
const lane = 7;

function arrowBetween(start: Xy, end: Xy, reach: number, scale: number): MessageArrow {
  const point = pointsAlong(start, end);
  return {
    from: point(reach, lane * scale),
    to: point(distanceBetween(start, end) - reach - 2, lane * scale),
    degrees: (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI,
  };
}
