import type { LogDocument } from "../documents/documents.ts";
import { entryOf } from "../documents/log-shape.ts";
import type { FolderAnalysis } from "../rules/folder-analysis.ts";
import { storedEntryStatusOf } from "../rules/entry-status.ts";

/** The sign before an entry. It is `open` if the files do not show that the entry is committed. */
export const entryMarks = { committed: "✓", open: "?", differs: "≠" } as const;

export type EntryMark = keyof typeof entryMarks;

/** The word after an entry without a command. A narrow editor has room for five letters, and a note does not wrap. */
export function entryNoteOf({ shape }: LogDocument, index: number): string {
  const entry = entryOf(shape, index);
  if (entry?.writes.length !== 0) return "";
  const before = entryOf(shape, index - 1);
  // A change of the members has no command either, but it never begins a term.
  const beginsTerm = index === 1 || (before !== undefined && before.term !== entry.term);
  return beginsTerm ? "no-op" : "empty";
}

export function entryMarkOf(log: LogDocument, index: number, analysis: FolderAnalysis): EntryMark {
  const status = storedEntryStatusOf(log, index, analysis);
  if (status === "uncommitted" || status === "unknown") return "open";
  return status === "committed" ? "committed" : "differs";
}
