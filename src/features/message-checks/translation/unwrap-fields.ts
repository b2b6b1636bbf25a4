import type { FieldValue } from "./field-value.ts";
import { isFields, type Fields, type GivenFieldNames } from "./field-lookup.ts";
import { hasWord, matchesMeaning, namesLogPosition } from "./vocabulary.ts";

/**
 * The fields of a request or a reply, without the structs that only wrap them. `Header: {Term}` becomes `Term`,
 * and `Prev: {Index, Term}` becomes `PrevIndex` and `PrevTerm`. A single entry stays a struct.
 */
export function unwrapFields(values: Fields, names: GivenFieldNames = {}): Fields {
  if (!Object.values(values).some(isFields)) return values;
  const opened = new Map<string, FieldValue>();
  const parts: Fields[] = [];
  for (const [name, value] of Object.entries(values)) {
    if (!isFields(value) || name === names.entries) opened.set(name, value);
    else if (namesLogPosition(name, Object.keys(value))) {
      for (const [inner, each] of Object.entries(value)) opened.set(name + inner, each);
    } else if (matchesMeaning(name, "entries") && !hasWord(name, ["append"]))
      opened.set(name, value);
    else parts.push(unwrapFields(value, names));
  }
  for (const part of parts.filter((each) => !isUnused(each, parts))) {
    for (const [name, value] of Object.entries(part)) {
      if (isZero(opened.get(name))) opened.set(name, value);
    }
  }
  return Object.fromEntries(opened);
}

/** An envelope has a part for each message, and each part has a term. Go fills the unused parts with zeros. */
function isUnused(part: Fields, parts: readonly Fields[]): boolean {
  const isSetElsewhere = (name: string): boolean => parts.some((other) => !isZero(other[name]));
  return Object.values(part).every(isZero) && Object.keys(part).some(isSetElsewhere);
}

/** Whether Go gives this value to a field that nobody has set. */
export function isZero(value: FieldValue | undefined): boolean {
  return Array.isArray(value) ? value.length === 0 : !value || value === "0 bytes";
}
