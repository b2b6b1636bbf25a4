import {
  distanceBetween,
  distanceToBox,
  distanceToLine,
  pointsAlong,
  type Rectangle,
  type Xy,
} from "./geometry.ts";

/** The arrow from the sender to the receiver. */
export interface MessageArrow {
  readonly from: Xy;
  readonly to: Xy;
  readonly degrees: number;
}

/** A waiting message in the picture. */
export interface MessageToken {
  readonly at: Xy;
  /** How many other messages of its link it stands for. */
  readonly others: number;
}

export const tokenRadius = 10;
/** How far the token behind it looks out, up and to the right, if a token stands for others. */
export const tokenStackOffset = 3;

/** The messages that wait on one arrow. */
interface Link {
  readonly arrow: MessageArrow;
  readonly keys: readonly string[];
}

interface Disc {
  readonly at: Xy;
  readonly radius: number;
}

/** The ring without its messages. */
interface Environment {
  readonly width: number;
  readonly height: number;
  /** How much the tokens are magnified. */
  readonly scale: number;
  readonly nodes: readonly Disc[];
  readonly buttons: readonly Rectangle[];
  /** A large ring stays clear even if a token lies where its arrow crosses another. */
  readonly mayCoverLines: boolean;
}

interface WantedToken extends Omit<MessageToken, "at"> {
  readonly key: string;
  readonly arrow: MessageArrow;
}

/**
 * The tokens for the last messages of each link, by their keys. A token lies on its own arrow and on nothing
 * else. A message that has no such place gets no token; the last links are served first.
 */
export function placeMessageTokens(
  links: readonly Link[],
  perLink: number,
  environment: Environment,
): ReadonlyMap<string, MessageToken> {
  const wanted = links.toReversed().flatMap(({ arrow, keys }) =>
    keys.slice(-perLink).map((key, index) => {
      return { key, arrow, others: index === 0 ? Math.max(0, keys.length - perLink) : 0 };
    }),
  );
  const placed = placedInOrder(wanted, environment, false);
  if (placed.size === wanted.length) return placed;
  // The tokens that have found no place choose first.
  const hasPosition = ({ key }: WantedToken) => Number(placed.has(key));
  const order = wanted.toSorted((one, other) => hasPosition(one) - hasPosition(other));
  const again = placedInOrder(order, environment, false);
  if (again.size === wanted.length) return again;
  return placedInOrder(wanted, environment, environment.mayCoverLines);
}

function placedInOrder(
  wanted: readonly WantedToken[],
  environment: Environment,
  mayCoverLines: boolean,
) {
  const arrows = [...new Set(wanted.map(({ arrow }) => arrow))];
  const taken = [...environment.nodes, ...arrows.map(headOf)];
  const tokens = new Map<string, MessageToken>();
  for (const token of wanted) {
    const { key, arrow, others } = token;
    const placeBeside = (lines: readonly MessageArrow[]) =>
      positionsOn(arrow).find((at) =>
        isFree(discOf(at, token, environment), taken, lines, environment),
      );
    const at =
      placeBeside(arrows.filter((each) => each !== arrow)) ??
      (mayCoverLines ? placeBeside([]) : undefined);
    if (at === undefined) continue;
    taken.push(discOf(at, token, environment));
    tokens.set(key, { at, others });
  }
  return tokens;
}

function headOf({ from, to }: MessageArrow): Disc {
  return { at: pointsAlong(to, from)(5, 0), radius: 5 };
}

/** How far to the right of its arrow a token may stand. At the last distance it still touches the arrow. */
const shifts = [0, 4, -4, 8, -8, 11];

/** The shares of the way, from the best one on. Nearer to the sender, the tokens of its links would form a heap. */
const steps = Array.from({ length: 32 }, (_, at) => at / 32).toSorted(
  (one, other) => Math.abs(one - 0.4) - Math.abs(other - 0.4),
);

/** From the best position on. */
function positionsOn({ from, to }: MessageArrow): readonly Xy[] {
  const [length, point] = [distanceBetween(from, to), pointsAlong(from, to)];
  return shifts.flatMap((shift) => steps.map((step) => point(length * step, shift)));
}

/** The free pixels that a token wants around it. */
const minGap = 2;

function isFree(
  { at, radius }: Disc,
  taken: readonly Disc[],
  lines: readonly MessageArrow[],
  { width, height, buttons }: Environment,
): boolean {
  const room = radius + minGap;
  return (
    Math.min(at.x, at.y, width - at.x, height - at.y) >= room &&
    taken.every((disc) => distanceBetween(at, disc.at) >= disc.radius + room) &&
    buttons.every((box) => distanceToBox(at, box) >= room) &&
    lines.every(({ from, to }) => distanceToLine(at, from, to) >= room)
  );
}

function discOf({ x, y }: Xy, { others }: WantedToken, { scale }: Environment): Disc {
  const shift = others > 0 ? tokenStackOffset / 2 : 0;
  return {
    at: { x: x + shift * scale, y: y - shift * scale },
    radius: (tokenRadius + shift * Math.SQRT2) * scale,
  };
}
