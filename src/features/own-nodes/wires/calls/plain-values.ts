import { isUtf8 } from "node:buffer";
import { isJsonObject } from "../../is-json-object.ts";

/** Deeper values are left out, so that no reader of a message runs out of stack. */
const depthLimit = 24;

/**
 * A decoded message as data like that of JSON. Bytes become text. Many programs put JSON into a string, as the
 * whole message or as one of its fields; such a string is opened.
 */
export function plainValues(value: unknown, depth = 0): unknown {
  if (depth > depthLimit) return null;
  if (value instanceof Uint8Array) {
    return plainValues(Buffer.from(value).toString(isUtf8(value) ? "utf8" : "base64"), depth);
  }
  if (typeof value === "string") {
    const inner = depth <= 1 && /^[[{]/.test(value) ? jsonIn(value) : undefined;
    return inner === undefined ? value : plainValues(inner, depth);
  }
  if (typeof value === "number") return Number.isFinite(value) ? value : String(value);
  if (Array.isArray(value)) return value.map((item) => plainValues(item, depth + 1));
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => [name, plainValues(field, depth + 1)]),
  );
}

/** Undefined if the text is not JSON. */
export function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
