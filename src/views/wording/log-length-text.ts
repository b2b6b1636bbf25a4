import type { Say } from "./say.ts";

/** The length of a whole log: `5 entries (2 submitted)`. `submitted` is null if it is unknown. */
export function logLengthText(length: number, submitted: number | null, say: Say): string {
  const entries = length === 1 ? say("1 entry") : say("{0} entries", length);
  return length === 0 || submitted === null
    ? entries
    : say("{0} ({1} submitted)", entries, submitted);
}
