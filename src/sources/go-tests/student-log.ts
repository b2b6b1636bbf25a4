import type { Entry, LogIndex } from "../../raft/index.ts";
import type { PlacedLog } from "../../rules/observed/index.ts";
import type { Entries, StudentEntry } from "./entries.ts";

/** How the log changes when the node saves a list of entries. */
export interface LogChange {
  /** The entries from this index on were removed; null if none were. */
  readonly truncated: LogIndex | null;
  readonly first: LogIndex;
  readonly appended: readonly Entry[];
}

export interface SavedList {
  readonly placed: PlacedLog;
  readonly change: LogChange;
}

/**
 * The log of a student's node. The node saves it as a list, and nothing in the list says at which index
 * it begins. Some lists begin with a placeholder at index 0, some with entry 1. After a snapshot, a list
 * may begin at any index.
 */
export class StudentLog {
  /** We know nothing about the entries up to this index. */
  #start: LogIndex = 0;
  #entries: Entry[] = [];
  /** The first entry of the list that was saved last, and the index of that entry. */
  #first: { readonly entry: Entry; readonly index: LogIndex } | undefined;

  get lastIndex(): LogIndex {
    return this.#start + this.#entries.length;
  }

  entryAt(index: LogIndex): Entry | undefined {
    return this.#entries[index - this.#start - 1];
  }

  /**
   * Updates the log from a list that the node has saved. Undefined if we cannot find out at which index
   * the list begins.
   */
  save(list: readonly StudentEntry[], entries: Entries): SavedList | undefined {
    const [first] = list;
    if (first === undefined) return undefined;
    const place = this.#placeOf(list, first, entries);
    if (place === undefined) return undefined;
    this.#first = { entry: first.entry, index: place };
    const start = this.#isPlaceholder(first.entry, place) ? place : place - 1;
    const startTerm = start === place ? first.entry.term : (this.entryAt(start)?.term ?? 0);
    const saved = list.slice(start + 1 - place).map(({ entry }) => entry);
    const change = this.replace(start + 1, saved);
    return { placed: { start, startTerm, entries: saved }, change };
  }

  #placeOf(
    list: readonly StudentEntry[],
    first: StudentEntry,
    entries: Entries,
  ): LogIndex | undefined {
    const places = placesOf(list, entries);
    const place = commonest(places);
    const before = this.#first;
    if (first.entry === before?.entry) {
      // The list begins with the same entry as the last one, so it probably begins at the same index. A
      // few other entries do not prove the opposite, since a test may send the same command twice. But
      // the placeholder of a snapshot proves nothing: it looks the same after the next snapshot.
      const isTelling = first.entry.kind !== "noOp" || first.entry.term === 0;
      const isAsBefore = before.index + list.length - 1 === this.lastIndex;
      if (places.length === 0 && (isTelling || isAsBefore)) return before.index;
      if (isTelling && places.includes(before.index)) return before.index;
    }
    if (place !== undefined || before !== undefined) return place;
    // Before the first snapshot, a list begins with entry 1, or with a placeholder before entry 1.
    return first.entry.term === 0 ? 0 : 1;
  }

  /**
   * Whether the first entry of a list is only a placeholder. Some students put one for the snapshot at
   * the index of the last entry that the snapshot replaces.
   */
  #isPlaceholder(entry: Entry, place: LogIndex): boolean {
    if (place <= 1) return place === 0;
    const known = this.entryAt(place);
    return known === undefined ? entry.kind === "noOp" : known.term === entry.term;
  }

  /** Makes these entries the whole log from index `first` on. */
  replace(first: LogIndex, entries: readonly Entry[]): LogChange {
    if (first > this.lastIndex + 1) {
      // A snapshot has replaced all entries before `first`.
      [this.#start, this.#entries] = [first - 1, []];
    }
    const skipped = Math.max(0, this.#start + 1 - first);
    const from = first + skipped;
    const at = from - this.#start - 1;
    const kept = entries.slice(skipped);
    let same = 0;
    while (same < kept.length && this.#entries[at + same] === kept[same]) same++;
    const truncated = at + same < this.#entries.length ? from + same : null;
    const appended = kept.slice(same);
    this.#entries.length = at + same;
    for (const entry of appended) this.#entries.push(entry);
    return { truncated, first: from + same, appended };
  }

  /**
   * Makes sure that the log holds these entries from index `first` on. If one of them is missing or
   * different, they replace all entries from `first` on.
   */
  merge(first: LogIndex, entries: readonly Entry[]): LogChange {
    const differs = entries.findIndex((entry, at) => this.entryAt(first + at) !== entry);
    if (differs !== -1) return this.replace(first, entries);
    return { truncated: null, first: first + entries.length, appended: [] };
  }
}

/**
 * At which indexes the list may begin. Each of its last entries gives one answer: from the index that the
 * student stores in it, or from its index in AppendEntries.
 */
function placesOf(list: readonly StudentEntry[], entries: Entries): readonly LogIndex[] {
  const places: LogIndex[] = [];
  for (let at = list.length - 1; at >= Math.max(0, list.length - mostLookedAt); at--) {
    const each = list[at];
    if (each === undefined) continue;
    // An empty first entry may be a placeholder that the node itself has made for a snapshot.
    if (at === 0 && each.entry.kind === "noOp") continue;
    const index = entries.placeOf(each);
    if (index !== undefined && index >= at) places.push(index - at);
  }
  return places;
}

/** The index that most entries give. If several indexes are equally common, the newest entries decide. */
function commonest(places: readonly LogIndex[]): LogIndex | undefined {
  const count = (place: LogIndex) => places.filter((each) => each === place).length;
  return places.toSorted((one, other) => count(other) - count(one))[0];
}

const mostLookedAt = 8;
