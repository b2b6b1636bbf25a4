export interface ReadNumber {
  /** Where the number ends, or where the text stops being a number. */
  readonly end: number;
  /** A text that is the same for all equal numbers; undefined if the text is not a number. */
  readonly canonical: string | undefined;
}

/**
 * Reads a JSON number. Integers keep all their digits. `1.0` equals `1`, because some libraries write whole
 * floats without the point.
 */
export function readNumber(text: string, start: number, to: number): ReadNumber {
  const wholeStart = text[start] === "-" ? start + 1 : start;
  let at = afterDigits(text, wholeStart, to);
  if (at === wholeStart) return { end: at, canonical: undefined };
  if (text[wholeStart] === "0" && at > wholeStart + 1) {
    return { end: wholeStart + 1, canonical: undefined };
  }
  let isFloat = false;
  if (at < to && text[at] === ".") {
    const digits = at + 1;
    at = afterDigits(text, digits, to);
    if (at === digits) return { end: at, canonical: undefined };
    isFloat = true;
  }
  if (at < to && (text[at] === "e" || text[at] === "E")) {
    const hasSign = at + 1 < to && (text[at + 1] === "+" || text[at + 1] === "-");
    const digits = hasSign ? at + 2 : at + 1;
    at = afterDigits(text, digits, to);
    if (at === digits) return { end: at, canonical: undefined };
    isFloat = true;
  }
  const token = text.slice(start, at);
  return { end: at, canonical: isFloat ? canonicalFloat(token) : token === "-0" ? "0" : token };
}

function afterDigits(text: string, from: number, to: number): number {
  let at = from;
  while (at < to && text.charCodeAt(at) >= 0x30 && text.charCodeAt(at) <= 0x39) at++;
  return at;
}

function canonicalFloat(token: string): string {
  const value = Number(token);
  if (!Number.isFinite(value)) return token;
  return Number.isInteger(value) ? BigInt(value).toString() : String(value);
}
