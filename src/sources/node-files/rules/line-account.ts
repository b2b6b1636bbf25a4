import { getOrInsert } from "../../../platform/index.ts";
import { findEntries } from "../../file-text/index.ts";
import type { Document, LogDocument } from "../documents/documents.ts";
import type { SkipReason } from "../documents/line-use.ts";
import { entryOf } from "../documents/log-shape.ts";
import { isShownLog, lineInFile, realFileOf } from "../documents/part-origin.ts";
import { groupsOfAnalysis, type FolderAnalysis } from "./folder-analysis.ts";

/**
 * What has become of a line:
 *
 * - `compared`: another log has an entry at its index.
 * - `alone`: only the rules about a single log have checked its entry.
 * - `unplaced`: it is a broken entry, or comes after one or after a gap. So its index is not sure.
 * - `event`: the rules about events have read it.
 * - `nodeState`: it was checked as a `.storage` or a `.state_machine`.
 */
export type LineOutcome = "compared" | "alone" | "unplaced" | "event" | "nodeState" | SkipReason;

/** The lines of one file with the same outcome. An entry of several lines counts once. */
export interface Tally {
  readonly count: number;
  /** The first of them, counted from 1. */
  readonly line: number;
}

/** Each line of a file with entries, except the blank ones, is in exactly one tally. */
export type FileAccount = ReadonlyMap<LineOutcome, Tally>;

/** The account of each file that holds entries, or of only one of them. */
export function accountsOf(whole: FolderAnalysis, only?: string): ReadonlyMap<string, FileAccount> {
  const logs = groupsOfAnalysis(whole).flatMap(({ view }) =>
    view.logs.filter(isShownLog).map((log) => ({ log, group: view.logs })),
  );
  const byFile = Map.groupBy(logs, ({ log }) => realFileOf(log));
  const accounts = whole.files
    .filter(({ file }) => file === (only ?? file))
    .map((each) => [each.file, accountOf(each, byFile.get(each.file) ?? [])] as const);
  return new Map(accounts.filter(([, account]) => account.size > 0));
}

interface LogInGroup {
  readonly log: LogDocument;
  readonly group: readonly LogDocument[];
}

function accountOf(document: Document, logs: readonly LogInGroup[]): FileAccount {
  const account = new Map<LineOutcome, { count: number; line: number }>();
  const add = (outcome: LineOutcome, line: number) => {
    const tally = getOrInsert(account, outcome, () => ({ count: 0, line: line + 1 }));
    tally.count++;
    tally.line = Math.min(tally.line, line + 1);
  };
  if (document.kind !== "log") {
    const line = printedEntryLineOf(document);
    if (line !== undefined) add("amongOutput", line);
    return account;
  }
  for (const [line, use] of document.cut?.uses.entries() ?? []) {
    if (use === "event") add(document.events === undefined ? "otherText" : use, line);
    else if (use !== "blank" && use !== "log") add(use, line);
  }
  for (const { log, group } of logs) {
    const { entries, firstIndex } = log.shape;
    const others = group.filter((other) => other !== log);
    for (const [line, { kind }] of log.lines.lines.entries()) {
      if (kind === "blank") continue;
      const isShared = others.some(({ shape }) => entryOf(shape, firstIndex + line) !== undefined);
      add(
        line >= entries.length ? "unplaced" : isShared ? "compared" : "alone",
        lineInFile(log, line),
      );
    }
  }
  return account;
}

const knownLines = new WeakMap<Document, number | undefined>();

/** A program's output is not cut into parts, so its account has only one of its entries. */
function printedEntryLineOf(document: Document): number | undefined {
  if (document.kind !== "nodeOutput" && document.kind !== "labLog") return undefined;
  if (!knownLines.has(document)) {
    const { text = "", starts = [] } = document.lines ?? {};
    const found = findEntries(text);
    knownLines.set(document, found && starts.indexOf(found.offset));
  }
  return knownLines.get(document);
}
