import type { SnapshotEnd } from "../../file-text/index.ts";
import {
  anyContent,
  type LogSyntax,
  type StoredEntryLine,
  type StoredLogLine,
} from "./log-line.ts";

/** What is known of a log as a whole. */
export interface LogShape {
  /**
   * The entries before the first line that cannot be read or has an unexpected index. The indexes of these
   * entries are sure. A line that cannot be read may stand for two entries or for none, so later entries are
   * not compared with other logs.
   */
  readonly entries: readonly StoredEntryLine[];
  /** The index of the first entry. */
  readonly firstIndex: number;
  /** True if every line is in `entries`. Only blank last lines, or one that was cut off, may be missing. */
  readonly isWhole: boolean;
  /** True if raftos wrote the log with MessagePack, its default. Such a log cannot be read as text. */
  readonly isPacked: boolean;
  /** True if most of the first entries do not have the form of raftos. */
  readonly isForeign: boolean;
  /** The highest term in `entries`. `lastTermLine` is the first line with this term. */
  readonly lastTerm: number;
  readonly lastTermLine: number;
}

/** Entries without an index are counted from the end of the `snapshot`. */
export function computeLogShape(
  lines: readonly StoredLogLine[],
  syntax: LogSyntax,
  snapshot?: SnapshotEnd,
): LogShape {
  const entries: StoredEntryLine[] = [];
  let lastTerm = 0;
  let lastTermLine = 0;
  const { firstIndex, hasPlaceholder } = startOf(lines, syntax, snapshot);
  const sample = lines.slice(0, 100).filter((line) => line.kind === "entry");
  const isForeign =
    firstIndex === 0 || 2 * sample.filter((line) => line.isForeign).length > sample.length;
  for (const [at, line] of lines.entries()) {
    // Numbers beyond the safe integers are not exact: adding 1 could give the same number.
    if (line.kind !== "entry" || !Number.isSafeInteger(firstIndex + at + 1)) break;
    if (line.index !== null && line.index !== firstIndex + at) break;
    entries.push(at === 0 && hasPlaceholder ? { ...line, hash: anyContent } : line);
    if (line.term > lastTerm) {
      lastTerm = line.term;
      lastTermLine = at;
    }
  }
  return {
    entries,
    firstIndex,
    isWhole:
      entries.length === firstTrailingBlankLine(lines) ||
      (entries.length === lines.length - 1 && lines.at(-1)?.kind === "cut"),
    isPacked: lines.slice(0, 3).some(({ kind }) => kind === "messagePack"),
    isForeign,
    lastTerm,
    lastTermLine,
  };
}

/**
 * Many programs keep a placeholder in front of their entries, for index 0 or for the last entry of a snapshot. It has
 * no content. Neither has the no-op of the first leader, which is entry 1.
 */
function startOf(
  [first, second]: readonly StoredLogLine[],
  syntax: LogSyntax,
  snapshot: SnapshotEnd = { index: 0, term: 0 },
) {
  const next = snapshot.index + 1;
  if (first?.kind !== "entry") return { firstIndex: next, hasPlaceholder: false };
  if (syntax === "strict") return { firstIndex: first.index ?? next, hasPlaceholder: false };
  const isEmpty = first.writes.length === 0;
  const endsSnapshot = first.term === (snapshot.index > 0 ? (snapshot.term ?? first.term) : 0);
  // With `omitempty`, Go leaves out an index of 0.
  const omitsZero = second?.kind === "entry" && second.index === 1;
  const position = isEmpty && endsSnapshot ? Math.max(0, snapshot.index) : next;
  const firstIndex = first.index ?? (omitsZero ? 0 : position);
  return {
    firstIndex,
    hasPlaceholder: isEmpty && (firstIndex !== 1 || first.term === 0 || next === 2),
  };
}

/** The first of the blank lines that end a log; the number of lines if the last one is not blank. */
export function firstTrailingBlankLine(lines: readonly StoredLogLine[]): number {
  return lines.findLastIndex(({ kind }) => kind !== "blank") + 1;
}

/** The entry at an index; undefined if the log has none there, or none whose index is sure. */
export function entryOf(shape: LogShape, index: number): StoredEntryLine | undefined {
  return shape.entries[index - shape.firstIndex];
}

/** The first index after the last entry. */
export function endIndexOf({ firstIndex, entries }: LogShape): number {
  return firstIndex + entries.length;
}

/** True if both logs have an entry at some index. */
export function overlap(one: LogShape, other: LogShape): boolean {
  return Math.max(one.firstIndex, other.firstIndex) < Math.min(endIndexOf(one), endIndexOf(other));
}
