import { getOrInsert } from "../../../platform/index.ts";
import type { FieldValue } from "./field-value.ts";
import {
  canonicalSpellingOf,
  findFallbackIndexName,
  findNameByMeaning,
  hasWord,
  matchesMeaning,
  type FieldMeaning,
} from "./vocabulary.ts";

/** A struct of the student's program: the names of its fields and their values. */
export type Fields = { readonly [name: string]: FieldValue };

/** The student's own word on which field has a meaning; null if none has it. */
export type GivenFieldNames = { readonly [M in FieldMeaning]?: string | null };

/**
 * For each Go struct type (`shape` in gob.ts): the field name that has each meaning, so that we search
 * for it once.
 */
const found = new WeakMap<object, Map<FieldMeaning, string | undefined>>();

/** The value of the field with this meaning; undefined if no name fits. */
export function fieldOf(
  fields: Fields,
  meaning: FieldMeaning,
  own?: GivenFieldNames,
): FieldValue | undefined {
  const named = own?.[meaning];
  if (named !== undefined) {
    return named !== null && Object.hasOwn(fields, named) ? fields[named] : undefined;
  }
  const shape: unknown = Object.getPrototypeOf(fields);
  if (typeof shape !== "object" || shape === null || shape === Object.prototype) {
    return valueOf(fields, fieldNameOf(fields, meaning));
  }
  const names = getOrInsert(found, shape, () => new Map());
  if (!names.has(meaning)) names.set(meaning, fieldNameOf(fields, meaning));
  return valueOf(fields, names.get(meaning));
}

function valueOf(fields: Fields, name: string | undefined): FieldValue | undefined {
  return name === undefined ? undefined : fields[name];
}

/** Like `fieldOf`, but only for numbers. An integer too large for a JavaScript number gives undefined. */
export function numberFieldOf(
  fields: Fields,
  meaning: FieldMeaning,
  own?: GivenFieldNames,
): number | undefined {
  const value = fieldOf(fields, meaning, own);
  return typeof value === "number" ? value : undefined;
}

/** The fields that leave no doubt that a request has this index, too. */
const besideIndex = {
  prevLogIndex: ["prevLogTerm", "entries", "leaderCommit"],
  lastLogIndex: ["lastLogTerm"],
} as const;

/** The name of the field with this meaning; undefined if no name fits. */
export function fieldNameOf(fields: Fields, meaning: FieldMeaning): string | undefined {
  const names = Object.entries(fields)
    .filter(([name, value]) => canMean(name, value, meaning))
    .map(([name]) => ({ name, text: canonicalSpellingOf(name) }));
  const sought = findNameByMeaning(names, meaning);
  if (sought !== undefined) return sought.name;
  if (meaning === "prevLogIndex" || meaning === "lastLogIndex") {
    const isClear = besideIndex[meaning].every((each) => fieldNameOf(fields, each) !== undefined);
    const borrowed = isClear ? findFallbackIndexName(names, meaning, "sought") : undefined;
    if (borrowed !== undefined) return borrowed.name;
  }
  if (meaning === "command" || meaning === "term") return otherInEntry(fields, meaning);
  const [list, otherList] = Object.keys(fields).filter((name) => isListOfStructs(fields[name]));
  if (meaning === "entries") return otherList === undefined ? list : undefined;
  const [index, term] = pairIn(fields) ?? [];
  const named: { readonly [M in FieldMeaning]?: string | undefined } =
    list === undefined
      ? { lastLogIndex: index, lastLogTerm: term, lastIncludedIndex: index, lastIncludedTerm: term }
      : { prevLogIndex: index, prevLogTerm: term };
  return named[meaning];
}

function isListOfStructs(value: FieldValue | undefined): boolean {
  return Array.isArray(value) && (value.length === 0 || isFields(value[0]));
}

/** Each request names one entry by its index and its term, in two fields such as `BaseIndex` and `BaseTerm`. */
function pairIn(fields: Fields): readonly [index: string, term: string] | undefined {
  const numbers = Object.keys(fields).filter((name) => typeof fields[name] === "number");
  const [only, other] = numbers.flatMap((term) => {
    const stem = canonicalSpellingOf(term).replace("term", "");
    if (stem === "" || hasWord(stem, ["commit", "leader", "candidate", "cur"])) return [];
    const spellings = new Set([stem, `${stem}index`, `${stem}idx`]);
    const index = numbers.find((name) => name !== term && spellings.has(canonicalSpellingOf(name)));
    return index === undefined || stem === canonicalSpellingOf(term)
      ? []
      : [[index, term] as const];
  });
  return other === undefined ? only : undefined;
}

/** Whether a field of this type can have the meaning. A command can have any type. */
function canMean(name: string, value: FieldValue, meaning: FieldMeaning): boolean {
  if (meaning === "command") return true;
  if (meaning === "general" || meaning === "tag") return typeof value !== "object";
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
  const other = meaning === "term" ? "command" : "term";
  const others = names.filter((name) => !known.test(name) && !matchesMeaning(name, other));
  return names.length === 2 && others.length === 1 ? others[0] : undefined;
}

export function isFields(value: FieldValue | undefined): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
