import { median } from "./median.ts";

/** What a soak test measured in one interval. */
export interface Sample {
  /** Minutes since the measurement began, at the end of the interval. */
  readonly minutes: number;
  /** The heap in use after a garbage collection, in megabytes. */
  readonly heap: number;
  /**
   * How late timers were, in milliseconds: `delay` at the 99th percentile, `maxDelay` at most.
   */
  readonly delay: number;
  readonly maxDelay: number;
  /** The most CPU time that the thread took without a break, in milliseconds. */
  readonly maxSlice: number;
  readonly events: number;
}

/** By how many megabytes the heap is larger in the last quarter of a soak than in the second. */
export function heapGrowthMegabytes(samples: readonly Sample[]): number {
  const quarter = (from: number): number => {
    const part = samples.slice((samples.length * from) / 4, (samples.length * (from + 1)) / 4);
    return median(part.map(({ heap }) => heap));
  };
  return quarter(3) - quarter(1);
}
