import { lastIndex, termAt, type Log, type LogIndex } from "../../raft/index.ts";

/**
 * The last index up to which two logs agree; 0 if they never do. If one log begins after a snapshot, its
 * earlier entries count as equal to those of the other log.
 *
 * Log Matching (§5.3) has a check of its own. So this function may assume that equal terms at one index mean
 * equal logs up to there, and it can use a binary search.
 */
export function lastAgreedIndex(one: Log, other: Log): LogIndex {
  const end = Math.min(lastIndex(one), lastIndex(other));
  let [low, high] = [Math.min(Math.max(one.start, other.start, 1) - 1, end), end];
  let middle = high;
  while (low < high) {
    if (termAt(one, middle) === termAt(other, middle)) low = middle;
    else high = middle - 1;
    middle = (low + high + 1) >> 1;
  }
  return low;
}

/**
 * Whether `log` lost entries that `before` held up to `index`. False if one of the logs no longer has these
 * entries, because then they cannot be compared.
 */
export function hasLostEntries(log: Log, before: Log, index: LogIndex): boolean {
  if (index < Math.max(log.start, before.start)) return false;
  return termAt(log, index) !== termAt(before, index);
}
