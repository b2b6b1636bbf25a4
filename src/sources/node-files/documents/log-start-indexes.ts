import { readLogDocument, type Document, type LogDocument } from "./documents.ts";
import { computeLogShape } from "./log-shape.ts";

// A log file of Raft Lab begins with entry 1, unless the node got its first entries as a snapshot. The file
// does not show that. The node's output does: it names the file and the last entry before the file begins.

/** For each log file that a node's output names: the last entry before the file begins. */
export function findLogStartIndexes(documents: readonly Document[]): ReadonlyMap<string, number> {
  const begins = new Map<string, number>();
  for (const document of documents) {
    if (document.kind !== "nodeOutput") continue;
    for (const [file, after] of document.facts.logBegins) begins.set(file, after);
  }
  return begins;
}

/**
 * Moves the log so that it begins after the entry `after`. If its lines contain indexes, those count instead.
 */
export function withLogStartAfter(document: LogDocument, after: number): LogDocument {
  const { shape } = document;
  const [first] = shape.entries;
  const hasExplicitIndex = first !== undefined && (first.index !== null || shape.firstIndex === 0);
  if (hasExplicitIndex || shape.firstIndex === after + 1) return document;
  // Numbers beyond the safe integers are not exact: adding 1 could give the same number.
  if (!Number.isSafeInteger(after + shape.entries.length + 1)) return document;
  return { ...document, shape: { ...shape, firstIndex: after + 1 } };
}

/** The same log with another text. Lines that have not changed are not read again. */
export function* withLogText(log: LogDocument, text: string): Generator<void, LogDocument> {
  const read = yield* readLogDocument({ ...log, text }, log, log.syntax);
  const snapshot = log.stored?.snapshot;
  if (snapshot === undefined)
    return withLogStartAfter({ ...log, ...read }, log.shape.firstIndex - 1);
  return { ...log, ...read, shape: computeLogShape(read.lines.lines, log.syntax, snapshot) };
}
