import { invariant } from "../../raft/index.ts";
import { isAnswered, type SearchMove } from "./moves.ts";
import type { InternedValue, ValueTable } from "./value-table.ts";

/** How the moves of a history use one of the values that occur in responses. */
interface ValueUsage {
  /** How many waiting moves need exactly this value. */
  needing: number;
  /** How many remaining moves set the value to this text, or to the beginning of this text. */
  leading: number;
  /** How many moves of the history change exactly this value into another. */
  changing: number;
  /** The latest call of a move that only reads this value. */
  lastRead: number;
}

/** Tells which values are still needed, while moves take effect and are taken back. */
export class ValueUsageTracker {
  readonly #byNumber: readonly ValueUsage[];

  constructor(moves: readonly SearchMove[], values: ValueTable) {
    this.#byNumber = Array.from({ length: values.count }, () => {
      return { needing: 0, leading: 0, changing: 0, lastRead: Number.NEGATIVE_INFINITY };
    });
    for (const move of moves) {
      this.add(move, move.endless === null ? 1 : Number.POSITIVE_INFINITY);
      if (move.needs === null) continue;
      const usage = this.#of(move.needs);
      if (move.sets !== null) usage.changing++;
      else usage.lastRead = Math.max(usage.lastRead, move.call);
    }
  }

  /**
   * Adds `count` to the number of remaining moves that are like this one. `count` may be negative.
   */
  add(move: SearchMove, count: number): void {
    if (move.needs !== null && isAnswered(move)) this.#of(move.needs).needing += count;
    if (move.sets === null) return;
    for (let at = move.sets.start; at < move.sets.end; at++) {
      const usage = this.#byNumber[at];
      if (usage !== undefined) usage.leading += count;
    }
  }

  /** Whether a move needs this value or may still change it. Valid only if no text is appended. */
  isNeeded(value: InternedValue): boolean {
    const { needing, changing } = this.#of(value);
    return needing > 0 || changing > 0;
  }

  /**
   * Whether all moves that need this value only read it and were called by `time`. Valid only if no
   * text is appended.
   */
  isReadBy(value: InternedValue, time: number): boolean {
    const { changing, lastRead } = this.#of(value);
    return changing === 0 && lastRead <= time;
  }

  /** Whether a move needs this value, or a value that it can grow into. */
  isPromising({ start, end }: InternedValue): boolean {
    return this.#some(start, end, ({ needing, changing }) => needing > 0 || changing > 0);
  }

  /**
   * Whether the step from `value` to `next` makes a value unreachable that a waiting move still
   * needs.
   */
  isGivenUp(value: InternedValue, next: InternedValue): boolean {
    const isLost = ({ needing, leading }: ValueUsage): boolean => needing > 0 && leading === 0;
    return (
      this.#some(value.start, Math.min(value.end, next.start), isLost) ||
      this.#some(Math.max(value.start, next.end), value.end, isLost)
    );
  }

  #of({ start }: InternedValue): ValueUsage {
    const usage = this.#byNumber[start];
    invariant(usage !== undefined, "every value has a number");
    return usage;
  }

  #some(start: number, end: number, holds: (usage: ValueUsage) => boolean): boolean {
    for (let at = start; at < end; at++) {
      const usage = this.#byNumber[at];
      if (usage !== undefined && holds(usage)) return true;
    }
    return false;
  }
}
