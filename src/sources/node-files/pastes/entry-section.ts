import type { PartHeading, SnapshotEnd, StatedProgress } from "../../file-text/index.ts";
import type { LineUse, TextPart } from "../documents/line-use.ts";
import type { StoredEntryLine } from "../documents/log-line.ts";
import type { CutText } from "./text-parts.ts";

/** The entries and broken entries of one log in a file. */
export interface EntrySection {
  readonly part: TextPart;
  /** The file or the node that its heading names. */
  name: string | undefined;
  coverage: PartHeading["coverage"] | undefined;
  /** For each record, its first line and its offsets in the text. */
  readonly lines: number[];
  readonly from: number[];
  readonly to: number[];
  /** `records` if one of them is not exactly one line. */
  form: "lines" | "records" | "array";
  /** The text before the first entry. */
  title: string;
  /** How many records come before the first unknown text that may take the place of an entry. */
  interruption: number;
  snapshot?: SnapshotEnd | undefined;
  stated?: StatedProgress | undefined;
  first?: StoredEntryLine;
  last?: StoredEntryLine;
}

export function newSection(part: TextPart): EntrySection {
  const { isJoined, names: [file] = [], node, coverage } = part.heading ?? {};
  const name = isJoined === false ? file : node;
  const records = { lines: [], from: [], to: [], form: "lines" as const };
  return { part, name, coverage, ...records, title: "", interruption: Infinity };
}

/** Gives all lines of a section another use, also those around the elements of an array. */
export function setUseOfSection(
  uses: LineUse[],
  { kinds }: CutText,
  { lines }: { readonly lines: readonly number[] },
  use: LineUse,
): void {
  let done = 0;
  for (let line of lines) {
    if (line < done) continue;
    while (kinds[line] === "continued") line--;
    do uses[line] = use;
    while (kinds[++line] === "continued");
    done = line;
  }
}
