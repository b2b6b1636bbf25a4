import { counted } from "../../../cluster/index.ts";
import { countWhile } from "../../../platform/index.ts";
import {
  firstColumn,
  rangeInLine,
  sanitizeForDisplay,
  type Position,
  type ProblemCollector,
  type ProblemKind,
} from "../../file-text/index.ts";
import { textOfLine } from "../documents/documents.ts";
import type { FolderView } from "../documents/folder-view.ts";
import type { Hash } from "../documents/hash.ts";
import { hasCommandKey, isSameStoredEntry } from "../documents/log-line.ts";
import { commandRange, wholeLineRange } from "../documents/log-ranges.ts";
import { rangeInFile } from "../documents/part-origin.ts";
import {
  formatEntryHolders,
  indexOfLine,
  relatedEntryLocation,
  showDifference,
  type RangeDescription,
} from "./entry-difference.ts";
import {
  findField,
  valueOf,
  visitSharedEntries,
  type EntryOfNode,
  type FieldTally,
} from "./entry-fields.ts";
import { fieldPatternOf } from "./field-pattern.ts";

/** What the comparison of the fields beside the commands has shown. */
export interface FieldComparison {
  /** The keys of the fields that differ between entries which count as equal. */
  readonly ignored: readonly string[];
  /** True if nothing shows that one of them is each node's own. */
  readonly hasDoubtfulField: boolean;
  /** For each log with a finding, the index of its first one. */
  readonly firstDifferences: ReadonlyMap<string, number>;
}

const kind: ProblemKind = {
  rule: "log-matching",
  severity: "warning",
  certainty: "likely",
  isBesideCommand: true,
  costsNoPoints: true,
};

/** The copies of one entry that have the same value. */
type Side = readonly [EntryOfNode, ...EntryOfNode[]];

/**
 * Reports entries whose terms and commands look equal, although their bytes differ, or a replicated field does. A field
 * counts as replicated if it agrees in at least half of the shared entries. If it agrees in fewer, but the same
 * node is always the outlier, only the first difference is reported.
 */
export function* checkOtherFields(
  view: FolderView,
  tallies: ReadonlyMap<Hash, FieldTally>,
  collector: ProblemCollector,
): Generator<void, FieldComparison> {
  const differing = [...tallies].filter(([, tally]) => tally.differs > 0);
  const [replicated, ofOutlier, reported] = [new Set<Hash>(), new Set<Hash>(), new Set<Hash>()];
  const ofEachNode = new Set<Hash>();
  let hasDoubtfulField = false;
  for (const [key, tally] of differing) {
    const pattern = yield* fieldPatternOf(view.logs, key, tally);
    if (pattern === "own") ofEachNode.add(key);
    else if (tally.agrees >= tally.differs && pattern !== "laggingFlag") replicated.add(key);
    else if (pattern === "outlier") ofOutlier.add(key);
  }
  const [ignored, firstDifferences] = [new Set<string>(), new Map<string, number>()];
  const report = (
    sides: readonly Side[],
    describe: (own: EntryOfNode, other: EntryOfNode) => RangeDescription,
    explanation = "Entries with the same index and term must be the same.",
  ) => {
    const [largest, second] = sides;
    if (largest === undefined || second === undefined) return;
    for (const own of (largest.length === second.length ? sides : sides.slice(1)).flat()) {
      const others = largest.includes(own) ? second : largest;
      if (!firstDifferences.has(own.log.file)) firstDifferences.set(own.log.file, indexOfLine(own));
      collector.add(own.log.file, kind, () => {
        const { range, fact } = describe(own, others[0]);
        return {
          range,
          fact: `Entry ${indexOfLine(own)} has ${fact} on ${formatEntryHolders(others, view)}.`,
          explanation,
          because: others.map((other) => relatedEntryLocation(other, view)),
        };
      });
    }
  };
  const hasBytes = view.logs.filter(({ undecoded }) => undecoded !== undefined).length > 1;
  if (differing.length === 0 && !hasBytes)
    return { ignored: [], hasDoubtfulField, firstDifferences };
  yield* visitSharedEntries(view.logs, (copies) => {
    // The fields that stand for a missing command have been compared like one.
    if (!copies.every(({ entry }) => isSameStoredEntry(entry, copies[0]?.entry))) return;
    if (hasBytes)
      report(
        sidesOf(
          copies.filter(({ log }) => log.undecoded),
          undecodedIn,
        ),
        describeBytes,
      );
    for (const [key, tally] of differing) {
      const values = copies.map(({ entry }) => valueOf(entry, key));
      if (values.every((value) => value === values[0])) continue;
      const sides = () => sidesOf(copies, ({ entry }) => valueOf(entry, key));
      const describe = (own: EntryOfNode, other: EntryOfNode) =>
        describeField(own, other, key, tally);
      if (ofOutlier.has(key)) {
        if (reported.has(key) || copies.length < 3) continue;
        reported.add(key);
        report(
          sides(),
          describe,
          `This field differs in ${counted(tally.differs, "entry", "entries")}, although the other nodes agree on it. Unless it is each node's own, it must be the same.`,
        );
      } else if (replicated.has(key) && copies.every(({ entry }) => hasCommandKey(entry)))
        report(sides(), describe);
      else {
        ignored.add(tally.name);
        hasDoubtfulField ||= !ofEachNode.has(key);
      }
    }
  });
  return { ignored: [...ignored], hasDoubtfulField, firstDifferences };
}

/** The largest side comes first. */
function sidesOf(
  copies: readonly EntryOfNode[],
  valueIn: (copy: EntryOfNode) => unknown,
): readonly Side[] {
  return [...Map.groupBy(copies, valueIn).values()]
    .flatMap(([first, ...rest]): Side[] => (first === undefined ? [] : [[first, ...rest]]))
    .toSorted((one, other) => other.length - one.length);
}

function describeField(
  own: EntryOfNode,
  other: EntryOfNode,
  key: Hash,
  { name }: FieldTally,
): RangeDescription {
  const [ours, theirs] = [findField(own, key), findField(other, key)];
  const [here, there] = showDifference(
    ours ? textOfLine(own.log, own.line).slice(ours.valueStart, ours.valueEnd) : "nothing",
    theirs
      ? textOfLine(other.log, other.line).slice(theirs.valueStart, theirs.valueEnd)
      : "nothing",
  );
  const start = firstColumn(own.log.text, own.line);
  return {
    range: ours
      ? rangeInLine(own.line, start + ours.valueStart, start + ours.valueEnd)
      : wholeLineRange(own.log, own.line),
    fact: `${here} as its ${sanitizeForDisplay(name)} here, but ${there}`,
  };
}

function undecodedIn({ log, line, entry }: EntryOfNode): string {
  const { start, end } = rangeInFile(log, commandRange(log, line, entry));
  const all = log.undecoded ?? [];
  const countBefore = ({ line: row, character }: Position) =>
    countWhile(all, (each) => each.line < row || (each.line === row && each.character < character));
  return all
    .slice(countBefore(start), countBefore(end))
    .map(({ bytes }) => bytes)
    .join("");
}

function describeBytes(own: EntryOfNode, other: EntryOfNode): RangeDescription {
  const hexOf = (copy: EntryOfNode) =>
    Array.from(undecodedIn(copy), (byte) => byte.charCodeAt(0).toString(16)).join("-");
  const [here, there] = showDifference(hexOf(own), hexOf(other));
  return {
    range: commandRange(own.log, own.line, own.entry),
    fact: `bytes that are no UTF-8: ${here} here, but ${there}`,
  };
}
