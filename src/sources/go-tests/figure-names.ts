import type { GobValue } from "./gob.ts";

/** A struct of the student's program: the names of its fields and their values. */
export type Fields = { readonly [name: string]: GobValue };

/** What a field means. Students use many names for the same meaning. */
export type Meaning = keyof typeof shapes;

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

/**
 * Students give the same field different names, but the words in these names hardly differ. We use the
 * first shape that fits a field.
 */
const shapes = {
  term: [{ is: ["term"] }, { has: [["term"]], without: [...included, "pre", "conflict", "xterm"] }],
  lastLogIndex: [{ has: [["last"], index] }, { is: index }],
  lastLogTerm: [{ has: [["last"], ["term"]] }],
  prevLogIndex: [{ has: [["pre"], index] }],
  prevLogTerm: [{ has: [["pre"], ["term"]] }],
  entries: [{ has: [["entr"]] }, { is: ["log", "logs"] }],
  leaderCommit: [{ has: [["commit"]] }],
  lastIncludedIndex: [{ has: [included, index] }, { has: [index] }],
  lastIncludedTerm: [{ has: [included, ["term"]] }],
  voteGranted: [
    { has: [["grant"]] },
    { is: ["vote", "voted", "isvote", "isvoted", "ok", "success", "agree"] },
  ],
  success: [{ has: [["succ"]] }, { is: ["ok", "accept", "accepted"] }],
  command: [
    { is: ["command", "cmd", "data", "content", "value", "op"] },
    { has: [["command", "cmd"]] },
  ],
  index: [{ has: [index], without: [...included, "pre"] }],
} satisfies Readonly<Record<string, readonly Shape[]>>;

/**
 * For each Go struct type (`shape` in gob.ts): the field name that has each meaning, so that we search
 * for it once.
 */
const found = new WeakMap<object, Map<Meaning, string | undefined>>();

/** The value of the field with this meaning; undefined if no name fits. */
export function fieldOf(fields: Fields, meaning: Meaning): GobValue | undefined {
  const shape: unknown = Object.getPrototypeOf(fields);
  if (typeof shape !== "object" || shape === null || shape === Object.prototype) {
    return valueOf(fields, nameOf(fields, meaning));
  }
  let names = found.get(shape);
  if (names === undefined) found.set(shape, (names = new Map()));
  if (!names.has(meaning)) names.set(meaning, nameOf(fields, meaning));
  return valueOf(fields, names.get(meaning));
}

function valueOf(fields: Fields, name: string | undefined): GobValue | undefined {
  return name === undefined ? undefined : fields[name];
}

/** Like `fieldOf`, but only for numbers. An integer too large for a JavaScript number gives undefined. */
export function numberOf(fields: Fields, meaning: Meaning): number | undefined {
  const value = fieldOf(fields, meaning);
  return typeof value === "number" ? value : undefined;
}

export function boolOf(fields: Fields, meaning: Meaning): boolean | undefined {
  const value = fieldOf(fields, meaning);
  return typeof value === "boolean" ? value : undefined;
}

function nameOf(fields: Fields, meaning: Meaning): string | undefined {
  const names = Object.keys(fields).map((name) => {
    return { name, text: name.toLowerCase().replaceAll("_", "") };
  });
  for (const shape of shapes[meaning]) {
    const fitting = names.find(({ text }) => fits(text, shape));
    if (fitting !== undefined) return fitting.name;
  }
  return undefined;
}

function fits(text: string, { is, has, without = [] }: Shape): boolean {
  if (without.some((word) => text.includes(word))) return false;
  if (is?.includes(text) === true) return true;
  return has?.every((words) => words.some((word) => text.includes(word))) === true;
}

export function isFields(value: GobValue | undefined): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
