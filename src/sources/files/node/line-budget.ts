import { getHeapStatistics } from "node:v8";

/** Counts the lines about Raft that are kept of all logs of one input, so that judging them fits into the heap. */
export class LineBudget {
  readonly limit: number;
  #kept = 0;

  constructor(limit = linesThatFit(getHeapStatistics().heap_size_limit)) {
    this.limit = limit;
  }

  get isExceeded(): boolean {
    return this.#kept > this.limit;
  }

  count(lines: number): void {
    this.#kept += lines;
  }
}

/** A line takes most if each one begins a leadership: about 1,700 bytes. The garbage collector needs the rest. */
const bytesForLine = 2_500;
/** The heap's size includes our code and the space for new objects, which has 200 MB in Node 24. */
const reservedBytes = 230_000_000;
/** The user reads the limit, so it is a round number. */
const step = 10_000;

function linesThatFit(heapBytes: number): number {
  const lines = (heapBytes - reservedBytes) / bytesForLine;
  return Math.max(1, Math.floor(lines / step)) * step;
}
