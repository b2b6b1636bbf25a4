import { inputLimits, type FileNotice } from "../../../file-text/index.ts";
import type { RowsFormat } from "./export-format.ts";
import type { RowsReader } from "./export-row.ts";
import { rowContentOf } from "./row-content.ts";

export interface ExportLimits {
  readonly maxRows: number;
  readonly maxTextBytes: number;
}

/** With this many samples, the standard error of the estimated text is at most 1 % of the limit. */
const samplesWithinLimit = 10_000;
/** An export that is closer to the limit is parsed, so that none within the limit is refused. */
const estimateMargin = 1.05;

/** A position in the interval with this number. The offsets vary, so that alternating rows are all hit. */
export function samplePosition(sample: number, interval: number): number {
  const goldenRatio = (1 + Math.sqrt(5)) / 2;
  return (sample + ((sample * goldenRatio) % 1)) * interval;
}

/**
 * Names a limit that an export exceeds, many times faster than parsing would. It counts the rows, and estimates
 * their text from samples all over the file. Null means that only parsing can tell.
 */
export async function findExcessEarly(
  { read, newSplitter }: RowsFormat,
  pieces: AsyncIterable<string>,
  { maxRows, maxTextBytes }: ExportLimits,
): Promise<FileNotice | null> {
  if (newSplitter === undefined) return null;
  const { head, rowEndingWith } = newSplitter();
  const charactersPerSample = maxTextBytes / samplesWithinLimit;
  const positionOf = (sample: number) => samplePosition(sample, charactersPerSample);
  let headLines = head.split("\n").length - 1;
  let [rows, characters, samples, textBytes, charactersSinceRow] = [0, 0, 0, 0, 0];
  let rest = "";
  for await (const piece of pieces) {
    const [first = "", ...others] = piece.split("\n");
    const lines = [rest + first, ...others];
    rest = lines.pop() ?? "";
    charactersSinceRow += piece.length;
    for (const line of lines) {
      const row = headLines-- > 0 ? null : rowEndingWith(line);
      if (row === null) continue;
      if (++rows > maxRows) return { kind: "largeExport", limit: maxRows, of: "rows" };
      charactersSinceRow = 0;
      characters += row.length;
      if (positionOf(samples) >= characters) continue;
      const share = (await textBytesIn(read, head + row)) / row.length;
      for (; positionOf(samples) < characters; samples++) textBytes += share * charactersPerSample;
      if (textBytes > estimateMargin * maxTextBytes)
        return { kind: "largeExport", limit: maxTextBytes, of: "bytes" };
    }
    // A line or a quote without an end would fill the heap.
    if (charactersSinceRow > inputLimits.maxRowBytes) return null;
  }
  return null;
}

async function textBytesIn(read: RowsReader, text: string): Promise<number> {
  let bytes = 0;
  await read([text], ({ fields }) => {
    bytes += Buffer.byteLength(rowContentOf(fields)?.text ?? "");
  });
  return bytes;
}
