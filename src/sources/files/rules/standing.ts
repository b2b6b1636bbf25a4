import type { LogDocument } from "../documents/documents.ts";
import type { Judgement } from "./judgement.ts";
import { entryOf } from "../documents/log-shape.ts";

/**
 * What the files show about an entry:
 *
 * - `committed`: the entry is known to be committed;
 * - `stale`: another entry at the same index is known to be committed, so a leader will replace this one;
 * - `conflict`: another log holds another entry at the same index, and either may stay. The entry with the
 *   newer term does not always win (Figure 8);
 * - `uncommitted`: the files show some committed entries, but this entry is not among them;
 * - `unknown`: the files do not show any committed entry.
 */
export type StoredEntryStanding = "committed" | "stale" | "conflict" | "uncommitted" | "unknown";

export function storedStandingOf(
  log: LogDocument,
  index: number,
  judgement: Judgement,
): StoredEntryStanding {
  const { commitment, differences } = judgement;
  if ((commitment.known.get(log)?.index ?? 0) >= index) return "committed";
  const difference = differences.get(index);
  if (difference !== undefined && entryOf(log.shape, index) !== undefined) {
    const others = difference.versions.filter((version) => !version.logs.includes(log));
    const isBeaten = others.some(({ logs }) =>
      logs.some((other) => (commitment.known.get(other)?.index ?? 0) >= index),
    );
    return isBeaten ? "stale" : "conflict";
  }
  return commitment.witnesses.length > 0 ? "uncommitted" : "unknown";
}
