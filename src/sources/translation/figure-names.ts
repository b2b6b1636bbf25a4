import { getOrInsert } from "../../platform/index.ts";
import type { FieldValue } from "./field-value.ts";
import { borrowedAmong, soughtAmong, type Meaning } from "./vocabulary.ts";

/** A struct of the student's program: the names of its fields and their values. */
export type Fields = { readonly [name: string]: FieldValue };

/** The student's own word on which field has a meaning; null if none has it. */
export type GivenFieldNames = { readonly [M in Meaning]?: string | null };

/**
 * For each Go struct type (`shape` in gob.ts): the field name that has each meaning, so that we search
 * for it once.
 */
const found = new WeakMap<object, Map<Meaning, string | undefined>>();

/** The value of the field with this meaning; undefined if no name fits. */
export function fieldOf(
  fields: Fields,
  meaning: Meaning,
  own?: GivenFieldNames,
): FieldValue | undefined {
  const named = own?.[meaning];
  if (named !== undefined) {
    return named !== null && Object.hasOwn(fields, named) ? fields[named] : undefined;
  }
  const shape: unknown = Object.getPrototypeOf(fields);
  if (typeof shape !== "object" || shape === null || shape === Object.prototype) {
    return valueOf(fields, nameOf(fields, meaning));
  }
  const names = getOrInsert(found, shape, () => new Map());
  if (!names.has(meaning)) names.set(meaning, nameOf(fields, meaning));
  return valueOf(fields, names.get(meaning));
}

function valueOf(fields: Fields, name: string | undefined): FieldValue | undefined {
  return name === undefined ? undefined : fields[name];
}

/** Like `fieldOf`, but only for numbers. An integer too large for a JavaScript number gives undefined. */
export function numberFieldOf(
  fields: Fields,
  meaning: Meaning,
  own?: GivenFieldNames,
): number | undefined {
  const value = fieldOf(fields, meaning, own);
  return typeof value === "number" ? value : undefined;
}

export function boolOf(
  fields: Fields,
  meaning: Meaning,
  own?: GivenFieldNames,
): boolean | undefined {
  const value = fieldOf(fields, meaning, own);
  return typeof value === "boolean" ? value : undefined;
}

/** The fields that leave no doubt that a request has this index, too. */
const besideIndex = {
  prevLogIndex: ["prevLogTerm", "entries", "leaderCommit"],
  lastLogIndex: ["lastLogTerm"],
} as const;

function nameOf(fields: Fields, meaning: Meaning): string | undefined {
  const names = Object.entries(fields)
    .filter(([name, value]) => canMean(name, value, meaning))
    .map(([name]) => ({ name, text: name.toLowerCase().replaceAll("_", "") }));
  const sought = soughtAmong(names, meaning);
  if (sought !== undefined) return sought.name;
  if (meaning === "prevLogIndex" || meaning === "lastLogIndex") {
    const isClear = besideIndex[meaning].every((each) => nameOf(fields, each) !== undefined);
    return isClear ? borrowedAmong(names, meaning, "sought")?.name : undefined;
  }
  return meaning === "command" || meaning === "term" ? otherInEntry(fields, meaning) : undefined;
}

/** Whether a field of this type can have the meaning. A command can have any type. */
function canMean(name: string, value: FieldValue, meaning: Meaning): boolean {
  if (meaning === "command") return true;
  if (meaning === "success" || meaning === "voteGranted") return typeof value === "boolean";
  if (meaning !== "entries") return typeof value === "number";
  return typeof value === "object" || /^(?:command|cmd|entry)$/i.test(name);
}

/**
 * An entry has a term, a command, and perhaps an index. If the name of one of the first two is known, the
 * remaining field is the other one.
 */
function otherInEntry(fields: Fields, meaning: "term" | "command"): string | undefined {
  const names = Object.keys(fields).filter((name) => !/index|idx/i.test(name));
  const known = meaning === "term" ? /^(?:command|cmd)$/i : /term/i;
  const others = names.filter((name) => !known.test(name));
  return names.length === 2 && others.length === 1 ? others[0] : undefined;
}

export function isFields(value: FieldValue | undefined): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
