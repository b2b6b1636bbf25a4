import type { FieldValue } from "./field-value.ts";

/** A struct of the student's program: the names of its fields and their values. */
export type Fields = { readonly [name: string]: FieldValue };

/** What a field means. Students use many names for the same meaning. */
export type Meaning = keyof typeof shapes;

/** The student's own word on which field has a meaning; null if none has it. */
export type Names = { readonly [M in Meaning]?: string | null };

/** Describes names by the words in them. Case and underscores do not count. */
interface Shape {
  /** The name is one of these. */
  readonly is?: readonly string[];
  /** The name contains a word from each of these lists. */
  readonly has?: readonly (readonly string[])[];
  readonly without?: readonly string[];
}

const index = ["index", "idx"];
const included = ["last", "snap", "include"];
const previous = ["pre", "before"];
/** A field such as `TermAndSuccess` packs the answer into the same number. */
const notOwnTerm = [...included, ...previous, "succ", "grant"];

/**
 * Students give the same field different names, but the words in these names hardly differ. We use the
 * first shape that fits a field.
 */
const shapes = {
  term: [
    { is: ["term"] },
    { has: [["cur", "leader", "candidate"], ["term"]], without: notOwnTerm },
    { has: [["term"]], without: [...notOwnTerm, "conflict", "xterm"] },
  ],
  lastLogIndex: [{ has: [["last"], index] }, { is: index }],
  lastLogTerm: [{ has: [["last"], ["term"]] }],
  prevLogIndex: [{ has: [previous, index] }],
  prevLogTerm: [{ has: [previous, ["term"]] }],
  entries: [
    { is: ["entries", "entry", "log", "logs"] },
    { has: [["entr"]], without: [...previous, "last"] },
    { has: [["log", "command", "cmd"]], without: [...index, ...previous, "last", "term"] },
  ],
  /** The term of the entry, in a request that has one command in place of a list of entries. */
  entryTerm: [{ has: [["entry", "command", "cmd"], ["term"]], without: [...previous, "last"] }],
  leaderCommit: [{ has: [["commit"]], without: ["term"] }],
  lastIncludedIndex: [{ has: [included, index] }, { has: [index] }],
  lastIncludedTerm: [{ has: [included, ["term"]] }],
  voteGranted: [
    { has: [["grant"]] },
    { is: ["vote", "voted", "isvote", "isvoted", "ok", "success", "agree"] },
  ],
  success: [{ has: [["succ"]] }, { is: ["ok", "accept", "accepted"] }],
  command: [
    { is: ["command", "cmd", "data", "content", "value", "op"] },
    { has: [["command", "cmd"]], without: [...index, "term", "valid"] },
  ],
  index: [{ has: [index], without: [...included, "pre"] }],
} satisfies Readonly<Record<string, readonly Shape[]>>;

/**
 * For each Go struct type (`shape` in gob.ts): the field name that has each meaning, so that we search
 * for it once.
 */
const found = new WeakMap<object, Map<Meaning, string | undefined>>();

/** The value of the field with this meaning; undefined if no name fits. */
export function fieldOf(fields: Fields, meaning: Meaning, own?: Names): FieldValue | undefined {
  const named = own?.[meaning];
  if (named !== undefined) {
    return named !== null && Object.hasOwn(fields, named) ? fields[named] : undefined;
  }
  const shape: unknown = Object.getPrototypeOf(fields);
  if (typeof shape !== "object" || shape === null || shape === Object.prototype) {
    return valueOf(fields, nameOf(fields, meaning));
  }
  let names = found.get(shape);
  if (names === undefined) found.set(shape, (names = new Map()));
  if (!names.has(meaning)) names.set(meaning, nameOf(fields, meaning));
  return valueOf(fields, names.get(meaning));
}

function valueOf(fields: Fields, name: string | undefined): FieldValue | undefined {
  return name === undefined ? undefined : fields[name];
}

/** Like `fieldOf`, but only for numbers. An integer too large for a JavaScript number gives undefined. */
export function numberOf(fields: Fields, meaning: Meaning, own?: Names): number | undefined {
  const value = fieldOf(fields, meaning, own);
  return typeof value === "number" ? value : undefined;
}

export function boolOf(fields: Fields, meaning: Meaning, own?: Names): boolean | undefined {
  const value = fieldOf(fields, meaning, own);
  return typeof value === "boolean" ? value : undefined;
}

function nameOf(fields: Fields, meaning: Meaning): string | undefined {
  const names = Object.entries(fields)
    .filter(([name, value]) => canMean(name, value, meaning))
    .map(([name]) => ({ name, text: name.toLowerCase().replaceAll("_", "") }));
  for (const shape of shapes[meaning]) {
    const fitting = names.find(({ text }) => fits(text, shape));
    if (fitting !== undefined) return fitting.name;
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

function fits(text: string, { is, has, without = [] }: Shape): boolean {
  if (without.some((word) => text.includes(word))) return false;
  if (is?.includes(text) === true) return true;
  return has?.every((words) => words.some((word) => text.includes(word))) === true;
}

export function isFields(value: FieldValue | undefined): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
