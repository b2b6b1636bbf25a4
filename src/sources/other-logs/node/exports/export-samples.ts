import { LogDecoder } from "../log-decoder.ts";
import type { FileNotice } from "../../../file-text/index.ts";
import type { RowsFormat } from "./export-format.ts";
import type { RowSampling } from "./export-row.ts";
import { samplePosition, type ExportLimits } from "./export-size.ts";
import { rowContentOf } from "./row-content.ts";

/** An uncompressed file that can be read at any position. */
export interface SeekableFile {
  readonly bytes: number;
  readAt(position: number, length: number): Promise<Uint8Array>;
}

const sampleCount = 1000;
const sampleBytes = 8 * 1024;
/** All samples miss a part of this share of the file only once in 500 million files. */
const unseenShare = 0.02;
const standardErrors = 6;
/** A row with a time and a text is not shorter. */
const minRowBytes = 20;

/**
 * Names a limit that an export clearly exceeds, from its size and from samples of equal parts of the file. Whatever a
 * sample cannot parse counts as nothing. Null means that only reading the whole file can tell.
 */
export async function findExcessBySamples(
  { sampling, newSplitter }: RowsFormat,
  file: SeekableFile,
  { maxRows, maxTextBytes }: ExportLimits,
): Promise<FileNotice | null> {
  // A sample of a table may begin in a cell, whose lines may look like rows. A splitter counts the rows exactly.
  const mayHaveTooManyRows = newSplitter === undefined && file.bytes > maxRows * minRowBytes;
  const mayHaveTooMuchText = file.bytes > maxTextBytes;
  const isWorthSampling = file.bytes > sampleCount * sampleBytes;
  if (sampling === undefined || !isWorthSampling || !(mayHaveTooManyRows || mayHaveTooMuchText))
    return null;
  const samples: Sample[] = [];
  const partBytes = (file.bytes - sampleBytes) / sampleCount;
  for (let part = 0; part < sampleCount; part++) {
    const position = Math.floor(samplePosition(part, partBytes));
    samples.push(await sampleOf(await file.readAt(position, 2 * sampleBytes), sampling));
  }
  const atLeast = (key: keyof Sample) =>
    (lowerBoundOfMean(samples.map((sample) => sample[key])) * file.bytes) / sampleBytes;
  if (mayHaveTooManyRows && atLeast("rows") > maxRows)
    return { kind: "largeExport", limit: maxRows, of: "rows" };
  if (mayHaveTooMuchText && atLeast("textBytes") > maxTextBytes)
    return { kind: "largeExport", limit: maxTextBytes, of: "bytes" };
  return null;
}

interface Sample {
  rows: number;
  textBytes: number;
}

/** Counts the rows that begin in the first half of these bytes. The second half has the end of the last one. */
async function sampleOf(
  bytes: Uint8Array,
  { rowStart, firstKey, head, read }: RowSampling,
): Promise<Sample> {
  const decoder = new LogDecoder();
  const firstHalf = decoder.decodeText(bytes.subarray(0, sampleBytes));
  const text = firstHalf + decoder.decodeText(bytes.subarray(sampleBytes));
  const starts = [...text.matchAll(rowStart)]
    .filter(([, key]) => key === firstKey)
    .map(({ index }) => index);
  const [from = Infinity] = starts;
  const to = starts.find((start) => start >= firstHalf.length) ?? starts.at(-1);
  const sample = { rows: 0, textBytes: 0 };
  if (from >= firstHalf.length) return sample;
  await read([head + text.slice(from, to)], ({ fields }) => {
    const content = rowContentOf(fields);
    if (content === null) return;
    sample.rows++;
    sample.textBytes += Buffer.byteLength(content.text);
  });
  return sample;
}

function lowerBoundOfMean(values: readonly number[]): number {
  const sumOf = (all: readonly number[]) => all.reduce((sum, value) => sum + value, 0);
  const mean = sumOf(values) / values.length;
  const standardError =
    Math.sqrt(sumOf(values.map((value) => (value - mean) ** 2))) / values.length;
  return (1 - unseenShare) * mean - standardErrors * standardError;
}
