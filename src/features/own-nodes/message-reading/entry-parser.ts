import type { Term } from "../../../raft/index.ts";
import { studentCommandText, type Corrections } from "../../message-checks/index.ts";
import { isJsonObject } from "../is-json-object.ts";
import { integerOf, memoizeByName, parseIfJson, type Payload } from "./payload.ts";

/** An entry as a message carries it. */
export interface MessageEntry {
  /** Undefined if the entry does not show its term. */
  readonly term: Term | undefined;
  /** Null if the entry is empty. */
  readonly command: string | null;
  /** The index that the program stores in the entry, if any. */
  readonly index: number | undefined;
}

const roleOf = memoizeByName((name) => ({
  isTerm: /term|^epoch$/i.test(name) && !/prev|last/i.test(name),
  isIndex: /^(?:log_?|entry_?)?(?:index|idx)$/i.test(name),
  isCommand: /^(?:command|cmd|op|operation|data|update|message|msg)$/i.test(name),
  /** Nodes change such a field while the entry stays the same. */
  isStatus: /^(?:is_?)?(?:comm?itt?ed|applied|replicated|acks?|acked|votes)/i.test(name),
}));

/** Reads one program's entries: objects, bare lists, or texts such as `SET x 1 3`. */
export class EntryParser {
  readonly #names: Corrections["entry"];
  /** The positions of a list or a text that may hold the term; -1 is the last one. */
  #positions: readonly number[] = [-1, 0, 1];
  /** The fields with unknown names that may hold the term. Undefined until an entry has such fields. */
  #unnamed: readonly string[] | undefined;

  constructor(names: Corrections["entry"]) {
    this.#names = names;
  }

  /** `term` is that of the request. No entry has a later one. */
  read(carried: unknown, term: Term): MessageEntry {
    const value = parseIfJson(carried);
    if (isJsonObject(value)) return this.#ofObject(value, term);
    const parts = typeof value === "string" ? value.trim().split(/[\s,:;|]/) : value;
    const own = Array.isArray(parts) ? this.#termIn(parts, term) : undefined;
    return { term: own, command: value === null ? null : textOf(value), index: undefined };
  }

  #ofObject(fields: Payload, term: Term): MessageEntry {
    const names = Object.keys(fields);
    const termName = this.#names.term ?? names.find((name) => roleOf(name).isTerm) ?? "";
    const indexName = this.#names.index ?? names.find((name) => roleOf(name).isIndex) ?? "";
    const commandName = names.find((name) => roleOf(name).isCommand);
    if (termName === "" && commandName !== undefined) {
      const others = names.filter((name) => name !== commandName && name !== indexName);
      const own = this.#unnamedTermIn(fields, others, term);
      const value = fields[this.#names.command ?? commandName];
      const command = isEmpty(value) ? null : textOf(value);
      if (own !== undefined) return { term: own, command, index: integerOf(fields[indexName]) };
    }
    const rest = names.filter((name) => name !== termName && name !== indexName);
    const kept = rest.filter((name) => !roleOf(name).isStatus && !isEmpty(fields[name]));
    const [only, other] = kept;
    const isOnly = only !== undefined && other === undefined && roleOf(only).isCommand;
    const name = this.#names.command ?? (isOnly ? only : undefined);
    const whole = () => Object.fromEntries(kept.map((each) => [each, fields[each]]));
    const command = name === undefined ? whole() : fields[name];
    return {
      term: integerOf(fields[termName]),
      command: isEmpty(command) ? null : textOf(command),
      index: integerOf(fields[indexName]),
    };
  }

  /** The first entry of a run has the term of its leader, and no entry has a later one. An index soon has. */
  #unnamedTermIn(fields: Payload, names: readonly string[], term: Term): Term | undefined {
    const termAt = (name: string): number => integerOf(fields[name]) ?? Infinity;
    // A placeholder tells nothing.
    if (this.#unnamed === undefined && names.length > 0 && names.every((name) => termAt(name) <= 0))
      return 0;
    this.#unnamed ??= names.filter((name) => termAt(name) === term);
    this.#unnamed = this.#unnamed.filter((name) => termAt(name) <= term);
    const [first, ...others] = this.#unnamed.map(termAt);
    return others.every((each) => each === first) ? first : undefined;
  }

  #termIn(parts: readonly unknown[], term: Term): Term | undefined {
    const termAt = (position: number): number => integerOf(parts.at(position)) ?? Infinity;
    // A placeholder need not have the form of an entry.
    if (parts.length < 2) return undefined;
    const possible = this.#positions.filter((position) => termAt(position) <= term);
    // A leader's new entries have its own term.
    const current = possible.filter((position) => termAt(position) === term);
    this.#positions = current.length > 0 ? current : possible;
    const [first, ...others] = this.#positions.map(termAt);
    return others.every((each) => each === first) ? first : undefined;
  }
}

function isEmpty(value: unknown): boolean {
  if (typeof value !== "object") return value === undefined || value === "";
  return value === null || Object.keys(value).length === 0;
}

/** Nodes may send the fields of one command in different orders. */
function textOf(value: unknown): string {
  return studentCommandText(typeof value === "string" ? value : sortedJson(value, 0));
}

function sortedJson(value: unknown, depth: number): string {
  if (typeof value !== "object" || value === null) return JSON.stringify(value) ?? "null";
  if (depth > 8) return "…";
  if (Array.isArray(value))
    return `[${value.map((each) => sortedJson(each, depth + 1)).join(",")}]`;
  const members = Object.entries(value).map(([name, each]) => {
    return `${JSON.stringify(name)}:${sortedJson(each, depth + 1)}`;
  });
  return `{${members.toSorted().join(",")}}`;
}
