import { getOrInsert } from "../../../platform/index.ts";
import { grepPrefix, lineBoundsOf } from "../../file-text/index.ts";
import { textOfLine, type LogDocument } from "../documents/documents.ts";
import { newSection, setUseOfSection, type EntrySection } from "./entry-section.ts";
import type { LineUse, TextPart } from "../documents/line-use.ts";
import { hasCommandKey, LogLineReader } from "../documents/log-line.ts";
import { linesPerStep, type CutText } from "./text-parts.ts";

interface FilteredEntry {
  readonly line: number;
  readonly from: number;
  readonly to: number;
}

/**
 * Finds the entries that a filter has printed. Only their indexes tell where they belong, so each run of consecutive
 * indexes is a log of its own. The lines that are missing between them then break no rule.
 */
export function* findFilteredSections(
  log: LogDocument,
  cut: CutText,
  part: TextPart,
  uses: LineUse[],
): Generator<void, readonly EntrySection[]> {
  const reader = new LogLineReader(log.syntax);
  const files = new Map<string, Map<number, FilteredEntry>>();
  for (let line = part.from; line < part.to; line++) {
    if (line % linesPerStep === linesPerStep - 1) yield;
    const [kind, record] = [cut.kinds[line], cut.records.get(line)];
    if (kind === "blank" || kind === "continued" || kind === "event") continue;
    const [start, end] = lineBoundsOf(log.text, log.lines.starts, line);
    const [prefix = "", file] = grepPrefix.exec(textOfLine(log, line)) ?? [];
    const { from, to } = record ?? { from: start + prefix.length, to: end };
    const read = record?.kind === "single" ? record.read : reader.read(log.text, from, to);
    const isEntry = read.kind === "entry" || record?.kind === "array";
    if (isEntry || kind === "quote" || kind === "damaged")
      setUseOfSection(uses, cut, { lines: [line] }, "filtered");
    const name = file ?? newSection(part).name;
    if (read.kind !== "entry" || read.index === null || name === undefined) continue;
    const entries = getOrInsert(files, name, () => new Map<number, FilteredEntry>());
    const earlier = entries.get(read.index);
    // A record of a commit has an index and a term, too.
    if (earlier !== undefined && !hasCommandKey(read)) continue;
    if (earlier !== undefined) setUseOfSection(uses, cut, { lines: [earlier.line] }, "replaced");
    entries.delete(read.index);
    entries.set(read.index, { line, from, to });
    setUseOfSection(uses, cut, { lines: [line] }, "log");
  }
  return [...files].flatMap(([name, entries]) => runsOf(log, part, name, entries));
}

function runsOf(
  log: LogDocument,
  part: TextPart,
  name: string,
  entries: ReadonlyMap<number, FilteredEntry>,
): readonly EntrySection[] {
  const runs: EntrySection[] = [];
  let [run, next] = [newSection(part), NaN];
  for (const [index, { line, from, to }] of entries) {
    if (index !== next) runs.push((run = { ...newSection(part), name }));
    next = index + 1;
    const [start, end] = lineBoundsOf(log.text, log.lines.starts, line);
    if (from !== start || to !== end) run.form = "records";
    run.lines.push(line);
    run.from.push(from);
    run.to.push(to);
  }
  return runs;
}
