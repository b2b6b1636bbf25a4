import type { LogDocument } from "../documents/documents.ts";
import { isSameStoredEntry } from "../documents/log-line.ts";
import { entryOf } from "../documents/log-shape.ts";
import type { FolderAnalysis } from "../rules/folder-analysis.ts";
import { storedEntryStatusOf } from "../rules/entry-status.ts";

/** The sign before an entry. It is `open` if the files do not show that the entry is committed. */
export const entryMarks = { committed: "✓", open: "?", differs: "≠" } as const;

export type EntryMark = keyof typeof entryMarks;

/** The words after an entry; mostly none. They must fit beside it in a narrow editor. */
export function entryNoteOf(log: LogDocument, index: number, analysis: FolderAnalysis): string {
  const entry = entryOf(log.shape, index);
  if (entry?.writes.length === 0) {
    if (index === 1) return "no-op (new leader)";
    const before = entryOf(log.shape, index - 1);
    // A change of the members has no command either, but it never begins a term.
    return before !== undefined && before.term !== entry.term ? "no-op" : "no command";
  }
  if (entryMarkOf(log, index, analysis) !== "open") return "";
  const { logs } = analysis.comparison;
  const canCount = logs.every(({ shape }) => shape.isWhole && shape.firstIndex <= index);
  const copies = logs.filter(({ shape }) => isSameStoredEntry(entry, entryOf(shape, index))).length;
  return canCount && copies < logs.length ? `${copies} of ${logs.length} logs` : "";
}

export function entryMarkOf(log: LogDocument, index: number, analysis: FolderAnalysis): EntryMark {
  const status = storedEntryStatusOf(log, index, analysis);
  if (status === "uncommitted" || status === "unknown") return "open";
  return status === "committed" ? "committed" : "differs";
}
