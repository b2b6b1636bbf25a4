/** The limits for other programs' logs. The notices quote them, and a test holds docs/logs-reference.md to them. */
export const inputLimits = {
  /** No line about Raft is longer. */
  maxLineBytes: 1024 * 1024,
  /** A parser holds a row until it ends, so a lost quote could fill the memory. */
  maxRowBytes: 10_000_000,
  /** Only the text that the program has printed counts, because only that is kept for sorting. */
  maxExportTextBytes: 2_000_000_000,
  maxStreams: 20_000,
  /** A row that waits to be sorted takes less than a tenth of the heap that a line of the `LineBudget` takes. */
  rowsPerRaftLine: 10,
  maxArchiveFiles: 20_000,
  /** A name in an archive may have 64 KB, and the heap holds several copies of each log's path. */
  nameBytesPerRaftLine: 100,
  /** Node builds a joined path from one string for each of its folders, so each counts as this many more bytes. */
  nameBytesPerFolder: 10,
  maxArchivedLogBytes: 1_000_000_000,
  /** Only the files that are read as logs count. */
  maxArchiveBytes: 10_000_000_000,
} as const;

/** A limit in bytes as the user reads it, such as "10 MB". */
export function byteLimitText(bytes: number): string {
  return bytes < 1e9 ? `${Math.round(bytes / 1e6)} MB` : `${Math.round(bytes / 1e9)} GB`;
}
