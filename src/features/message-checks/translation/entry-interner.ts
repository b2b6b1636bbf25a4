import { getOrInsert } from "../../../platform/index.ts";
import type { Entry, LogIndex } from "../../../raft/index.ts";
import { fieldOf, isFields, numberFieldOf, type GivenFieldNames } from "./field-lookup.ts";
import type { FieldValue } from "./field-value.ts";

/** An entry of a student's log. */
export interface StudentEntry {
  readonly entry: Entry;
  /** The index that the student stores in the entry, if any. */
  readonly index: LogIndex | undefined;
}

interface List {
  readonly values: readonly FieldValue[];
  readonly entries: readonly StudentEntry[];
  /** The same entries without the student's indexes. */
  readonly plain: readonly Entry[];
}

const emptyList: List = { values: [], entries: [], plain: [] };

/** Longer commands are cut. Some tests send commands of thousands of characters. */
const maxCommandLength = 80;

/** The entries of one test. An entry that is sent or saved again is the same object as before. */
export class EntryInterner {
  readonly #byText = new Map<string, Entry>();
  readonly #lists = new Map<string, List>();
  /**
   * The last entry that `notePosition` got for each index. Nodes send most entries again and again, and `notePosition`
   * skips the repeated ones.
   */
  readonly #newest: Entry[] = [];
  /** The index of each entry in AppendEntries; null if the same entry had several. */
  readonly #positions = new Map<Entry, LogIndex | null>();
  /** The index that the student stores in each entry; null if the same entry had several. */
  readonly #noted = new Map<Entry, LogIndex | null>();
  /**
   * True once we see that the student's stored indexes are not the indexes in the log. Some students do not
   * count the empty entry with which a leader begins its term.
   */
  #isOwnCount = false;
  /** The commands that `Start` has accepted. */
  readonly #started = new Set<string>();
  #negativeTerm: number | undefined;
  readonly #names: GivenFieldNames;

  /** `names` are the student's corrections for the fields of an entry. */
  constructor(names: GivenFieldNames = {}) {
    this.#names = names;
  }

  /** Whether the indexes that the student stores in the entries are not those in the log. */
  get isOwnCount(): boolean {
    return this.#isOwnCount;
  }

  /**
   * Turns a list of values into log entries; undefined if the list is not a log.
   *
   * `stream` names the series to which the list belongs, such as the logs that one node saves. Most values
   * are the same objects as in the previous list of the series, and need not be read again.
   */
  list(value: FieldValue | undefined, stream: string): readonly StudentEntry[] | undefined {
    return Array.isArray(value) ? this.#read(value, stream)?.entries : undefined;
  }

  /** Like `list`, but without the indexes that the student stores in the entries. */
  plainList(values: readonly FieldValue[], stream: string): readonly Entry[] | undefined {
    return this.#read(values, stream)?.plain;
  }

  /** The entry of a request that has its command and its term in fields of their own. */
  single(term: number, command: FieldValue): Entry {
    return this.#once(Math.max(term, 0), command);
  }

  noteStarted(command: string): void {
    this.#started.add(command);
  }

  /** The term that the program has given to a command, if that is negative. The entry itself has the term 0. */
  negativeTermOf(entry: Entry | undefined): number | undefined {
    return entry?.kind === "command" && entry.term === 0 ? this.#negativeTerm : undefined;
  }

  notePosition(entry: Entry, index: LogIndex): void {
    if (this.#newest[index] === entry) return;
    this.#newest[index] = entry;
    const noted = this.#noted.get(entry) ?? index;
    if (noted !== index) this.#isOwnCount = true;
    const known = this.#positions.get(entry);
    if (known === undefined) this.#positions.set(entry, index);
    else if (known !== index) this.#positions.set(entry, null);
  }

  /**
   * The index of the entry in the log. We use the index that the student stores in the entry, if we can
   * trust it. Otherwise we use the index from AppendEntries; undefined if that is not known for certain.
   */
  positionOf({ entry, index = 0 }: StudentEntry): LogIndex | undefined {
    if (index > 0 && !this.#isOwnCount) return index;
    return this.#positions.get(entry) ?? undefined;
  }

  #read(values: readonly FieldValue[], stream: string): List | undefined {
    // A heartbeat has no entries. So we keep the last list that had some, and compare the next list with it.
    if (values.length === 0) return emptyList;
    const before = this.#lists.get(stream) ?? emptyList;
    if (values === before.values) return before;
    const entries = before.entries.slice(0, values.length);
    const plain = before.plain.slice(0, values.length);
    const known = entries.length;
    for (let at = 0; at < values.length; at++) {
      const value = values[at];
      if (at < known && before.values[at] === value) continue;
      const read = isFields(value) ? this.#entryOf(value) : undefined;
      if (read === undefined) return undefined;
      entries[at] = read;
      plain[at] = read.entry;
    }
    const list = { values, entries, plain };
    this.#lists.set(stream, list);
    return list;
  }

  #entryOf(fields: { readonly [name: string]: FieldValue }): StudentEntry | undefined {
    const term = numberFieldOf(fields, "term", this.#names);
    const command = fieldOf(fields, "command", this.#names);
    if (term === undefined || command === undefined) return undefined;
    const index = numberFieldOf(fields, "index", this.#names);
    // No leader has a negative term, so such an entry only fills a slot, as in some heartbeats.
    // A client's command is the exception: the skeleton of `Start` has `term := -1`.
    const isFiller = term < 0 && !this.#started.has(studentCommandText(command));
    if (term < 0 && !isFiller) this.#negativeTerm = term;
    const entry = this.#once(Math.max(term, 0), isFiller ? null : command);
    // A solution that counts from 0 stores this index in its first command.
    if (index === 0 && term > 0 && command !== null) this.#isOwnCount = true;
    if (index !== undefined && index > 0) {
      const noted = this.#noted.get(entry) ?? index;
      this.#noted.set(entry, this.#noted.get(entry) === null || noted !== index ? null : index);
    }
    return { entry, index };
  }

  #once(term: number, command: FieldValue): Entry {
    const text = command === null ? "" : studentCommandText(command);
    const key = `${term} ${command === null} ${text}`;
    return getOrInsert(this.#byText, key, () =>
      command === null ? { kind: "noOp", term } : { kind: "command", term, command: text },
    );
  }
}

/** Whether the entry is Go's zero value: a placeholder, or a slot that is not in use. */
export function isZeroEntry(entry: Entry | undefined): boolean {
  return entry?.kind === "noOp" && entry.term === 0;
}

export function studentCommandText(command: FieldValue): string {
  const text = typeof command === "string" ? command : JSON.stringify(command);
  return text.length <= maxCommandLength
    ? text
    : `${text.slice(0, maxCommandLength)}… (${text.length} characters)`;
}
