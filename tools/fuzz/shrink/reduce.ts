/**
 * Tries whether these items still fail. If so, returns the items that are left, which may be fewer.
 * Otherwise returns null.
 */
export type Attempt<T> = (items: readonly T[]) => readonly T[] | null;

/**
 * Delta debugging (Zeller and Hildebrandt, 2002): leaves out a half of the items, then a quarter and
 * so on, until no single one can be left out.
 */
export function reduce<T>(items: readonly T[], attempt: Attempt<T>): readonly T[] {
  let left = items;
  let size = Math.ceil(left.length / 2);
  while (left.length > 0) {
    const before = left.length;
    left = withoutPieces(left, size, attempt);
    if (size === 1 && left.length === before) break;
    // An item may have been needed only for one that is gone now, so the last round is repeated.
    size = Math.ceil(size / 2);
  }
  return left;
}

/**
 * Leaves out pieces of this size, from the end, because later items often depend on earlier ones.
 */
function withoutPieces<T>(items: readonly T[], size: number, attempt: Attempt<T>): readonly T[] {
  let left = items;
  let end = left.length;
  while (end > 0) {
    const start = Math.max(0, end - size);
    const fewer = attempt([...left.slice(0, start), ...left.slice(end)]);
    if (fewer !== null) left = fewer;
    end = Math.min(start, left.length);
  }
  return left;
}
