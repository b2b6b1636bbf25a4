import { availableParallelism } from "node:os";

/**
 * How many runs of a test go on at the same time. The tests of the lab measure time, so even a correct
 * solution fails on a busy machine.
 */
export function runsAtOnce(): number {
  return Math.max(1, Math.floor(availableParallelism() / 2));
}
