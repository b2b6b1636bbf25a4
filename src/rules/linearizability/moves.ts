import { partitionPoint, type InternedValue } from "./value-table.ts";

/** An operation as the search sees it. */
export interface SearchMove {
  readonly call: number;
  /**
   * Infinity if the outcome is unknown: the move may take effect at any time after its call, or
   * never.
   */
  readonly ret: number;
  /**
   * For a move that may take effect again and again: the end of that time. Null for other moves.
   */
  readonly endless: number | null;
  /** The only value on which the move can take effect; null if any value will do. */
  readonly needs: InternedValue | null;
  /** The only value on which the move cannot take effect; null if there is none. */
  readonly avoids: InternedValue | null;
  /**
   * The value that the move sets, or the text that it appends. Both are null if the value stays as
   * it is.
   */
  readonly sets: InternedValue | null;
  readonly appends: string | null;
}

/** The members of a move that changes nothing and can take effect on any value. */
export const noOpMoveFields = {
  endless: null,
  needs: null,
  avoids: null,
  sets: null,
  appends: null,
};

/**
 * A move that was answered and must still take effect. Such moves are linked in the order of their
 * calls.
 */
export class PendingMove {
  readonly kind = "waiting";
  readonly move: SearchMove;
  /** Its position in the order of the calls. */
  readonly id: number;
  before: PendingMove = this;
  after: PendingMove = this;
  isTaken = false;

  constructor(move: SearchMove, id: number) {
    this.move = move;
    this.id = id;
  }

  takeOut(): void {
    this.isTaken = true;
    this.before.after = this.after;
    this.after.before = this.before;
  }

  /** Undoes `takeOut`. Moves that were taken out later must be put back first. */
  putBack(): void {
    this.isTaken = false;
    this.before.after = this;
    this.after.before = this;
  }
}

/**
 * Moves of unknown outcome that do the same. It does not matter which of them takes effect, so the
 * oldest goes first.
 */
export interface OptionalMoveGroup {
  readonly kind: "spares";
  readonly move: SearchMove;
  readonly calls: readonly number[];
  /** For endless moves: the latest time at which any move up to this position may take effect. */
  readonly untils: readonly number[];
  /** The position of their first bit in a set of optional moves. */
  readonly firstBit: number;
  used: number;
}

/**
 * Whether one of the optional moves can take effect next. It must have been called by `end`.
 *
 * `latest` is the latest call among the answered moves that have changed the value. An endless move
 * whose time ended before `latest` is too late.
 */
export function hasAvailableMove(group: OptionalMoveGroup, end: number, latest: number): boolean {
  const { move, calls, untils, used } = group;
  if (move.endless === null) return (calls[used] ?? Number.POSITIVE_INFINITY) <= end;
  const called = partitionPoint((at) => (calls[at] ?? 0) <= end, 0, calls.length);
  return called > 0 && (untils[called - 1] ?? latest) >= latest;
}

export function isAnswered({ ret }: SearchMove): boolean {
  return ret !== Number.POSITIVE_INFINITY;
}

export function changesValue({ sets, appends }: SearchMove): boolean {
  return sets !== null || appends !== null;
}

export function haveSameEffect(one: SearchMove, other: SearchMove): boolean {
  return one.needs === other.needs && one.sets === other.sets && one.appends === other.appends;
}

/**
 * Links the moves in a ring. Returns the marker that stands before the first move and after the
 * last.
 */
export function linkMovesInRing(all: readonly PendingMove[]): PendingMove {
  const ends = new PendingMove({ ...noOpMoveFields, call: 0, ret: 0 }, -1);
  let last = ends;
  for (const each of [...all, ends]) {
    last.after = each;
    each.before = last;
    last = each;
  }
  return ends;
}

/** Groups the moves that do the same. `moves` must be in the order of their calls. */
export function groupOptionalMoves(moves: readonly SearchMove[]): readonly OptionalMoveGroup[] {
  const same = Map.groupBy(
    moves,
    ({ endless, needs, sets, appends }) =>
      `${endless === null} ${needs?.id} ${sets?.id} ${appends}`,
  );
  let firstBit = 0;
  return [...same.values()].flatMap((group): readonly OptionalMoveGroup[] => {
    const [move] = group;
    if (move === undefined) return [];
    const calls = group.map(({ call }) => call);
    let until = Number.NEGATIVE_INFINITY;
    const untils = group.map(({ endless }) => (until = Math.max(until, endless ?? until)));
    firstBit += calls.length;
    return [{ kind: "spares", move, calls, untils, firstBit: firstBit - calls.length, used: 0 }];
  });
}
