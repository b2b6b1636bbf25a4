import { isLogOfRaft, type LabLog, type LineForm } from "../../other-logs/index.ts";
import { fileKindOfName } from "../../file-text/index.ts";
import { readLabLogDocument, type Document, type LogDocument } from "../documents/documents.ts";
import type { TextPart } from "../documents/line-use.ts";

/** Reads the events that stand between the logs of a file. */
export function* withOwnEvents(
  log: LogDocument,
  before: Document | undefined,
  forms: readonly LineForm[],
): Generator<void, LogDocument> {
  if (log.cut?.uses.includes("event") !== true) return log;
  const earlier = before?.kind === "log" ? before.events : before;
  return withEvents(log, yield* readLabLogDocument(log, earlier, forms));
}

/**
 * Gives a file the events of its parts. `whole` is the same file, read as a program's output. It also has what was
 * read from entries, from the output of `grep`, and from a second copy of a file.
 */
export function withEvents(log: LogDocument, whole: LabLog): LogDocument {
  if (log.cut === undefined) return log;
  const { uses } = log.cut;
  const withLines = (parts: readonly TextPart[]) => {
    const isOwn = ({ line }: { readonly line: number }) =>
      (uses[line] === "event" || uses[line] === "otherText" || uses[line] === "amongOutput") &&
      parts.some(({ from, to }) => from <= line && line < to);
    return {
      statements: whole.statements.filter(isOwn),
      healthWarnings: whole.healthWarnings.filter(isOwn),
      silences: whole.silences?.filter(isOwn) ?? [],
    };
  };
  const { byName, unnamed, copies } = sortPartsWithEvents(log.cut.parts);
  const own = [...byName.values(), ...unnamed];
  const { parts: concatenated, ...unsplit } = whole;
  const named = Array.from(byName, ([ownFile, part]) => ({ ownFile, ...withLines([part]) }));
  const parts =
    named.length === 0
      ? concatenated
      : [...named, withLines(unnamed)]
          .filter(({ statements }) => statements.length > 0)
          .map((part, at) => ({ ...part, counts: countsOfPart(whole, at) }));
  const events: LabLog = { ...unsplit, file: log.file, ...withLines(own), ...(parts && { parts }) };
  const isWanted = fileKindOfName(log.file) !== null && events.statements.length > 0;
  if (!isWanted && !isLogOfRaft({ ...events, counts: null })) return log;
  const afterCopies = uses.slice();
  for (const { from, to } of copies) {
    for (let line = from; line < to; line++)
      if (uses[line] === "event") afterCopies[line] = "otherText";
  }
  return { ...log, events, cut: { ...log.cut, uses: afterCopies } };
}

/** The lines that were not understood are counted for the whole file, so only one part has them. */
function countsOfPart({ counts }: LabLog, at: number): LabLog["counts"] {
  return at === 0 ? counts : null;
}

/** A node's output that was printed twice would look like a second leader, so its last whole copy counts. */
function sortPartsWithEvents(all: readonly TextPart[]) {
  const byName = new Map<string, TextPart>();
  const unnamed: TextPart[] = [];
  const parts = all.filter(
    ({ hasEvents, heading }) => hasEvents && heading?.coverage !== "filtered",
  );
  for (const part of parts) {
    const { names: [name] = [], isJoined = true, coverage } = part.heading ?? {};
    if (name === undefined || isJoined) unnamed.push(part);
    else if (!byName.has(name) || coverage === "whole") byName.set(name, part);
  }
  const used = new Set([...byName.values(), ...unnamed]);
  return { byName, unnamed, copies: parts.filter((part) => !used.has(part)) };
}
