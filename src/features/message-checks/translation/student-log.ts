import type { Entry, LogIndex, Term } from "../../../raft/index.ts";
import { isSameCommand, type IndexedLog } from "../observed/index.ts";
import { isZeroEntry, type EntryInterner, type StudentEntry } from "./entry-interner.ts";

/** How the log changes when the node saves a list of entries. */
export interface LogChange {
  /** The entries from this index on were removed; null if none were. */
  readonly truncated: LogIndex | null;
  readonly first: LogIndex;
  readonly appended: readonly Entry[];
}

export interface SavedList {
  readonly placed: IndexedLog;
  readonly change: LogChange;
}

/** What else tells where a saved list begins. */
interface Hints {
  /** The numbers that were saved with the list. The last index of the snapshot is usually among them. */
  readonly numbers: readonly number[];
  readonly hasPlaceholder: boolean;
}

/** A saved list, the index of its first entry, and the numbers that were saved with it. */
interface Before {
  readonly list: readonly StudentEntry[];
  readonly index: LogIndex;
  /** As in `IndexedLog`. */
  readonly start: LogIndex;
  readonly startTerm: Term;
  readonly numbers: readonly number[];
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
  /** The last list whose position we found. */
  #before: Before | undefined;
  /** True if the node has saved a list since then. */
  #isLost = false;
  /** The first entry of the last saved list, whether or not we found its position. */
  #head: Entry | undefined;
  /** True once the node has saved an empty list. Its solution then has no placeholders. */
  #isBare = false;
  /** The last index of the newest snapshot that a leader has sent to the node. */
  #offered: LogIndex = 0;
  #offeredTerm: Term | undefined;
  /** The last indexes of the newest snapshots that the node has got, from its service or from a leader. */
  #snapshots: readonly LogIndex[] = [];
  readonly #hasRepeats: boolean;

  /** `hasRepeats` is true if many entries may have the same command, because clients try again. */
  constructor(hasRepeats = false) {
    this.#hasRepeats = hasRepeats;
  }

  get lastIndex(): LogIndex {
    return this.#start + this.#entries.length;
  }

  /** Whether we have not found the position of the last saved list. */
  get isLost(): boolean {
    return this.#isLost;
  }

  entryAt(index: LogIndex): Entry | undefined {
    return this.#entries[index - this.#start - 1];
  }

