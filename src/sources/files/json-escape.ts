export interface ReadEscape {
  /** Where the escape ends or goes wrong. If the text ends within the escape, this is the end of the text. */
  readonly end: number;
  /** The UTF-16 unit that the escape stands for; undefined if the escape is wrong or cut off. */
  readonly unit: number | undefined;
}

/** Reads an escape in a JSON string. `start` is the place of its backslash. */
export function readEscape(text: string, start: number, to: number): ReadEscape {
  const letter = start + 1 < to ? text[start + 1] : undefined;
  if (letter === undefined) return { end: to, unit: undefined };
  if (letter !== "u") {
    const unit = units.get(letter);
    return { end: unit === undefined ? start : start + 2, unit };
  }
  const digits = text.slice(start + 2, Math.min(to, start + 6));
  if (!/^[\da-fA-F]*$/.test(digits)) return { end: start, unit: undefined };
  if (digits.length < 4) return { end: to, unit: undefined };
  return { end: start + 6, unit: Number.parseInt(digits, 16) };
}

const units: ReadonlyMap<string, number> = new Map(
  Object.entries({
    '"': '"',
    "\\": "\\",
    "/": "/",
    b: "\b",
    f: "\f",
    n: "\n",
    r: "\r",
    t: "\t",
  }).map(([letter, meant]) => [letter, meant.charCodeAt(0)]),
);
