import { getHeapStatistics } from "node:v8";
import {
  findEntries,
  formatDetectionBytes,
  grepPrefix,
  isPrompt,
  maxPastedTextLength,
} from "../../file-text/index.ts";

/** Counts the lines about Raft that are kept of all logs of one input, so that checking them fits into the heap. */
export class LineBudget {
  readonly limit: number;
  #kept = 0;

  constructor(limit = linesThatFit(getHeapStatistics().heap_size_limit, process.versions.v8)) {
    this.limit = limit;
  }

  get isExceeded(): boolean {
    return this.#kept > this.limit;
  }

  count(lines: number): void {
    this.#kept += lines;
  }

  /** Ends the budget if the heap is smaller. Logs of entries need their memory only while their cluster is checked. */
  require(bytes: number): void {
    if (bytes > (this.limit + step) * bytesForLine) this.#kept = Infinity;
  }
}

/** About how much of the heap it takes to check a log of entries. */
export function heapBytesOfEntries(text: string, hasWal: boolean): number {
  const start = text.slice(0, formatDetectionBytes);
  // An array is copied, with one entry on each line.
  const isArray = findEntries(start)?.kind === "array";
  const entries = countIn(text, isArray ? 'erm"' : "\n");
  // Measured with logs that agree. A conflict takes more, but a reserve for it would refuse logs that fit.
  const bytes = (hasWal || isArray ? 2 : 1) * text.length + entries * (isArray ? 380 : 330);
  const lines = start.split("\n").map((line) => line.slice(0, maxPastedTextLength));
  if (isArray || !lines.some(isPrompt)) return bytes;
  // Each log of a paste is copied, too. An entry behind the prefix of `grep` is read twice.
  const isFiltered = lines.some((line) => grepPrefix.exec(line)?.[0]);
  return bytes + text.length + countIn(text, 'erm"') * (isFiltered ? 150 : 40);
}

function countIn(text: string, mark: string): number {
  let count = 0;
  for (let at = text.indexOf(mark); at !== -1; at = text.indexOf(mark, at + 1)) count++;
  return count;
}

/** A line takes most if each one begins a leadership: about 1,700 bytes. The garbage collector needs the rest. */
const bytesForLine = 2_500;
/** Our code takes this much of the heap. */
const reservedBytes = 30_000_000;
/** The user reads the limit, so it is a round number. */
const step = 10_000;

/** The megabytes for new objects, from this version of V8 on. Node 26 has V8 14.6, and Node 24 has 13.6. */
const newSpaces = [
  { since: 14.6, megabytes: 96 },
  { since: 13, megabytes: 192 },
];

/** The heap's size includes the space for new objects, which holds no line for long. Up to Node 23, it has 48 MB. */
export function linesThatFit(heapBytes: number, v8Version: string): number {
  const newSpace = newSpaces.find(({ since }) => Number.parseFloat(v8Version) >= since);
  const newSpaceBytes = (newSpace?.megabytes ?? 48) * 1024 * 1024;
  const lines = (heapBytes - newSpaceBytes - reservedBytes) / bytesForLine;
  return Math.max(1, Math.floor(lines / step)) * step;
}
