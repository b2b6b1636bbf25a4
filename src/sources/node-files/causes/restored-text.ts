import { storageText } from "../../live/raftos/index.ts";
import { entryAfter } from "../rules/align-logs.ts";
import type { LogDocument, StorageDocument } from "../documents/documents.ts";
import { isSameStoredEntry, type StoredLogLine } from "../documents/log-line.ts";
import { entryOf } from "../documents/log-shape.ts";
import { withLogText } from "../documents/log-start-indexes.ts";
import type { FolderAnalysis } from "../rules/folder-analysis.ts";
import {
  findWalDeviations,
  plainText,
  writtenTextOf,
  type WalDeviation,
} from "../rules/wal-deviations.ts";

export interface RestoredText {
  readonly text: string;
  /** How many lines it removes that the node may have written after its wal was copied. */
  readonly doubtfulLines: number;
  /** True if it replaces a term or a vote that the node may have written after its wal was copied. */
  readonly mayBeOlder?: boolean;
}

/** A `.log` or `.storage` as its node wrote it; undefined without an undamaged wal. */
export function* restoredTextOf(
  file: string,
  analysis: FolderAnalysis,
): Generator<void, RestoredText | undefined> {
  const { logs, storages } = analysis.view;
  const document = [...logs, ...storages].find((each) => each.file === file);
  if (document?.wal?.isTorn !== false) return undefined;
  if (document.kind === "log") return yield* restoredLog(document, analysis);
  const text = writtenStorageText(document);
  const differences = analysis.walDifferences.get(file) ?? [];
  const mayBeOlder = differences.some(({ warning }) => warning.certainty !== "proved");
  return text === undefined ? undefined : { text, doubtfulLines: 0, mayBeOlder };
}

export function writtenStorageText({ wal }: StorageDocument): string | undefined {
  return wal?.votes
    ? storageText({ term: wal.term, votedFor: wal.votes.get(wal.term) ?? null })
    : undefined;
}

/** Entries that the wal cannot disprove are removed only if nothing else is wrong, and no other log confirms them. */
function* restoredLog(
  log: LogDocument,
  analysis: FolderAnalysis,
): Generator<void, RestoredText | undefined> {
  const written = writtenTextOf(log, analysis.view.logs);
  if (written === undefined) return undefined;
  const entryLines = plainText(log)
    .split("\n")
    .filter((_, at) => log.lines.lines[at]?.kind === "entry");
  const entries = yield* withLogText(log, entryLines.map((line) => `${line}\n`).join(""));
  const newer = (yield* findWalDeviations(entries, written)).find(({ isProved }) => !isProved);
  const text =
    newer === undefined
      ? written
      : written.slice(0, newer.model.log.lines.starts[newer.model.line]) +
        entries.text.slice(entries.lines.starts[newer.line]);
  const isOnlyDifference = newer !== undefined && text.trimEnd() === plainText(log).trimEnd();
  if (isOnlyDifference && !isConfirmed(newer, analysis))
    return { text: written, doubtfulLines: newer.own };
  const kept = new Set((yield* withLogText(log, text)).lines.lines.map(keyOf));
  const pastEnd = log.lines.lines.slice(written.split("\n").length - 1);
  return {
    text,
    doubtfulLines: pastEnd.filter((line) => line.kind !== "blank" && !kept.has(keyOf(line))).length,
  };
}

function keyOf(line: StoredLogLine): string {
  return line.kind === "entry" ? `${line.term} ${line.hash}` : line.kind;
}

/** True if another log has the first of these entries, and its own wal does not object. */
function isConfirmed(newer: WalDeviation, { view, walDifferences }: FolderAnalysis): boolean {
  const index = newer.log.shape.firstIndex + newer.model.line;
  return view.logs.some(
    ({ file, shape }) =>
      (walDifferences.get(file) ?? []).length === 0 &&
      isSameStoredEntry(entryAfter(newer, 0), entryOf(shape, index)),
  );
}
