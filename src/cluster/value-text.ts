import { visible } from "./command.ts";

/**
 * A value as a user types it, cut to `maxLength` characters. The files hold JSON as Python writes it, in which `世`
 * is `\u4e16`. An escape stays if its character would break the line or change its direction.
 */
export function valueText(value: string, maxLength: number): string {
  // An escape has six characters.
  const start = value.slice(0, 6 * (maxLength + 1));
  const text = start.replace(/(?:\\u[\da-f]{4})+|\\[^u]/g, (found) =>
    found.startsWith("\\u") ? visible(decodeEscapes(found)) : found,
  );
  return shortened(text, maxLength);
}

/** The characters of some escapes, such as `\ud83d\ude80`. */
function decodeEscapes(escapes: string): string {
  const units = escapes.split("\\u").slice(1);
  return String.fromCharCode(...units.map((digits) => Number.parseInt(digits, 16)));
}

/** Cuts a text to `maxLength` characters, with an ellipsis at the end. It never cuts a character in half. */
export function shortened(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  return `${text.slice(0, maxLength - 1).replace(/[\uD800-\uDBFF]$/, "")}…`;
}
