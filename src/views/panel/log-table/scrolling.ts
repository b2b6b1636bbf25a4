import type { LogIndex } from "../../../raft/index.ts";

export interface ScrollState {
  /** The first visible index; null follows the end of the logs. */
  readonly first: LogIndex | null;
  readonly last: LogIndex;
  /** How many columns fit. */
  readonly fit: number;
}

/**
 * The first visible index after scrolling by `by` columns. At the end of the logs it is null, which
 * follows the end.
 */
export function firstIndexAfterScroll(
  { first, last, fit }: ScrollState,
  by: number,
): LogIndex | null {
  const end = Math.max(1, last - fit + 1);
  const wanted = Math.max(1, (first ?? end) + by);
  return wanted >= end ? null : wanted;
}

/**
 * A position in the log table. Row -1 holds the heads of the columns; an index of null is the label of a
 * row.
 */
export interface LogTablePosition {
  readonly row: number;
  readonly index: LogIndex | null;
}

/** The position to which a key leads; null if it leads nowhere. */
export function positionAfterKey(
  key: string,
  { row, index }: LogTablePosition,
  size: {
    readonly rows: number;
    readonly first: LogIndex;
    readonly last: LogIndex;
    readonly columns: number;
  },
): LogTablePosition | null {
  const { rows, first, last, columns } = size;
  const inside = (wanted: LogIndex) => Math.max(1, Math.min(last, wanted));
  const toRow = (wanted: number) => ({ row: Math.max(-1, Math.min(rows - 1, wanted)), index });
  if (last === 0 && index !== null) return null;
  switch (key) {
    case "ArrowUp":
      return index === null ? { row: Math.max(0, row - 1), index } : toRow(row - 1);
    case "ArrowDown":
      return toRow(row + 1);
    case "ArrowLeft":
      if (index === null) return null;
      return index === first && row >= 0 && first === 1
        ? { row, index: null }
        : { row, index: inside(index - 1) };
    case "ArrowRight":
      return last === 0 ? null : { row, index: index === null ? first : inside(index + 1) };
    case "PageUp":
      return { row, index: inside((index ?? first) - columns) };
    case "PageDown":
      return { row, index: inside((index ?? first) + columns) };
    case "Home":
      return row >= 0 ? { row, index: null } : { row, index: 1 };
    case "End":
      return last === 0 ? null : { row, index: last };
    default:
      return null;
  }
}