  /** Notes that a snapshot has arrived. The node may replace its log by it. */
  offer(lastIncludedIndex: LogIndex, lastIncludedTerm?: Term): void {
    if (lastIncludedIndex >= this.#offered)
      [this.#offered, this.#offeredTerm] = [lastIncludedIndex, lastIncludedTerm];
    this.noteSnapshot(lastIncludedIndex);
  }

  /** Notes that the log may soon begin after this index. */
  noteSnapshot(index: LogIndex): void {
    this.#snapshots = [...this.#snapshots.filter((each) => each !== index), index].slice(
      -maxLookedAt,
    );
  }

  /**
   * Updates the log from a list that the node has saved. Undefined if we cannot find out at which index
   * the list begins.
   */
  save(
    list: readonly StudentEntry[],
    entries: EntryInterner,
    hints: Hints = { numbers: [], hasPlaceholder: false },
  ): SavedList | undefined {
    const [first] = list;
    this.#isBare ||= first === undefined;
    const position = this.#hasRepeats
      ? this.#confirmedPositionOf(list, entries, hints)
      : first && this.#positionOf(list, first, entries, hints);
    const headBefore = this.#head;
    [this.#isLost, this.#head] = [position === undefined, first?.entry];
    if (position === undefined) return undefined;
    const isHeld = first !== undefined && this.#isPlaceholder(first.entry, position, entries);
    const start = isHeld ? position : position - 1;
    const isKept = first?.entry === headBefore;
    const startTerm = this.#termAt(start, isHeld && !isKept ? first.entry : undefined);
    this.#before = { list, index: position, start, startTerm, numbers: hints.numbers };
    const saved = list.slice(start + 1 - position).map(({ entry }) => entry);
    const change = this.replace(start + 1, saved);
    // A leader saves a repeated command before it sends it. From then on, the command shows no index.
    if (this.#hasRepeats) {
      for (const [at, entry] of change.appended.entries())
        entries.notePosition(entry, change.first + at);
    }
    return { placed: { start, startTerm, entries: saved }, change };
  }

  /** The term at the end of the snapshot. A `placeholder` that the node has just made may have it. */
  #termAt(start: LogIndex, placeholder: Entry | undefined): Term {
    if (start === 0) return 0;
    if (placeholder !== undefined && !isZeroEntry(placeholder)) return placeholder.term;
    if (start === this.#before?.start) return this.#before.startTerm;
    const offered = start === this.#offered ? this.#offeredTerm : undefined;
    return offered ?? this.entryAt(start)?.term ?? 0;
  }

  /**
   * A repeated command may suggest a wrong index. So the position needs other evidence, too: a snapshot ends there,
   * or further entries agree. If the saved index of the snapshot says otherwise, the list has no position.
   */
  #confirmedPositionOf(
    list: readonly StudentEntry[],
    entries: EntryInterner,
    hints: Hints,
  ): LogIndex | undefined {
    const [first] = list;
    const before = this.#isLost ? undefined : this.#before;
    const end = entries.isOwnCount ? undefined : this.#newEndAmong(hints.numbers);
    const isInstalling = this.#offered > this.lastIndex;
    if (first === undefined) {
      if (end !== undefined) return end + 1;
      return before?.list.length === 0 && !isInstalling ? before.index : undefined;
    }
    const isContinued = before?.list.every(({ entry }, at) => entry === list[at]?.entry) === true;
    if (isContinued && before.list.length > 1) return before.index;
    const isFirstEntry = isContinued && list.length > 1 && !isInstalling;
    const position = isFirstEntry ? before.index : this.#positionOf(list, first, entries, hints);
    if (end !== undefined) {
      // The list begins with a placeholder if the last one did.
      const named = this.#before?.index === this.#before?.start ? end : end + 1;
      return [end, end + 1].find((each) => each === (position ?? named));
    }
    if (position === undefined) return undefined;
    // While we have the position of each list, we know every repeated command, and it gives no index.
    const positions = positionsOf(list, entries, false);
    const isWitnessed =
      positions.length >= (before === undefined ? 3 : 1) &&
      positions.every((each) => each === position);
    if (isWitnessed) return position;
    // Such a solution may also count the indexes of its snapshots in its own way.
    if (entries.isOwnCount && position > 1) return undefined;
    if (position === first.index) return position;
    if (position === before?.index && first.entry === before.list[0]?.entry) return position;
    const ends = [...this.#snapshots, ...hints.numbers.filter((number) => number > 0)];
    if (this.#before === undefined) ends.push(0);
    return ends.includes(position) || ends.includes(position - 1) ? position : undefined;
  }

  /** The end of a newer snapshot, if it is saved where the end of the last one was. */
  #newEndAmong(numbers: readonly number[]): LogIndex | undefined {
    const { start = 0, numbers: old = [] } = this.#before ?? {};
    // Two numbers are only the term and the vote.
    if (start === 0 || numbers.length <= 2) return undefined;
    const [end, other] = new Set(numbers.filter((each, at) => old[at] === start && each > start));
    return other === undefined ? this.#snapshots.find((each) => each === end) : undefined;
  }

  #positionOf(
    list: readonly StudentEntry[],
    first: StudentEntry,
    entries: EntryInterner,
    { numbers, hasPlaceholder }: Hints,
  ): LogIndex | undefined {
    const before = this.#before;
    // A placeholder may keep the command that it had before a snapshot. That command shows the old index.
    const mayHaveMoved = this.#snapshots.some((end) => end > (before?.start ?? 0));
    const isStale = mayHaveMoved && isSameCommand(first.entry, this.#head);
    const positions = positionsOf(list, entries, !isStale);
    if (before === undefined) {
      // Before the first snapshot, a list begins with entry 1, or with a placeholder before entry 1.
      const defaultStart = hasPlaceholder || first.entry.term === 0 ? 0 : 1;
      return commonest(positions) ?? (this.#offered === 0 ? defaultStart : undefined);
    }
    const beginsAsBefore = !this.#isLost && first.entry === before.list[0]?.entry;
    // The placeholder of a snapshot proves nothing: it looks the same after the next snapshot.
    const isTelling = first.entry.kind !== "noOp" || first.entry.term === 0;
    // A few other entries do not prove a new beginning, since a test may send the same command twice.
    if (beginsAsBefore && isTelling && positions.includes(before.index)) return before.index;
    if (positions.length > 0) return commonest(positions);
    const isAsBefore = beginsAsBefore && list.length >= before.list.length;
    if (list.length > 1 || this.#isBare) return isAsBefore ? before.index : undefined;
    if (isAsBefore && this.#offered <= this.lastIndex) return before.index;
    if (isAsBefore && this.#savesOnlyNewTerm(numbers, before)) return before.index;
    // Only a placeholder is left. It stands for the leader's snapshot, or for one of the whole log.
    // A number that was saved before, too, may be the term or the vote: then a bug has emptied the log.
    const isSaved = (index: LogIndex): boolean => {
      const isKnown = index === before.index || this.#snapshots.includes(index);
      return countOf(index, numbers) > (isKnown ? 0 : countOf(index, before.numbers));
    };
    return [this.#offered, this.lastIndex].find((index) => {
      return index >= Math.max(this.lastIndex, 1) && (index === first.index || isSaved(index));
    });
  }

  /** A node may save the term of an InstallSnapshot first. Its numbers then still have the old start of its log. */
  #savesOnlyNewTerm(numbers: readonly number[], before: Before): boolean {
    const changed = numbers.filter((number, at) => number !== before.numbers[at]);
    const keepsStart = numbers.some(
      (each, at) => each === before.index && each === before.numbers[at],
    );
    const mayNameSnapshot = changed.some((number) => Math.abs(number - this.#offered) <= 1);
    return numbers.length > 2 && changed.length > 0 && keepsStart && !mayNameSnapshot;
  }

  /**
   * Whether the first entry of a list is only a placeholder. Some students put one for the snapshot at
   * the index of the last entry that the snapshot replaces.
   */
  #isPlaceholder(entry: Entry, position: LogIndex, { isOwnCount }: EntryInterner): boolean {
    if (isZeroEntry(entry) || position === 0) return true;
    const [before, known] = [this.#before, this.entryAt(position)];
    if (position === before?.index && entry === before.list[0]?.entry)
      return before.start === position;
    const end = this.#snapshots.findLast((each) => each === position || each === position - 1);
    if (end === position && !isOwnCount) return true;
    if (position === 1 || (end === position - 1 && !isOwnCount && entry === known)) return false;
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
function positionsOf(
  list: readonly StudentEntry[],
  entries: EntryInterner,
  isFirstTelling: boolean,
): readonly LogIndex[] {
  const positions: LogIndex[] = [];
  for (let at = list.length - 1; at >= Math.max(0, list.length - maxLookedAt); at--) {
    const each = list[at];
    if (each === undefined) continue;
    // An empty first entry may be a placeholder that the node itself has made for a snapshot.
    if (at === 0 && (each.entry.kind === "noOp" || !isFirstTelling)) continue;
    const index = entries.positionOf(each);
    if (index !== undefined && index >= at) positions.push(index - at);
  }
  return positions;
}

/** The index that most entries give. If several indexes are equally common, the newest entries decide. */
function commonest(positions: readonly LogIndex[]): LogIndex | undefined {
  return positions.toSorted((one, other) => countOf(other, positions) - countOf(one, positions))[0];
}

function countOf(number: number, numbers: readonly number[]): number {
  return numbers.filter((each) => each === number).length;
}

const maxLookedAt = 8;
