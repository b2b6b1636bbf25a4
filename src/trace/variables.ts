import type { Role } from "../raft/index.ts";
import type { VariableChange } from "./event.ts";

/** The variables of a recorded node: the student's names, and the values as short texts. */
export type Variables = ReadonlyMap<string, string>;

/**
 * The variables of Figure 2 among those of a recorded node. Indexes are as the program counts them: see
 * `indexShift` in the event `variablesChanged`. The lists have one index for each member, in their order.
 */
export interface RecognisedVariables {
  readonly role: RecognisedVariable<Role["kind"]> | undefined;
  readonly currentTerm: RecognisedVariable<number> | undefined;
  readonly commitIndex: RecognisedVariable<number> | undefined;
  readonly lastApplied: RecognisedVariable<number> | undefined;
  readonly nextIndex: RecognisedVariable<readonly number[]> | undefined;
  readonly matchIndex: RecognisedVariable<readonly number[]> | undefined;
}

export interface RecognisedVariable<Value> {
  /** The student's name, such as `volatile.commitIdx`. */
  readonly name: string;
  readonly value: Value;
}

/** Finds the paper's variables under their usual spellings. If two variables fit one, neither is taken. */
export function recogniseVariables(variables: Variables): RecognisedVariables {
  const words = [...variables].map(([name, text]) => ({ name, text, word: normaliseName(name) }));
  const find = <Value>(spelling: RegExp, read: (text: string) => Value | undefined) => {
    const found = words.flatMap(({ name, text, word }) => {
      const value = spelling.test(word) ? read(text) : undefined;
      return value === undefined ? [] : [{ name, value }];
    });
    return found.length === 1 ? found[0] : undefined;
  };
  return {
    role: find(spellings.role, parseRole),
    currentTerm: find(spellings.currentTerm, parseNumber),
    commitIndex: find(spellings.commitIndex, parseNumber),
    lastApplied: find(spellings.lastApplied, parseNumber),
    nextIndex: find(spellings.nextIndex, parseNumbers),
    matchIndex: find(spellings.matchIndex, parseNumbers),
  };
}

/** The variables after an event `variablesChanged`. */
export function variablesAfter(before: Variables, changes: readonly VariableChange[]): Variables {
  const after = new Map(before);
  for (const [name, value] of changes) {
    if (value === null) after.delete(name);
    else after.set(name, value);
  }
  return after;
}

const spellings = {
  // The value shows that a variable is the role. The name only shows that it is the role of now.
  role: /^(?!last|prev|old|next|want)/,
  currentTerm: /^(?:cur|curr|current|my)?term(?:id)?$/,
  commitIndex: /^(?:last|highest)?comm?itt?(?:ed)?(?:log)?(?:index|idx|ind|id)?$/,
  lastApplied: /^(?:last|highest)?appl(?:ied|yed|y)(?:log)?(?:index|idx|ind|id)?$/,
  nextIndex: /^(?:peers?)?next(?:log)?(?:index|indexe?s|indices|idxs?|inds?|ids?)?(?:tosend)?$/,
  matchIndex:
    /^(?:peers?|highest)?(?:match|matched|replicated)(?:log)?(?:index|indexe?s|indices|idxs?|inds?|ids?)?$/,
};

/** The last part of a name, without capitals and underscores. */
function normaliseName(name: string): string {
  return name
    .slice(name.lastIndexOf(".") + 1)
    .replaceAll("_", "")
    .toLowerCase();
}

/** Reads `Leader`, `"follower"`, `STATE_CANDIDATE` and the like. */
function parseRole(text: string): Role["kind"] | undefined {
  const word = text.toLowerCase().replaceAll(/[^a-z]/g, "");
  const role = rolePattern.exec(word)?.[1];
  if (role === undefined) return undefined;
  if (role.startsWith("l")) return "leader";
  return role.startsWith("c") ? "candidate" : "follower";
}

const rolePattern =
  /^(?:raft|rf|server|node|peer)?(?:state|status|role|is|[ekrs])?(leader|candidater?|foll?ower|follow)(?:state|status|role)?$/;

function parseNumber(text: string): number | undefined {
  return /^-?\d{1,15}$/.test(text) ? Number(text) : undefined;
}

/** Reads `[4, 2, 2]`, and a map that has the keys from 0 on: `{0: 4, 1: 2, 2: 2}`. */
function parseNumbers(text: string): readonly number[] | undefined {
  const isMap = text.startsWith("{");
  if (!isMap && !text.startsWith("[")) return undefined;
  const numbers = text
    .slice(1, -1)
    .split(", ")
    .map((item, at) => {
      if (!isMap) return parseNumber(item);
      return item.startsWith(`${at}: `) ? parseNumber(item.slice(`${at}: `.length)) : undefined;
    });
  return numbers.every((number) => number !== undefined) ? numbers : undefined;
}
