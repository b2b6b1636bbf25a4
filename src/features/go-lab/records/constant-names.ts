import { getOrInsert } from "../../../platform/index.ts";
import { recogniseVariables } from "../../../trace/index.ts";
import { namesDeclaredBy, outsideFunctions } from "../lab/go-declarations.ts";
import { childByField, codeOf, namedChildren, nodesWithin, type GoNode } from "../lab/go-syntax.ts";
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
  readonly #uses: FieldUses;
  /** The constants of each declaration. */
  readonly #groups: readonly (readonly Constant[])[];
  readonly #ofVariables = new Map<string, readonly Constant[]>();

  /** `roots` has the tree of each file of the student's Raft. */
  constructor(roots: readonly GoNode[]) {
    this.#uses = fieldUsesIn(roots);
    this.#groups = roots.flatMap(groupsIn);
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
    if (this.#uses.counters.has(field)) return typed.length > 1 ? typed : [];
    const words = new Set(this.#uses.values.get(field)?.map(withoutCast));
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

interface FieldUses {
  /** What the code assigns to each field, or compares it with. */
  readonly values: ReadonlyMap<string, readonly GoNode[]>;
  /** The code counts with these fields, so their values have no names. */
  readonly counters: ReadonlySet<string>;
}

function fieldUsesIn(roots: readonly GoNode[]): FieldUses {
  const [values, counters] = [new Map<string, GoNode[]>(), new Set<string>()];
  for (const node of roots.flatMap((root) => nodesWithin(root))) {
    const [first, sign] = node.children;
    if (first === undefined || sign === undefined) continue;
    if (["++", "--", "+=", "-="].includes(sign.type)) {
      counters.add(fieldOf(first.type === "expression_list" ? first.children[0] : first));
    }
    for (const [variable, value] of pairsIn(node)) {
      if (value !== undefined) getOrInsert(values, fieldOf(variable), () => []).push(value);
    }
  }
  return { values, counters };
}

/** Empty if the node names no field. */
function fieldOf(node: GoNode | undefined): string {
  return (node?.field === "key" ? node : childByField(node, "field"))?.text ?? "";
}

function withoutCast(value: GoNode): string {
  return codeOf(value).replace(/^u?int\d{0,2}\((\w+)\)$/, "$1");
}

/** The variables that a node sets or compares, each with the other side. */
function pairsIn(node: GoNode): readonly (readonly (GoNode | undefined)[])[] {
  const [left, sign, right] = node.children;
  if (["==", "!=", ":"].includes(sign?.type ?? "")) return [[left, right]];
  if (sign?.type === "=")
    return namedChildren(left).map((each, at) => [each, namedChildren(right)[at]]);
  const [called, [first, second]] = [
    childByField(node, "function"),
    namedChildren(childByField(node, "arguments")),
  ];
  // Atomics: `rf.role.Store(Leader)` and `atomic.StoreInt32(&rf.role, Leader)`.
  if (childByField(called, "field")?.text === "Store")
    return [[childByField(called, "operand"), first]];
  return first?.text.startsWith("&") === true ? [[childByField(first, "operand"), second]] : [];
}

/** The constants outside functions whose values are plain numbers. */
function groupsIn(root: GoNode): readonly (readonly Constant[])[] {
  const declarations = outsideFunctions(root).filter(({ type }) => type === "const_declaration");
  return declarations.map((declaration) => {
    let [type, formula] = ["", ""];
    return namedChildren(declaration).flatMap((spec, iota) => {
      const [name = "_", another] = namesDeclaredBy(spec).map(({ text }) => text);
      const right = childByField(spec, "value");
      // A constant without a value repeats the type and the formula of the one before it.
      if (right !== undefined)
        [type, formula] = [codeOf(childByField(spec, "type")), codeOf(right)];
      const [, cast, inner = formula] = /^(\w+)\(([^()]+)\)$/.exec(formula) ?? [];
      const value = valueOf(inner, iota);
      if (value === undefined || name === "_" || another !== undefined) return [];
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
