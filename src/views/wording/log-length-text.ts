/** The length of a whole log: `5 entries (2 submitted)`. `submitted` is null if it is unknown. */
export function logLengthText(length: number, submitted: number | null): string {
  const entries = length === 1 ? "1 entry" : `${length} entries`;
  return length === 0 || submitted === null ? entries : `${entries} (${submitted} submitted)`;
}
