import type { Translate } from "./translate.ts";

/** The length of a whole log: `5 entries (2 submitted)`. `submitted` is null if it is unknown. */
export function logLengthText(length: number, submitted: number | null, t: Translate): string {
  const entries = length === 1 ? t("1 entry") : t("{0} entries", length);
  return length === 0 || submitted === null
    ? entries
    : t("{0} ({1} submitted)", entries, submitted);
}
