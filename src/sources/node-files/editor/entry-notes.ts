import type { LogDocument } from "../documents/documents.ts";
import { entryOf } from "../documents/log-shape.ts";
import type { FolderAnalysis } from "../rules/folder-analysis.ts";
import { isDisputed, storedEntryStatusOf } from "../rules/entry-status.ts";
import type { EntryMark } from "../../file-text/index.ts";

/**
 * The sign before an entry. It is `open` if the files do not show that the entry is committed, and `plain` if no file
 * could show that.
 */
export const entryMarks = {
  committed: "✓",
  open: "?",
  differs: "≠",
  plain: "",
} as const satisfies Record<EntryMark, string>;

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
  if (status === "committed") return "committed";
  const isBlamed =
    status === "stale" || (status === "conflict" && !isOnLargestSide(log, index, analysis));
  return isBlamed ? "differs" : unprovedMarkOf(analysis);
}

export function unprovedMarkOf({ view }: FolderAnalysis): EntryMark {
  return view.states.length + view.nodeOutputs.length > 0 ? "open" : "plain";
}

function isOnLargestSide(log: LogDocument, index: number, analysis: FolderAnalysis): boolean {
  const versions = analysis.differences.get(index)?.versions ?? [];
  const own = versions.find(({ logs }) => logs.includes(log));
  if (own === undefined || isDisputed(log, index, analysis)) return false;
  return versions.every((other) => other === own || other.logs.length < own.logs.length);
}
