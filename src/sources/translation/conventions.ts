import type { Entry, Term } from "../../raft/index.ts";
import type { Call, Reply } from "../../rules/observed/index.ts";
import { absentFields, replyOf, requestOf } from "./calls.ts";
import { correctionsName, correctionsPlace, type Corrections } from "./corrections.ts";
import { Entries, isBlank, type StudentEntry } from "./entries.ts";
import type { ObservedState } from "./facts.ts";
import { isFields, type Fields, type GivenFieldNames } from "./figure-names.ts";
import type { FieldValue } from "./field-value.ts";
import { IndexCounting, type CountedRequest } from "./index-counting.ts";

/** A node asks for votes in each term that it begins, so no reply is this far ahead of all requests. */
const mostUnseenTerms = 1000;

/**
 * Reads the requests, replies and saved states of one solution. What it learns about the solution holds for
 * all tests of a recording. What it cannot find out is undefined for the rules, and `missing` says so.
 */
export class Conventions {
  readonly counting: IndexCounting;
  readonly #corrections: Corrections;
  readonly #missing = new Set<string>();
  /** The methods whose fields we have looked at. */
  readonly #seen = new Set<string>();
  /** For each method that we cannot read: how often it was called. */
  readonly #unread = new Map<string, number>();
  /** The methods whose replies have another number in the field that looks like the term. */
  readonly #termless = new Set<string>();
  #newestTerm: Term = 0;
  #entries: Entries;
  /** True until a node answers a call. Until then no node leads, so every log is empty. */
  #isEmpty = true;
  /** The entry that stands in an empty log, if the solution has one. */
  #placeholder: Entry | undefined;
  /** True if the solution saves unused places after the end of its log. */
  #isPadded = false;

  constructor(corrections: Corrections) {
    this.#corrections = corrections;
    this.#entries = new Entries(corrections.entry);
    this.counting = new IndexCounting(corrections.firstIndex);
  }

  /** What we could not find out, as sentences for the user. */
  get missing(): readonly string[] {
    const unread = [...this.#unread].map(([method, count]) => {
      const calls = count === 1 ? `1 call of ${method} was` : `${count} calls of ${method} were`;
      return `${calls} not checked: the method does not look like a message of the paper with a term. Say what it is in ${correctionsPlace}.`;
    });
    return [...this.#corrections.mistakes, ...unread, ...this.#missing, ...this.counting.missing];
  }

  beginTest(): void {
    this.#entries = new Entries(this.#corrections.entry);
    this.#isEmpty = true;
    this.counting.beginTest();
  }

  /** Undefined if the call is no message of the paper. `stream` is as in `Entries.list`. */
  request(
    route: Pick<Call, "from" | "to" | "method">,
    values: Fields,
    stream: string,
  ): CountedRequest | undefined {
    const { method } = route;
    const correction = this.#corrections.methods.get(method);
    if (correction?.is === "other") return undefined;
    const own = requestOf(method, values, { entries: this.#entries, stream }, correction);
    if (!this.#seen.has(method)) {
      this.#seen.add(method);
      this.#checkNames(`request of ${method}`, values, correction?.request);
      const absent = own && absentFields(method, own.kind, values, correction?.request);
      this.#lack(`request of ${method}`, absent ?? []);
    }
    if (own === undefined) {
      this.#unread.set(method, (this.#unread.get(method) ?? 0) + 1);
      return undefined;
    }
    this.#newestTerm = Math.max(this.#newestTerm, own.term);
    const counted = this.counting.count(route, own);
    const { shown } = counted;
    if (shown.kind === "AppendEntries" && shown.prevLogIndex !== undefined) {
      let index = shown.prevLogIndex;
      for (const entry of shown.entries) this.#entries.place(entry, ++index);
    }
    return counted;
  }

  reply({ to, method, request }: Call, values: Fields): Reply {
    this.#isEmpty = false;
    const names = this.#corrections.methods.get(method)?.reply;
    const reply = replyOf(request, values, names);
    if (names !== undefined) this.#checkNames(`reply of ${method}`, values, names);
    if (reply.isGranted === true) this.counting.accepted(to, request);
    if (reply.isGranted === undefined && request.kind !== "InstallSnapshot") {
      const meaning = request.kind === "AppendEntries" ? "success" : "voteGranted";
      if (names?.[meaning] === undefined) this.#lack(`reply of ${method}`, [meaning]);
    }
    if ((reply.term ?? 0) > this.#newestTerm + mostUnseenTerms) {
      this.#termless.add(method);
      this.#lack(`reply of ${method}`, ["term"]);
    }
    return this.#termless.has(method) ? { ...reply, term: undefined } : reply;
  }

  /** `saved` are the values that a node has saved, in their order. */
  state(saved: readonly FieldValue[], stream: string): ObservedState {
    const values = saved.flatMap((value) => partsOf(value, 2));
    const numbers = values.filter((value) => typeof value === "number");
    const log = this.#isPadded ? undefined : this.#logIn(values, stream);
    const first = log?.[0]?.entry;
    if (this.#isEmpty && log?.length === 1) this.#placeholder ??= first;
    const hasPlaceholder = first !== undefined && this.#isPlaceholder(first);
    return {
      numbers,
      log,
      entries: this.#entries,
      hasPlaceholder,
      isCounted: this.counting.isEstablished,
    };
  }

  #logIn(values: readonly FieldValue[], stream: string): readonly StudentEntry[] | undefined {
    const lists = values.flatMap((value) => {
      const list = this.#entries.list(value, stream);
      return list === undefined ? [] : [list];
    });
    const log = lists.find((list) => list.length > 0) ?? lists[0];
    if (log === undefined || log.length < 2 || !isBlank(log.at(-1)?.entry)) return log;
    // Such a solution removes entries by lowering a number. They stay in the list, and look like the others.
    this.#isPadded = true;
    this.#missing.add(
      `The saved log has ${log.length} places, and does not show how many are in use, so the rules about saved entries cannot judge.`,
    );
    return undefined;
  }

  #isPlaceholder(entry: Entry): boolean {
    const { kind, term } = this.#placeholder ?? { kind: "noOp", term: this.counting.emptyTerm };
    return entry.term === term && entry.kind === kind;
  }

  #lack(struct: string, meanings: readonly string[]): void {
    if (meanings.length === 0) return;
    this.#missing.add(
      `The ${struct} has no field that looks like ${meanings.join(" or ")}, so the rules that need one cannot judge. If it has one, name it in ${correctionsPlace}.`,
    );
  }

  #checkNames(struct: string, values: Fields, names: GivenFieldNames = {}): void {
    for (const name of Object.values(names)) {
      if (name === null || Object.hasOwn(values, name)) continue;
      this.#missing.add(
        `${correctionsName} names the field ${name}, but the ${struct} has only ${Object.keys(values).join(", ")}.`,
      );
    }
  }
}

/**
 * The values in a saved struct. Some students save everything as one struct, and some have a struct for
 * the log.
 */
function partsOf(value: FieldValue, depth: number): readonly FieldValue[] {
  if (!isFields(value) || depth === 0) return [value];
  return Object.values(value).flatMap((each) => partsOf(each, depth - 1));
}
