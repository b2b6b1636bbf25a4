import { getOrInsert } from "../../../platform/index.ts";
import { recogniseVariables } from "../../../trace/index.ts";
import { closing } from "../lab/go-source.ts";
import type { RawValue } from "./insight-records.ts";

interface Constant {
  readonly name: string;
  /** Empty if it has none. */
  readonly type: string;
  readonly value: string;
  /** Whether its value comes from `iota`. */
  readonly isCounted: boolean;
}

/** Gives the values of variables the names of the student's constants, such as `Leader` for 2. */
export class ConstantNames {
  readonly #code: string;
  /** The constants of each declaration. */
  readonly #groups: readonly (readonly Constant[])[];
  readonly #ofVariables = new Map<string, readonly Constant[]>();

  /** `code` has all files of the student's Raft, without comments and strings. */
  constructor(code: string) {
    this.#code = code;
    this.#groups = groupsIn(code);
  }

  /** The value keeps its text unless exactly one of the variable's constants has it. */
  textOf({ name, type, text }: RawValue): string {
    const constants = getOrInsert(this.#ofVariables, name, () =>
      isIndexOrTerm(name) ? [] : this.#constantsOf(name, type),
    );
    const [first, second] = constants.filter(({ value }) => value === text);
    return first === undefined || second !== undefined ? text : first.name;
  }

  #constantsOf(name: string, type: string): readonly Constant[] {
    const all = this.#groups.flat();
    const typed = all.filter((each) => type !== "" && each.type === type);
    const field = name.slice(name.lastIndexOf(".") + 1);
    const words = wordsBeside(field, this.#code);
    if (words === undefined) return typed.length > 1 ? typed : [];
    const used = all.filter((each) => words.has(each.name));
    // In `const ( A State = 0; B = 1 )` only the first has the type, which is seldom what its author meant.
    const known = new Set([...typed, ...used]);
    const groups = this.#groups.filter((group) => group.some((each) => known.has(each)));
    const related = groups.flatMap((group) => {
      const roles = rolesIn(group);
      if (roles.length > 0) return roles.some((each) => known.has(each)) ? roles : [];
      return known.size > 1 && group.every(({ isCounted }) => isCounted) ? group : [];
    });
    const found = [...new Set([...known, ...related])];
    // A single constant, such as a timeout, is a value that the variable has, and not a name for it.
    if (found.length > 1) return found;
    return /^(?:state|role|status)$/i.test(field) ? rolesIn(all) : [];
  }
}

function rolesIn(constants: readonly Constant[]): readonly Constant[] {
  return constants.filter(({ name }) => recogniseVariables(new Map([["", name]])).role);
}

/** These stay numbers, even where a constant such as `NoIndex` has their value. */
function isIndexOrTerm(name: string): boolean {
  return Object.values(recogniseVariables(new Map([[name, "0"]]))).some(Boolean);
}

/**
 * The names that the code assigns to a field, or compares it with. Undefined if the code counts with the
 * field, so that its values have no names.
 */
function wordsBeside(field: string, code: string): ReadonlySet<string> | undefined {
  const words = new Set<string>();
  for (const found of code.matchAll(/\b\w+/g)) {
    if (found[0] !== field) continue;
    const end = found.index + field.length;
    const after = code.slice(end, end + 100).replaceAll(/[ \t]/g, "");
    const isField = code.charAt(found.index - 1) === ".";
    if (isField && /^(?:\+\+|--|[-+]=)/.test(after)) return undefined;
    const before = code.slice(Math.max(found.index - 24, 0), found.index);
    // In `rf.role, rf.votedFor = Candidate, rf.me` the first value is not the field's.
    if (/, ?\w{1,20}\.$/.test(before) && /^=(?!=)/.test(after)) continue;
    const isAddress = /&\w{1,20}\.$/.test(before);
    const sign = (isField ? (isAddress ? /^,/ : /^(?:[=!]?=|\.Store\()/) : /^:(?!=)/).exec(after);
    if (sign === null) continue;
    const word = /^(?:u?int\d{0,2}\()?(\w+)[\r\n,;:){}&|]/.exec(after.slice(sign[0].length))?.[1];
    if (word !== undefined) words.add(word);
  }
  return words;
}

/** The constants outside functions whose values are plain numbers. */
function groupsIn(code: string): readonly (readonly Constant[])[] {
  return [...code.matchAll(/^const\b ?(\(?)/gm)].map(({ 0: head, 1: bracket, index }) => {
    const begin = index + head.length;
    const end = bracket === "" ? code.indexOf("\n", begin) : closing(code, begin - 1);
    const lines = code.slice(begin, end === -1 ? undefined : end).split(/[\n;]/);
    let [type, formula] = ["", ""];
    return lines
      .filter((line) => line.trim() !== "")
      .flatMap((line, iota) => {
        const [left = "", right] = line.split("=");
        const [name = "", ownType = ""] = left.trim().split(/\s+/);
        // A constant without a value repeats the type and the formula of the one before it.
        if (right !== undefined) [type, formula] = [ownType, right.replaceAll(/\s/g, "")];
        const [, cast, inner = formula] = /^(\w+)\(([^()]+)\)$/.exec(formula) ?? [];
        const value = valueOf(inner, iota);
        if (value === undefined || name === "_" || name.endsWith(",")) return [];
        const isCounted = inner.includes("iota");
        return [{ name, type: cast ?? type, value: String(value), isCounted }];
      });
  });
}

function valueOf(formula: string, iota: number): number | undefined {
  if (/^-?(?:0|[1-9]\d{0,14})$/.test(formula)) return Number(formula);
  if (formula === "1<<iota") return 2 ** iota;
  const sum = /^(?:iota([-+]\d{1,9})?|(\d{1,9})\+iota)$/.exec(formula);
  return sum === null ? undefined : iota + Number(sum[1] ?? sum[2] ?? 0);
}
