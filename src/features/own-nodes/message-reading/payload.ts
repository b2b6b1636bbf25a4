import { counted } from "../../../cluster/index.ts";
import { BoundedMap } from "../../../rules/checks/index.ts";
import { isJsonObject } from "../is-json-object.ts";

/** The fields of a message by the program's own names. */
export type Payload = Readonly<Record<string, unknown>>;

const deepest = 4;
/** A larger object is a table, such as the data of a snapshot. Opening each row would take quadratic time. */
const maxUnwrappedFields = 64;
const wrappers = /^(?:payload|body|args|params|message|msg|request|response|reply|result|data)$/i;
const entryLike = /entr|^logs?$|command|suffix/i;

/**
 * The fields of a message without its wrappers, such as `payload`, or JSON inside a text. The positions of a
 * list are named by their numbers.
 */
export function withoutWrappers(values: unknown, depth = 0): Payload {
  const value = parseIfJson(values);
  if (Array.isArray(value)) return Object.fromEntries(value.slice(0, 16).entries());
  if (!isJsonObject(value)) return value === undefined || value === null ? {} : { 0: value };
  let fields = value;
  const names = Object.keys(value);
  for (const name of depth < deepest && names.length <= maxUnwrappedFields ? names : []) {
    const isEntry = entryLike.test(name) && !name.toLowerCase().includes("append");
    const inner = isEntry ? undefined : parseIfJson(value[name]);
    if (!isJsonObject(inner)) continue;
    const { [name]: _, ...outer } = fields;
    if (/^(?:prev(?!ote)|last)/i.test(name)) {
      const named = Object.entries(inner).map(([key, each]) => [`${name}.${key}`, each] as const);
      fields = { ...outer, ...Object.fromEntries(named) };
      continue;
    }
    const own = withoutWrappers(inner, depth + 1);
    if (isUnusedPart(own, outer)) continue;
    // Where both have a field of one name, the one beside the term counts.
    if (hasTerm(own) && !hasTerm(outer)) fields = { ...outer, ...own };
    else if (wrappers.test(name)) fields = { ...own, ...outer };
  }
  return fields;
}

/** Whether a field is the sender's term, and not that of an entry. */
function hasTerm(fields: Payload): boolean {
  return Object.keys(fields).some((name) => {
    const mayBeOwn = /term|^epoch$/i.test(name) && !/pre|last|log/i.test(name);
    return mayBeOwn && findMatchingIndexField(name, fields) === undefined;
  });
}

/** With one of these words, a term is the sender's, and an index may be its id. */
const owners = new Set(["cur", "curr", "current", "leader", "candidate", "sender", "node"]);

const stemOf = memoizeByName((name) => {
  const words = wordsOfIdentifier(name).filter((word) => !["term", "index", "idx"].includes(word));
  return { stem: words.join("") };
});

/** For a field such as `BaseTerm`: the field such as `BaseIndex`, with which it names an entry. */
export function findMatchingIndexField(term: string, fields: Payload): string | undefined {
  const { stem } = stemOf(term);
  if (stem.length <= 2 || owners.has(stem)) return undefined;
  return Object.keys(fields).find((name) => {
    return name !== term && typeof fields[name] === "number" && stemOf(name).stem === stem;
  });
}

/** An envelope may have a part for each message, and fill the unused ones with zeros. */
function isUnusedPart(part: Payload, others: Payload): boolean {
  const isSet = (fields: Payload) => Object.values(fields).some(Boolean);
  const isUsed = (other: unknown) => isJsonObject(other) && hasTerm(other) && isSet(other);
  return !isSet(part) && Object.values(others).some(isUsed);
}

/** The value in a text that is JSON; any other value as it is. */
export function parseIfJson(value: unknown): unknown {
  if (typeof value !== "string" || !/^\s{0,8}[[{]/.test(value)) return value;
  try {
    return JSON.parse(value);
  } catch {
    return value;
  }
}

/** Some encoders write large numbers as texts, and some write every number so. */
export function integerOf(value: unknown): number | undefined {
  const number = typeof value === "string" && /^-?\d{1,15}$/.test(value) ? Number(value) : value;
  return typeof number === "number" && Number.isSafeInteger(number) ? number : undefined;
}

/** The words of a name in small letters: `/raft/requestVote` has raft, request and vote. */
export function wordsOfIdentifier(name: string): readonly string[] {
  const spaced = name.slice(-200).replace(/([a-z])([A-Z])/g, "$1 $2");
  return spaced.toLowerCase().match(/[a-z]+/g) ?? [];
}

/** Remembers what a function returns for the newest names. Programs use few names, again and again. */
export function memoizeByName<Value extends object>(
  compute: (name: string) => Value,
): (name: string) => Value {
  const known = new BoundedMap<string, Value>(2000);
  return (name) => {
    const value = known.get(name) ?? compute(name);
    if (name.length <= 200) known.set(name, value);
    return value;
  };
}

const maxTextLength = 60;
const maxFields = 24;

/** The fields for the trace, each with its value as a short text. */
export function shortPayload(payload: Payload): readonly (readonly [string, string])[] {
  const names = Object.keys(payload).slice(0, maxFields);
  return names.map((name) => [name.slice(0, maxTextLength), shortText(payload[name])]);
}

function shortText(value: unknown): string {
  if (Array.isArray(value) && value.length > 0) return counted(value.length, "element");
  if (isJsonObject(value)) return `{${Object.keys(value).join(", ").slice(0, maxTextLength)}}`;
  const text = typeof value === "string" ? value : (JSON.stringify(value) ?? "");
  // A slice would keep the whole text in memory.
  return text.length <= maxTextLength ? text : `${structuredClone(text.slice(0, maxTextLength))}…`;
}
