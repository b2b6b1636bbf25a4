import { argumentFields } from "../../../commands/index.ts";
import { parseSeed, type Seed, type SeedSearchOptions } from "../index.ts";
import { refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";

/** A search asks no question. It ends after this time, unless a seed fails or the user stops it. */
export const defaultSearchMinutes = 5;

export const defaultSearchOptions: SeedSearchOptions = {
  seeds: Infinity,
  millis: defaultSearchMinutes * 60_000,
};

/** Reads `{ seeds, minutes }` from a command's arguments. */
export function parseSearchOptions(raw: unknown): SeedSearchOptions | Refused {
  const { seeds, minutes } = argumentFields(raw);
  if (seeds === undefined && minutes === undefined) return defaultSearchOptions;
  if (!isLimit(seeds) || !isLimit(minutes)) {
    return refuse("To limit a search, specify a whole number of seeds or minutes.");
  }
  return { seeds: seeds ?? Infinity, millis: (minutes ?? Infinity) * 60_000 };
}

function isLimit(value: unknown): value is number | undefined {
  return value === undefined || (Number.isSafeInteger(value) && Number(value) >= 1);
}

/** Reads `{ seed }`, a text or a number, from a command's arguments. */
export function parseSeedArgument(raw: unknown): Seed | Refused {
  const { seed } = argumentFields(raw);
  const read =
    typeof seed === "string" || typeof seed === "number" ? parseSeed(String(seed)) : undefined;
  return read ?? refuse("A seed is a number, or a text such as 4711-k3f9-Rejoin3B.");
}
