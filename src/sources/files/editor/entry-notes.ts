import { firstColumn, type Position } from "../../text/index.ts";
import type { LogDocument } from "../documents/documents.ts";
import type { Judgement } from "../rules/judgement.ts";
import { storedStandingOf } from "../rules/standing.ts";

/** A short text that the editor shows before or after an entry. */
export interface EntryNote {
  readonly at: Position;
  readonly side: "before" | "after";
  readonly text: string;
  readonly meaning: string;
}

/** Each mark is one character, so that equal entries stay level in logs that stand side by side. */
export const entryMarks = {
  committed: { text: "✓", meaning: "This entry is committed." },
  open: { text: "?", meaning: "The files do not show that this entry is committed." },
  differs: { text: "≠", meaning: "Another node has a different entry at this index." },
} as const;

const empty = {
  text: "leader's empty entry",
  meaning: "A new leader appends an entry without a command, to commit the entries before it.",
};

const withoutCommand = {
  text: "no command",
  meaning: "This entry sets no value. A change of the cluster's members looks like this.",
};

/** The notes of the lines from `from` up to `to`, without line `to` itself. Only a replicated log has notes. */
export function entryNotesIn(
  file: string,
  from: number,
  to: number,
  judgement: Judgement,
): readonly EntryNote[] {
  const log = judgement.view.logs.find((each) => each.file === file);
  if (log === undefined) return [];
  return log.shape.entries.slice(from, to).flatMap(({ term, writes, length }, offset) => {
    const line = from + offset;
    const character = firstColumn(log.text, line);
    const mark = entryMarks[entryMarkOf(log, log.shape.firstIndex + line, judgement)];
    const notes: EntryNote[] = [{ at: { line, character }, side: "before", ...mark }];
    if (writes.length > 0) return notes;
    const before = log.shape.entries[line - 1];
    const beginsTerm = before === undefined ? log.shape.firstIndex === 1 : before.term !== term;
    const end = { line, character: character + length };
    return [...notes, { at: end, side: "after", ...(beginsTerm ? empty : withoutCommand) }];
  });
}

export function entryMarkOf(
  log: LogDocument,
  index: number,
  judgement: Judgement,
): keyof typeof entryMarks {
  const standing = storedStandingOf(log, index, judgement);
  if (standing === "uncommitted" || standing === "unknown") return "open";
  return standing === "committed" ? "committed" : "differs";
}
