import type { TextDocumentContentChangeEvent } from "vscode";
import type { Highlights } from "../../../sources/node-files/index.ts";
import type { LineHighlight } from "../../../sources/file-text/index.ts";

/** The changes that have led to one version of a document. */
export interface DocumentChange {
  readonly version: number;
  readonly contentChanges: readonly TextDocumentContentChangeEvent[];
}

/**
 * What is still known after a change, until the server responds. Each highlight moves with its line, and goes when
 * its line goes. VS Code would instead collect the marks of all deleted lines in one row.
 *
 * A change within lines leaves the highlights at their old version, because VS Code moves their columns better.
 */
export function highlightsAfterChange(
  highlights: Highlights,
  { version, contentChanges }: DocumentChange,
): Highlights {
  if (contentChanges.every(isWithinLine)) return highlights;
  const moved = <T extends { readonly line: number }>(all: readonly T[]) =>
    contentChanges.reduce((lines, change) => lines.flatMap((each) => movedBy(change, each)), all);
  const added = announcedLines(highlights, { version, contentChanges });
  const lines = [...moved(highlights.lines), ...added];
  return { ...highlights, version, lines, wins: moved(highlights.wins), appended: null };
}

function isWithinLine({ range, text }: TextDocumentContentChangeEvent): boolean {
  return range.start.line === range.end.line && !text.includes("\n");
}

function movedBy<T extends { readonly line: number }>(
  change: TextDocumentContentChangeEvent,
  highlight: T,
): readonly T[] {
  const { range, text } = change;
  const { start, end } = range;
  const { line } = highlight;
  const beginsBeforeChange = line < start.line || (line === start.line && start.character > 0);
  if (beginsBeforeChange || isWithinLine(change)) return [highlight];
  const endsWithLineBreak = text === "" ? start.character === 0 : text.endsWith("\n");
  const isWhole =
    line > end.line || (line === end.line && end.character === 0 && endsWithLineBreak);
  const shift = lineBreaksIn(text) - (end.line - start.line);
  return isWhole ? [{ ...highlight, line: line + shift }] : [];
}

/** The editor may have read the file earlier or later than the server, and so have fewer or more new lines. */
function announcedLines(
  { version, appended }: Highlights,
  { version: next, contentChanges }: DocumentChange,
): readonly LineHighlight[] {
  const [change, ...others] = contentChanges;
  if (appended === null || change === undefined || others.length > 0) return [];
  const { range, text } = change;
  const isAtEnd =
    range.isEmpty && range.start.line === appended.from && range.start.character === 0;
  const isSameText = text.startsWith(appended.text) || appended.text.startsWith(text);
  if (next !== version + 1 || !isAtEnd || !isSameText) return [];
  const end = appended.from + lineBreaksIn(text);
  return appended.lines.filter(({ line }) => line < end);
}

function lineBreaksIn(text: string): number {
  let count = 0;
  for (let at = text.indexOf("\n"); at !== -1; at = text.indexOf("\n", at + 1)) count++;
  return count;
}
