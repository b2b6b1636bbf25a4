import type { ProblemCollector, ProblemKind } from "../../text/index.ts";
import type { LogDocument } from "../documents/documents.ts";
import type { FolderView } from "../documents/folder-view.ts";
import { isSameStoredEntry } from "../documents/log-line.ts";
import { entryOf } from "../documents/log-shape.ts";
import { wholeLineRange } from "./log-lines-rule.ts";

const entryNotInWal: ProblemKind = { rule: "entry-not-in-wal", severity: "warning" };

/**
 * Reports the first entry of a log beyond the end of its wal. Our nodes write each entry to the wal first.
 *
 * The logs and the output alone prove nothing: a leader sends an entry before it has saved it, and output lags.
 */
export function checkAddedEntries(view: FolderView, collector: ProblemCollector): void {
  for (const log of view.logs) {
    const { walEnd, shape } = log;
    if (walEnd === undefined) continue;
    const index = walEnd.index + 1;
    // After a conflict, the `.log` keeps the replaced entries for a moment.
    const continuesWal = entryOf(shape, walEnd.index)?.term === walEnd.term;
    // In a copied or synced folder, the wal may be older than the logs.
    if (!continuesWal || !isOnlyHolder(log, index, view)) continue;
    collector.add(log.file, entryNotInWal, () => ({
      range: wholeLineRange(log, index - shape.firstIndex),
      fact: `No other log has this entry, and the node's own .wal ends with entry ${walEnd.index}.`,
      explanation: "A node saves each entry there first. Was this line added?",
    }));
  }
}

/** True if the log has an entry at this index, and no other log has the same one. */
export function isOnlyHolder(log: LogDocument, index: number, { logs }: FolderView): boolean {
  const entry = entryOf(log.shape, index);
  return logs.filter(({ shape }) => isSameStoredEntry(entry, entryOf(shape, index))).length === 1;
}
