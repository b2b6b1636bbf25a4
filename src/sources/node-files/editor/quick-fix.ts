import { firstColumn, rangeInLine, type Position, type TextRange } from "../../file-text/index.ts";
import { textOfLine, type LogDocument } from "../documents/documents.ts";
import { repairOfLine } from "../documents/line-repair.ts";
import { hasCommandKey, isSameStoredEntry } from "../documents/log-line.ts";
import { endIndexOf } from "../documents/log-shape.ts";
import { lineInFile, rangeInFile, textInFile } from "../documents/part-origin.ts";
import { entryStart } from "../pastes/text-parts.ts";
import { alignLogs, entryAfter, type LineOfLog } from "../rules/align-logs.ts";
import { formatEntryHolders } from "../rules/entry-difference.ts";
import type { FolderAnalysis } from "../rules/folder-analysis.ts";
import { commonPrefixEnd } from "../rules/log-comparison.ts";
import { isTornLastLine } from "../rules/log-lines-rule.ts";
import { findCheckedLine, logsInFile, type CheckedLine } from "./logs-in-file.ts";

/** A fix changes no value that its title does not name. */
export interface QuickFix {
  readonly title: string;
  readonly edits: readonly { readonly range: TextRange; readonly newText: string }[];
}

/** Mends a broken line, or gives a line the entry on which the other logs agree. */
export function* quickFixesAt(
  file: string,
  position: Position,
  whole: FolderAnalysis,
): Generator<void, readonly QuickFix[]> {
  const checked = findCheckedLine(logsInFile(file, whole), position);
  if (checked === undefined) return [];
  const { log, line, analysis } = checked;
  if (log.lines.lines[line]?.kind !== "entry") return fixesOfBrokenLine(checked);
  // No majority outvotes the node's own wal.
  if (analysis.walDifferences.has(log.file)) return [];
  // Of two logs, either may be wrong. The user chooses by asking in this one.
  const deviations = yield* alignLogs(analysis.comparison.logs, new Set([log.file]));
  const deviation = deviations.find((each) => each.log === log && each.line === line);
  if (deviation?.kind !== "changed") return [];
  const edits = editsToEntryOf(deviation.model, deviation);
  const title = `Use the entry of ${formatEntryHolders(deviation.others, analysis.view)}`;
  return edits.length === 0 ? [] : [{ title, edits }];
}

function fixesOfBrokenLine(checked: CheckedLine): readonly QuickFix[] {
  const { log, line, analysis } = checked;
  // A record of several lines would come back on one.
  if (log.origin?.spans !== undefined) return [];
  const text = textOfLine(log, line);
  const replacing = (title: string, newText: string): QuickFix => {
    return { title, edits: [editIn(log, line, { start: 0, end: text.length }, newText)] };
  };
  const neighbours = neighboursOfBrokenLine(checked);
  const [model] = neighbours;
  const ofNeighbours =
    model &&
    replacing(
      `Use the entry of ${formatEntryHolders(neighbours, analysis.view)}`,
      textOfLine(model.log, model.line),
    );
  if (isTornLastLine(log, line)) {
    const deleting = replacing(`Delete line ${lineInFile(log, line) + 1}`, "");
    return ofNeighbours === undefined ? [deleting] : [ofNeighbours, deleting];
  }
  const repair = repairOfLine(text, log.syntax);
  const repairing = repair === undefined ? [] : [replacing(repair.title, repair.text)];
  if (ofNeighbours === undefined || repair?.text === ofNeighbours.edits[0]?.newText)
    return repairing;
  // If the other logs have more of a cut line, a closing bracket would drop the rest.
  return log.lines.lines[line]?.kind === "cut" ? [ofNeighbours] : [...repairing, ofNeighbours];
}

/** The same line in the logs that agree up to it, if it is the same in all of them. */
function neighboursOfBrokenLine({ log, line, analysis }: CheckedLine): readonly LineOfLog[] {
  if (line !== log.shape.entries.length) return [];
  const index = endIndexOf(log.shape);
  const textAt = (other: LineOfLog) => textOfLine(other.log, other.line);
  const neighbours = analysis.comparison.logs
    .filter((other) => commonPrefixEnd(log, other) >= index)
    .map((other) => ({ log: other, line: index - other.shape.firstIndex }))
    .filter((other) => entryAfter(other, 0) && mayStandFor({ log, line }, other));
  const isWholeLine = (other: LineOfLog) => textAt(other).length === entryAfter(other, 0)?.length;
  return new Set(neighbours.map(textAt)).size === 1 ? neighbours.filter(isWholeLine) : [];
}

/** A broken line may also be a stray text, or two entries. Then the other log's entry does not belong in its place. */
function mayStandFor({ log, line }: LineOfLog, other: LineOfLog): boolean {
  const text = textOfLine(log, line);
  if (log.lines.lines[line]?.kind === "cut")
    return textOfLine(other.log, other.line).startsWith(text);
  const [next, theirs] = [log.lines.lines[line + 1], entryAfter(other, 1)];
  const goesOnAlike =
    next?.kind !== "entry" || theirs === undefined || isSameStoredEntry(next, theirs);
  return entryStart.test(text) && text.match(/command/gi)?.length === 1 && goesOnAlike;
}

/** Takes only the term and the command. Other fields, such as a time, are the node's own. */
function editsToEntryOf(model: LineOfLog, { log, line }: LineOfLog): QuickFix["edits"] {
  const [ours, theirs] = [entryAfter({ log, line }, 0), entryAfter(model, 0)];
  const isSameForm = (log.syntax === "python") === (model.log.syntax === "python");
  if (!ours || !theirs || !isSameForm || ![ours, theirs].every(hasCommandKey)) return [];
  const command = { start: theirs.commandStart, end: theirs.commandEnd };
  const flat = textOfLine(model.log, model.line).slice(command.start, command.end);
  const edit = editIn(log, line, { start: ours.commandStart, end: ours.commandEnd }, flat);
  const isIndented = edit.range.end.line > edit.range.start.line;
  const indented = isIndented
    ? textInFile(model.log, rangeOf(model.log, model.line, command))
    : undefined;
  return [
    editIn(log, line, { start: ours.termStart, end: ours.termEnd }, `${theirs.term}`),
    { ...edit, newText: indented ?? flat },
  ];
}

interface Columns {
  readonly start: number;
  readonly end: number;
}

function editIn(
  log: LogDocument,
  line: number,
  columns: Columns,
  newText: string,
): QuickFix["edits"][number] {
  return { range: rangeOf(log, line, columns), newText };
}

function rangeOf(log: LogDocument, line: number, { start, end }: Columns): TextRange {
  const column = firstColumn(log.text, line);
  return rangeInFile(log, rangeInLine(line, column + start, column + end));
}
